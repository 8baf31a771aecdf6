// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.Locale;

/// What has become of a request that has failed as a whole. Programs decide by this, and never by a message. Only after
/// [#UNKNOWN] and [#CARRIED_OUT] may the request have written.
///
/// The names are part of the HTTP API and of the protocol between nodes. A later release may add more.
public enum ErrorCode {
    /// It may succeed later or on another node.
    UNAVAILABLE,
    /// It needs a feature that not all nodes have yet.
    UPGRADING,
    /// The leader has not checked its password, because too many wrong ones have come.
    THROTTLED,
    /// Other transactions are in the way.
    BUSY,
    /// It may have been carried out.
    UNKNOWN,
    /// It was carried out, and its results cannot be told.
    CARRIED_OUT,
    /// Nobody knows any more whether its key was used.
    KEY_EXPIRED,
    /// Its key was used for another request.
    KEY_REUSED,
    /// It was cancelled, or has exceeded a limit while it ran. It is not to be tried elsewhere.
    STOPPED,
    /// Another write has changed a result of its transaction.
    CONFLICT,
    /// Its transaction is not open, and may be resumed.
    LOST,
    /// Its transaction has failed, and is not to be resumed.
    FAILED,
    /// An operator has ended its transaction.
    CANCELLED,
    /// It is never allowed.
    REFUSED,
    /// The leader does not allow it to its user.
    UNAUTHORIZED,
    /// It needs too much memory or disk space.
    TOO_LARGE;

    /// The code of which this is a special case. Clients need to know only the general ones.
    ///
    /// @return this one if it is general
    public ErrorCode general() {
        return switch (this) {
            case UPGRADING, THROTTLED -> UNAVAILABLE;
            case CARRIED_OUT -> UNKNOWN;
            case CANCELLED -> FAILED;
            case UNAUTHORIZED -> REFUSED;
            case UNAVAILABLE,
                    BUSY,
                    UNKNOWN,
                    KEY_EXPIRED,
                    KEY_REUSED,
                    STOPPED,
                    CONFLICT,
                    LOST,
                    FAILED,
                    REFUSED,
                    TOO_LARGE -> this;
        };
    }

    /// Whether the request's transaction is over and has written nothing, whatever an earlier attempt has done.
    ///
    /// @return false if the code tells only of this attempt
    public boolean endsTransaction() {
        return this == CONFLICT || this == LOST || general() == FAILED;
    }

    /// Whether the request's key is at fault.
    ///
    /// @return true for the two codes of keys
    public boolean isOfKey() {
        return this == KEY_EXPIRED || this == KEY_REUSED;
    }

    /// The name that clients and other nodes are told.
    ///
    /// @return in lower case
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
