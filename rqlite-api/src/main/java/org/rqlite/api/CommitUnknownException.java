// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// A write whose fate this node does not know: leadership was lost, or time ran out, while it was being committed (S9).
/// It may be committed now, later, or never; only the client can tell whether a retry does harm.
public final class CommitUnknownException extends DatabaseException {
    private static final long serialVersionUID = 1L;
    private static final String CARRIED_OUT = "the write was carried out, but ";

    /// Says what happened while the write was under way.
    ///
    /// @param message lower case, no full stop
    public CommitUnknownException(String message) {
        super(ErrorCode.UNKNOWN, message);
    }

    /// The same with a code.
    ///
    /// @param code `UNKNOWN` or `CARRIED_OUT`
    /// @param message lower case, no full stop
    public CommitUnknownException(ErrorCode code, String message) {
        super(among(code, ErrorCode.UNKNOWN, ErrorCode.CARRIED_OUT), message);
    }

    /// A write that was committed, but whose results cannot be told. Sending it again would tell no more.
    ///
    /// @param why lower case, no full stop
    /// @return for the caller to throw
    public static CommitUnknownException carriedOut(String why) {
        return new CommitUnknownException(ErrorCode.CARRIED_OUT, CARRIED_OUT + why);
    }

    /// Whether only the results are unknown.
    ///
    /// @return true for [#carriedOut]
    public boolean isCarriedOut() {
        return code() == ErrorCode.CARRIED_OUT;
    }

    @Override
    public boolean retryable() {
        return false;
    }

    @Override
    public boolean mayHaveCommitted() {
        return true;
    }
}
