// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.result;

import java.util.Locale;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.StaleReadException;
import org.rqlite.api.TransactionFailedException;

/// What a program needs to know of a request that has failed as a whole. Only after [#UNKNOWN] may it have been
/// carried out.
public enum ErrorCode {
    /// It may succeed later or on another node.
    UNAVAILABLE(503),
    /// It may have been carried out.
    UNKNOWN(503),
    /// Nobody knows any more whether its key was used.
    KEY_EXPIRED(409),
    /// Its key was used for another request.
    KEY_REUSED(409),
    /// It was cancelled or ran out of time.
    STOPPED(409),
    /// Another write has changed a result of its transaction.
    CONFLICT(409),
    /// Its transaction is not open.
    LOST(410),
    /// Other transactions are in the way.
    BUSY(503),
    /// Its commit has failed.
    FAILED(409),
    /// It is never allowed.
    REFUSED(400),
    /// It needs too much memory or disk space.
    TOO_LARGE(413);

    private static final int FOREIGN_KEY_CODE = 787;

    private final int status;

    ErrorCode(int status) {
        this.status = status;
    }

    /// The code of a fault.
    ///
    /// @param fault any
    /// @return its code
    public static ErrorCode of(DatabaseException fault) {
        if (fault.isStopped()) return STOPPED;
        return switch (fault) {
            case OverloadedException overload when overload.isBusy() -> BUSY;
            case TransactionFailedException failure when failure.isConflict() -> CONFLICT;
            case TransactionFailedException failure when failure.isLost() -> LOST;
            case LeaderNotFoundException _,
                    NotLeaderException _,
                    NotOpenException _,
                    NotReadyException _,
                    OverloadedException _,
                    StaleReadException _ -> UNAVAILABLE;
            case CommitUnknownException _ -> UNKNOWN;
            case RefusedException refusal when refusal.expiredAt().isPresent() -> KEY_EXPIRED;
            case RefusedException refusal when refusal.isKeyReused() -> KEY_REUSED;
            case RefusedException _, InvalidDatabaseException _ -> REFUSED;
            case TransactionFailedException _ -> FAILED;
            case RequestTooLargeException _ -> TOO_LARGE;
        };
    }

    /// SQLite's extended code of a fault, which only a commit that fails on a deferred foreign key has.
    ///
    /// @param fault any
    /// @return 0 if it has none
    public static int sqliteCode(DatabaseException fault) {
        return "FOREIGN KEY constraint failed".equals(fault.getMessage()) ? FOREIGN_KEY_CODE : 0;
    }

    /// The HTTP status.
    ///
    /// @return 400..599
    public int status() {
        return status;
    }

    /// Whether the request's key is at fault.
    ///
    /// @return true for the two codes of keys
    public boolean isOfKey() {
        return this == KEY_EXPIRED || this == KEY_REUSED;
    }

    boolean leavesTransactionOpen() {
        return this != CONFLICT && this != LOST && this != FAILED && this != UNKNOWN;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
