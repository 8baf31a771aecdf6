// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;

/// The tries of one request. Each node gets one, unless a write is in doubt: that is sent again under its key until
/// a node tells its outcome (H1).
final class Tries {
    private static final Duration DOUBT_MAX = Duration.ofSeconds(30);
    private static final Set<String> OUTCOMES = Set.of("lost", "conflict", "failed");

    private final Client client;
    private final Request request;
    private String key = "";
    private boolean renewed;
    private boolean inDoubt;
    private long doubtedAt;
    private @Nullable Response refusal;
    private IOException last = new IOException("no node can tell the outcome");

    Tries(Client client, Request request) {
        this.client = client;
        this.request = request;
    }

    Response run() {
        try {
            for (int count = 1; ; count++) {
                client.interrupt.check();
                var response = once();
                if (response.isPresent()) return response.get();
                if (count < client.nodes.count()) client.moveOn();
                else if (!inDoubt) return Optional.ofNullable(refusal).orElseThrow(() -> client.unreachable(last));
                else if (System.nanoTime() - doubtedAt > DOUBT_MAX.toNanos()) throw broken();
                else {
                    client.advance();
                    client.interrupt.pause(Duration.ofMillis(200));
                }
            }
        } catch (ShellException e) {
            if (!inDoubt) throw e;
            throw new ShellException(
                    Failure.UNKNOWN, e.text(), "The request may have been carried out. Check before you repeat it.");
        }
    }

    /// Empty if the next node is to be tried.
    private Optional<Response> once() {
        try {
            return judge(send());
        } catch (Http.CutOffException e) {
            var hint = "The node needs free disk space of three times the file's size, and a proxy may limit uploads.";
            throw new ShellException(
                    Failure.COMMAND, "the upload was cut off, and nothing was loaded: " + e.getMessage(), hint);
        } catch (Http.NotSentException e) {
            last = e;
        } catch (IOException e) {
            last = e;
            doubt();
            if (request.kind() != Request.Kind.READ && key.isEmpty()) {
                var failure = broken();
                client.advance();
                throw failure;
            }
        }
        return Optional.empty();
    }

    private Response send() throws IOException {
        var knowsKeys = client.greet().status() == 200 && client.isExact();
        if (inDoubt && !knowsKeys) throw new Http.NotSentException(last);
        if (!inDoubt) key = knowsKeys && request.kind() == Request.Kind.WRITE ? client.nextKey() : "";
        try {
            return client.http.send(client.nodes.base(), request, key, new Vigil(client, request, key));
        } catch (ShellException e) {
            doubt();
            throw e;
        }
    }

    private Optional<Response> judge(Response response) throws IOException {
        var code = response.code();
        if (code.equals("key_expired") && !inDoubt && !renewed) {
            renewed = true;
            client.told(response.peek().member("index").whole());
            return judge(send());
        }
        if (response.awaitsUpgrade() && !inDoubt) {
            client.awaitUpgrade();
            return Optional.of(response);
        }
        // with the status 200 the caller reports the doubt, unless a key can end it
        var unsettled =
                code.equals("unknown") && (response.status() != 200 || (!key.isEmpty() && !response.isCarriedOut()));
        // a proxy does not know what has become of the request
        if (unsettled || (response.status() > 500 && response.version().isEmpty())) {
            response.close();
            throw new IOException(response.refusal().text());
        }
        var needsLeader = request.target().startsWith("db/") && request.kind() != Request.Kind.ACTION;
        if (code.equals("stopped")) { // another node would only run into the same
            if (inDoubt) throw response.refusal();
            return Optional.of(response);
        }
        var unavailable = response.status() == 503 || code.equals("unavailable");
        if (unavailable && needsLeader && (inDoubt || !code.equals("busy"))) {
            response.close();
            refusal = response;
            return Optional.empty();
        }
        if (response.status() == 500 && request.kind() == Request.Kind.WRITE) doubt();
        if (inDoubt
                && !OUTCOMES.contains(code)
                && !response.successful().peek().member("error").isNull())
            throw new IOException(response.peek().member("error").text());
        return Optional.of(response);
    }

    private void doubt() {
        if (inDoubt || request.kind() == Request.Kind.READ || request.kind() == Request.Kind.CALL) return;
        inDoubt = true;
        doubtedAt = System.nanoTime();
    }

    private ShellException broken() {
        return new ShellException(
                Failure.UNREACHABLE, "no answer from " + client.nodes.current() + ": " + ShellException.reason(last));
    }
}
