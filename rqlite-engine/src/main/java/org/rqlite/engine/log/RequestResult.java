// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.util.List;
import org.rqlite.api.StatementResult;

/// The outcome of one logged request; equal on every node but for the times.
public sealed interface RequestResult {
    /// Each statement has its own outcome.
    ///
    /// @param results one for each statement text that is not empty; shorter if a transaction stopped at an
    ///     error
    record Answered(List<StatementResult> results) implements RequestResult {
        /// Copies `results`.
        public Answered {
            results = List.copyOf(results);
        }
    }

    /// The request failed as a whole, such as at COMMIT; nothing of it is in the database.
    ///
    /// @param sqliteCode SQLite's extended result code; 0 for none
    /// @param message SQLite's own text
    record Failed(int sqliteCode, String message) implements RequestResult {
        /// A failure that is not SQLite's.
        public Failed(String message) {
            this(0, message);
        }
    }

    /// The request did not run, because it had run before under its key.
    ///
    /// @param index of the entry in which it ran, counted from 1
    /// @param first what came of it then
    /// @param partial whether `first` was rebuilt from a short outcome, and lacks something
    record Repeated(long index, RequestResult first, boolean partial) implements RequestResult {}

    /// The request did not run, because nobody knows any more whether its key was used.
    ///
    /// @param index the present one, counted from 1
    record KeyExpired(long index) implements RequestResult {}

    /// The request did not run, because its key was used for another.
    record KeyReused() implements RequestResult {}
}
