// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// A request of which nothing was written: its COMMIT failed, such as on a deferred foreign key, or it was stopped
/// before it entered the log.
public final class TransactionFailedException extends DatabaseException {
    private static final long serialVersionUID = 1L;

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
}
