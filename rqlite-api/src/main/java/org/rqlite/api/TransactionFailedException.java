// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// A request of which nothing was written: its COMMIT failed, such as on a deferred foreign key, or it was stopped
/// before it entered the log. Also a call whose transaction has a conflict or is lost.
public final class TransactionFailedException extends DatabaseException {
    private static final long serialVersionUID = 1L;
    private static final String CONFLICT = "conflict: ";
    private static final String LOST = "lost: ";

    /// See [#sqliteCode()].
    private final int sqliteCode;

    /// Says why.
    ///
    /// @param message SQLite's own text
    public TransactionFailedException(String message) {
        this(ErrorCode.FAILED, 0, message);
    }

    /// The same with codes.
    ///
    /// @param code `FAILED`, `CANCELLED`, `CONFLICT`, `LOST` or `STOPPED`
    /// @param sqliteCode SQLite's extended result code; 0 for none
    /// @param message lower case, no full stop
    public TransactionFailedException(ErrorCode code, int sqliteCode, String message) {
        super(
                among(
                        code,
                        ErrorCode.FAILED,
                        ErrorCode.CANCELLED,
                        ErrorCode.CONFLICT,
                        ErrorCode.LOST,
                        ErrorCode.STOPPED),
                message);
        this.sqliteCode = sqliteCode;
    }

    @Override
    public int sqliteCode() {
        return sqliteCode;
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
        return new TransactionFailedException(
                ErrorCode.CONFLICT,
                0,
                CONFLICT + "another write has changed the result of statement " + statement
                        + " of the transaction; nothing was written, run the transaction again");
    }

    /// Tells that a transaction cannot go on, although none of its results is known to have changed.
    ///
    /// @param why lower case, no full stop
    /// @return for the caller to throw
    public static TransactionFailedException lost(String why) {
        return new TransactionFailedException(ErrorCode.LOST, 0, LOST + why);
    }

    /// Whether it is a [#conflict].
    ///
    /// @return by its code
    public boolean isConflict() {
        return code() == ErrorCode.CONFLICT;
    }

    /// Whether the transaction is [#lost].
    ///
    /// @return by its code
    public boolean isLost() {
        return code() == ErrorCode.LOST;
    }
}
