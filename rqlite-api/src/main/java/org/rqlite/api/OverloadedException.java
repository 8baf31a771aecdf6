// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// A bounded queue of this node is full (I9). Nothing was appended; retry with back-off.
public final class OverloadedException extends DatabaseException {
    private static final long serialVersionUID = 1L;
    private static final String BUSY = "busy: ";

    /// Names what is full.
    ///
    /// @param message the queue and its bound
    public OverloadedException(String message) {
        super(ErrorCode.UNAVAILABLE, message);
    }

    /// The same with a code.
    ///
    /// @param code `UNAVAILABLE`, `UPGRADING`, `THROTTLED`, `BUSY` or `STOPPED`
    /// @param message lower case, no full stop
    public OverloadedException(ErrorCode code, String message) {
        super(
                among(
                        code,
                        ErrorCode.UNAVAILABLE,
                        ErrorCode.UPGRADING,
                        ErrorCode.THROTTLED,
                        ErrorCode.BUSY,
                        ErrorCode.STOPPED),
                message);
    }

    @Override
    public boolean retryable() {
        return true;
    }

    @Override
    public boolean mayHaveCommitted() {
        return false;
    }

    /// Refuses a call because of other transactions.
    ///
    /// @param why lower case, no full stop
    /// @return for the caller to throw
    public static OverloadedException busy(String why) {
        return new OverloadedException(ErrorCode.BUSY, BUSY + why);
    }

    /// Whether other transactions are in the way.
    ///
    /// @return true for [#busy]
    public boolean isBusy() {
        return code() == ErrorCode.BUSY;
    }
}
