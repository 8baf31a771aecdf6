// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// A request of which nothing was written: its COMMIT failed, such as on a deferred foreign key, or it was stopped
/// before it entered the log. Also a call whose transaction has a conflict or is lost.
public final class TransactionFailedException extends DatabaseException {
    private static final long serialVersionUID = 1L;
    private static final String CONFLICT = "conflict: ";
    private static final String LOST = "lost: ";

    /// Says why.
    ///
    /// @param message SQLite's own text, or why the request was stopped
    public TransactionFailedException(String message) {
        super(message);
    }

    @Override
    public boolean retryable() {
        return false;
    }

    @Override
    public boolean mayHaveCommitted() {
        return false;
    }

    /// Ends a transaction because one of its results has changed.
    ///
    /// @param statement which one, counted from 1
    /// @return for the caller to throw
    public static TransactionFailedException conflict(int statement) {
        return new TransactionFailedException(CONFLICT + "another write has changed the result of statement "
                + statement + " of the transaction; nothing was written, run the transaction again");
    }

    /// Tells that a transaction cannot go on, although none of its results is known to have changed.
    ///
    /// @param why lower case, no full stop
    /// @return for the caller to throw
    public static TransactionFailedException lost(String why) {
        return new TransactionFailedException(LOST + why);
    }

    /// Whether it is a [#conflict].
    ///
    /// @return by its message
    public boolean isConflict() {
        return String.valueOf(getMessage()).startsWith(CONFLICT);
    }

    /// Whether the transaction is [#lost].
    ///
    /// @return by its message
    public boolean isLost() {
        return String.valueOf(getMessage()).startsWith(LOST);
    }
}
