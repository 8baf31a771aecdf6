// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.BufferOverflowException;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransientConnectionException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.rqlite.jdbc.settings.Address;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.LostException;

/// The errors that only HTTP has.
final class Errors {
    private Errors() {}

    /// A call that a node has refused for good.
    static SQLException refused(Refusal refusal, Address node, Optional<Limits.Stop> stop) {
        var text = describe(refusal);
        if (refusal.code().equals("lost")) return new LostException(node + ": " + text, refusal);
        return Failures.refused(refusal.code(), text, refusal.sqliteCode(), stop)
                .orElseGet(() -> switch (refusal.status()) {
                    case 401, 403 -> new SQLInvalidAuthorizationSpecException(node + ": " + text, "28000");
                    case 413 ->
                        new SQLNonTransientException("the call is too large; send less at a time: " + text, "54000");
                    case 429 -> new SQLTransientConnectionException(node + ": " + text, "08004");
                    default -> new SQLException(node + ": " + text, "HY000");
                });
    }

    static SQLException overflow(BufferOverflowException cause) {
        return new SQLNonTransientException("the call is larger than 1 GB; send less at a time", "54000", cause);
    }

    static String describe(IOException cause) {
        if (cause instanceof UnknownHostException) return "the name of the host is unknown";
        var message =
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
        return cause instanceof SSLException ? "TLS has failed: " + message : message;
    }

    static String list(Map<Address, String> failures) {
        return failures.entrySet().stream()
                .map(failure -> failure.getKey() + ": " + failure.getValue())
                .collect(Collectors.joining("; "));
    }
}
