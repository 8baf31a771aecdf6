// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.rqlite.api.StatementResult;

/// The outcome of drafting some requests. The database is unchanged in every case.
public sealed interface Draft {
    /// The first requests came to their end and may enter the log. The others must be drafted later.
    ///
    /// @param requests their number; 0 if the writer needed the database first
    /// @param current whether the database is still in the state on which they ran; any thread may ask
    record Ended(int requests, BooleanSupplier current) implements Draft {}

    /// A text of the first request used up its budget.
    ///
    /// @param text its index among the request's statements
    /// @param before the results of the texts before it
    record OutOfBudget(int text, List<StatementResult> before) implements Draft {}

    /// The first request was cancelled, or took too long as a whole.
    ///
    /// @param message the error for its client
    record Stopped(String message) implements Draft {}

    /// The first request needs too much memory.
    ///
    /// @param message the error for its client
    record OutOfMemory(String message) implements Draft {}

    /// The first request needs more disk space than it may use.
    record OutOfRoom() implements Draft {}
}
