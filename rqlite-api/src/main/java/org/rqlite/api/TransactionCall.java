// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.List;
import java.util.Optional;

/// What an [Exact] request does with a transaction that spans several requests.
///
/// @param action what it does
/// @param id of the transaction; when it begins, that of the one that it resumes, or empty
/// @param number of the call; 1 begins the transaction, and a rollback has 0. A commit has that of the last
///     call whose results its client has seen, or 0 if it does not say.
/// @param checks one for each statement of the request
public record TransactionCall(Action action, String id, int number, List<Check> checks) {
    /// What a call does.
    public enum Action {
        /// Begins a transaction that reserves the database at its first write.
        BEGIN_DEFERRED,
        /// Begins one that reserves it at once.
        BEGIN_IMMEDIATE,
        /// Begins one that only reads.
        BEGIN_READ,
        /// Runs more statements.
        RUN,
        /// Commits.
        COMMIT,
        /// Rolls back.
        ROLLBACK;

        /// Whether it begins a transaction.
        ///
        /// @return true for the first three
        public boolean begins() {
            return this == BEGIN_DEFERRED || this == BEGIN_IMMEDIATE || this == BEGIN_READ;
        }
    }

    /// What the client is told of one statement, and so what must stay the same if the statement is run again.
    ///
    /// @param rowid whether it is told the rowid of an inserted row
    /// @param rowsMax most rows that it is told; zero means all
    /// @param expected the digest that the result must have, in place of being told; empty for none
    /// @param stamp with which it has run before; empty for the present time and a new seed
    public record Check(boolean rowid, long rowsMax, String expected, Optional<Stamp> stamp) {
        /// One without a stamp.
        ///
        /// @param rowid whether the client is told the rowid of an inserted row
        /// @param rowsMax most rows that it is told; zero means all
        /// @param expected the digest that the result must have; empty for none
        public Check(boolean rowid, long rowsMax, String expected) {
            this(rowid, rowsMax, expected, Optional.empty());
        }
    }

    /// Copies `checks`.
    public TransactionCall {
        checks = List.copyOf(checks);
    }
}
