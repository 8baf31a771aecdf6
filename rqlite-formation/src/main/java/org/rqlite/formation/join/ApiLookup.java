// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.rqlite.api.disco.HostPort;
import org.rqlite.disco.config.JsonDocument;

/// Asks the HTTP API of a node for the node's node-to-node address (A10).
///
/// @param client gets in there
public record ApiLookup(ApiClient client) {
    private static final String PATH = "/status?key=cluster.addr";
    private static final int ANSWER_SIZE_MAX = 1024;

    /// Asks.
    ///
    /// @param target whom
    /// @param timeout longest wait for a connection, and again for the answer, at each address of the host
    public Located ask(JoinTarget.Url target, Duration timeout) {
        var urls = target.urls();
        var first = ask(target, urls.getFirst(), timeout);
        for (var url : urls.subList(1, urls.size())) {
            if (!(first instanceof Located.Silent)) return first;
            var other = ask(target, url, timeout);
            if (!(other instanceof Located.Silent)) return other;
        }
        return first;
    }

    private Located ask(JoinTarget.Url target, String url, Duration timeout) {
        try {
            var connection = client.of(target).open(url + PATH, timeout);
            try {
                return answer(target, connection);
            } finally {
                connection.disconnect();
            }
        } catch (SSLException e) {
            return new Located.Mistaken(
                    "%s does not answer as HTTPS (%s): if it speaks plain HTTP, write http://; otherwise"
                                    .formatted(target.text(), text(e))
                            + " give its CA certificate as -http-ca-cert, or name its node-to-node"
                            + " address, host:port");
        } catch (SocketTimeoutException _) {
            return new Located.Silent("no answer from " + target.text() + " in time");
        } catch (IOException | IllegalArgumentException e) {
            return new Located.Silent("no answer from " + target.text() + ": " + text(e));
        }
    }

    private static Located answer(JoinTarget.Url target, HttpURLConnection connection) throws IOException {
        var status = connection.getResponseCode();
        if (status == 401 || status == 403) {
            return new Located.Mistaken("%s requires credentials: set -join-as to a user with the join permission"
                    .formatted(target.text()));
        }
        if (status == 429) {
            return new Located.Silent(target.text()
                    + " has had too many wrong passwords from this address: check the password of -join-as");
        }
        if (status == 400 && !target.tls())
            return stranger(target, "status 400, which may mean that https:// is needed");
        if (status != 200) return stranger(target, "status " + status);
        try (var body = connection.getInputStream()) {
            return JsonDocument.parse(new String(body.readNBytes(ANSWER_SIZE_MAX), StandardCharsets.UTF_8))
                    .flatMap(JsonDocument::text)
                    .filter(address -> HostPort.parse(address).isPresent())
                    .<Located>map(Located.At::new)
                    .orElseGet(() -> stranger(target, "no address in its answer"));
        }
    }

    private static Located stranger(JoinTarget.Url target, String what) {
        return new Located.Mistaken(
                "%s is not the HTTP API of a node (%s): check host and port".formatted(target.text(), what));
    }

    private static String text(Exception e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }
}
