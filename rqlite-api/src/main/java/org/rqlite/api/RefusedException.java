// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.OptionalLong;
/// A request with a statement that may never enter the log or run on a reader, such as a forbidden PRAGMA or ATTACH.
/// Also a request whose [IdempotencyKey] cannot be used. Nothing was run; the same request is always refused.

public final class RefusedException extends DatabaseException {
    /// The message of a request that the leader's credentials file does not allow, as rqlite's nodes tell each other.
    public static final String UNAUTHORIZED = "unauthorized";

    private static final long serialVersionUID = 1L;
    private static final String KEY_REUSED =
            "the Idempotency-Key was used for a different request, and nothing was done: give each request a higher NUMBER";

    /// The index that comes with an expired key; negative otherwise.
    private final long index;

    /// Refuses a request.
    ///
    /// @param message the fault and the cure, lower case, no full stop; or the fixed word [#UNAUTHORIZED]
    public RefusedException(String message) {
        this(UNAUTHORIZED.equals(message) ? ErrorCode.UNAUTHORIZED : ErrorCode.REFUSED, message, -1);
    }

    /// The same with a code.
    ///
    /// @param code `REFUSED`, `UNAUTHORIZED`, `KEY_REUSED` or `STOPPED`
    /// @param message lower case, no full stop
    public RefusedException(ErrorCode code, String message) {
        this(
                among(code, ErrorCode.REFUSED, ErrorCode.UNAUTHORIZED, ErrorCode.KEY_REUSED, ErrorCode.STOPPED),
                message,
                -1);
    }

    private RefusedException(ErrorCode code, String message, long index) {
        super(code, message);
        this.index = index;
    }

    /// Refuses a key of which the cluster cannot tell whether it was used.
    ///
    /// @param index the present one of the log, counted from 1
    /// @return for the caller to throw
    public static RefusedException keyExpired(long index) {
        return new RefusedException(
                ErrorCode.KEY_EXPIRED,
                "the Idempotency-Key has expired, and this attempt did nothing: if it was the first, send the request"
                        + " with a higher NUMBER and with " + index + " as SINCE; otherwise check whether an earlier"
                        + " attempt was carried out",
                index);
    }

    /// Refuses a key that was used for another request.
    ///
    /// @return for the caller to throw
    public static RefusedException keyReused() {
        return new RefusedException(ErrorCode.KEY_REUSED, KEY_REUSED);
    }

    /// Whether it is refused because its key has expired.
    ///
    /// @return the index for the next key if so
    public OptionalLong expiredAt() {
        return index < 0 ? OptionalLong.empty() : OptionalLong.of(index);
    }

    /// Whether it is refused because its key was used for another request.
    ///
    /// @return true for [#keyReused()]
    public boolean isKeyReused() {
        return code() == ErrorCode.KEY_REUSED;
    }

    /// Whether it is refused for who asks, not for what it holds.
    ///
    /// @return true for [ErrorCode#UNAUTHORIZED]
    public boolean isUnauthorized() {
        return code() == ErrorCode.UNAUTHORIZED;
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
