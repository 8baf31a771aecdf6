// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.net.InetAddress;
import java.time.Duration;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.OverloadedException;

/// A password was not checked, because too many wrong ones have come from its address. Nothing was done, and the
/// request may be sent again later.
public final class TooManyGuessesException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final String BEGIN = "too many wrong passwords from ";

    private final long seconds;

    TooManyGuessesException(InetAddress from, Duration wait) {
        this(from, wait.toSeconds() + 1);
    }

    private TooManyGuessesException(InetAddress from, long seconds) {
        super(BEGIN + from.getHostAddress() + ": try again in " + seconds + "s", null, false, false);
        this.seconds = seconds;
    }

    /// The time after which the next password from that address is checked; at least 1.
    public long seconds() {
        return seconds;
    }

    /// The form in which another node is told of it, which all releases understand.
    public OverloadedException forPeer() {
        return new OverloadedException(ErrorCode.THROTTLED, String.valueOf(getMessage()));
    }

    /// Whether a fault came from [#forPeer()].
    public static boolean isFromPeer(DatabaseException fault) {
        return fault.code() == ErrorCode.THROTTLED;
    }
}
