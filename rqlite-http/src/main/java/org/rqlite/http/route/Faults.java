// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import org.rqlite.api.DatabaseException;

/// How HTTP tells the code of a request that has failed as a whole.
final class Faults {
    private static final HeaderName CODE = HeaderNames.create("X-Rqlite-Error");

    private Faults() {}

    /// The status on routes that rqlite does not have.
    static int status(DatabaseException fault) {
        return switch (fault.code()) {
            case UNAVAILABLE, UPGRADING, THROTTLED, BUSY, UNKNOWN, CARRIED_OUT -> 503;
            case KEY_EXPIRED, KEY_REUSED, STOPPED, CONFLICT, FAILED, CANCELLED -> 409;
            case LOST -> 410;
            case REFUSED, UNAUTHORIZED -> 400;
            case TOO_LARGE -> 413;
        };
    }

    /// The general code, followed by the special one if there is one. A body in rqlite's form has no place for them.
    static Header header(DatabaseException fault) {
        var code = fault.code();
        return HeaderValues.create(CODE, code.general().text() + (code == code.general() ? "" : "/" + code.text()));
    }
}
