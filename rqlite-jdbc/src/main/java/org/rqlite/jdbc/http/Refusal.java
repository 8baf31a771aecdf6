// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;

/// An answer that says that a request has failed as a whole.
final class Refusal extends IOException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;
    private final int sqliteCode;
    private final boolean fromNode;

    /// @param code the node's name for the failure; empty if the request has not reached the endpoint
    /// @param fromNode false if a proxy or another program has answered
    Refusal(String message, int status, String code, int sqliteCode, boolean fromNode) {
        super(message);
        this.status = status;
        this.code = code;
        this.sqliteCode = sqliteCode;
        this.fromNode = fromNode;
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }

    int sqliteCode() {
        return sqliteCode;
    }

    /// Whether the user is not let in. Asking further nodes would only count as further wrong passwords.
    boolean isOfTheUser() {
        return status == 401 || status == 403 || status == 429;
    }

    /// Whether another node, or the same one later, may do better.
    boolean isPassing() {
        if (!code.isEmpty()) return code.equals("unavailable") || code.equals("unknown");
        return status == 404 || status == 405 || status == 408 || status > 501 || (status < 400 && status != 200);
    }

    /// Whether its transaction is over and has written nothing, whatever an earlier try has done (J8).
    boolean endsTransaction() {
        return code.equals("conflict") || code.equals("lost") || code.equals("failed");
    }

    /// Whether this try has certainly written nothing. A proxy may say 503 after it has passed the request on.
    boolean didNothing() {
        return switch (code) {
            case "unavailable", "key_expired", "key_reused", "stopped", "failed", "refused", "too_large", "busy" ->
                true;
            case "" -> (status >= 300 && status < 500) || (status == 503 && fromNode);
            default -> false;
        };
    }
}
