// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.List;
/// A request that this node cannot serve as a whole; each kind says whether to retry and whether a write may have
/// committed.

public abstract sealed class DatabaseException extends RuntimeException
        permits NotLeaderException,
                LeaderNotFoundException,
                NotReadyException,
                NotOpenException,
                StaleReadException,
                RefusedException,
                TransactionFailedException,
                OverloadedException,
                CommitUnknownException,
                RequestTooLargeException,
                InvalidDatabaseException {
    private static final long serialVersionUID = 1L;

    /// See [#code()].
    private final ErrorCode code;

    /// For the kinds that are always [ErrorCode#UNAVAILABLE].
    DatabaseException(String message) {
        this(ErrorCode.UNAVAILABLE, message);
    }

    /// For the kinds in this package.
    ///
    /// @param message what a client is told: lower case, no full stop
    DatabaseException(ErrorCode code, String message) {
        super(message);
        this.code = code;
    }

    static ErrorCode among(ErrorCode code, ErrorCode... allowed) {
        if (!List.of(allowed).contains(code))
            throw new IllegalArgumentException("a code of another kind of fault: " + code);
        return code;
    }

    /// What has become of the request.
    ///
    /// @return the same on every node that passes the fault on
    public ErrorCode code() {
        return code;
    }

    /// SQLite's extended result code, if that is why a transaction has failed.
    ///
    /// @return 0 if there is none
    public int sqliteCode() {
        return 0;
    }

    /// Whether the request was cancelled or ran out of time before it entered the log.
    ///
    /// @return true for [ErrorCode#STOPPED]
    public boolean isStopped() {
        return code == ErrorCode.STOPPED;
    }

    /// Whether the same request may succeed later or elsewhere, without doing anything twice.
    ///
    /// @return true if a retry is safe and sensible
    public abstract boolean retryable();

    /// Whether a write in the request may have been committed.
    ///
    /// @return false only if it certainly was not
    public abstract boolean mayHaveCommitted();
}
