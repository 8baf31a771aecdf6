// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import org.rqlite.api.text.GoDuration;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;

/// Ends the wait for one answer when the user cancels, the timeout passes, or the node shows no sign of life.
///
/// A node stops a read whose connection is closed. A write is asked to stop instead, so that its own answer tells
/// whether it was applied.
final class Vigil implements Patience {
    private static final Duration QUIET = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final int REFUSALS_MAX = 6;

    private final Client client;
    private final Request request;
    private final String key;
    private long aliveAt = System.nanoTime();
    private long stoppedAt;
    private int failedProbes;
    private boolean stopping;
    private boolean accepted;

    Vigil(Client client, Request request, String key) {
        this.client = client;
        this.request = request;
        this.key = key;
    }

    @Override
    public void check(long silentNanos) throws IOException {
        var late = request.timed() && !client.timeout.isZero() && silentNanos > client.timeout.toNanos();
        if (late || client.interrupt.isRaised()) stop();
        else if (Math.min(silentNanos, System.nanoTime() - aliveAt) > QUIET.toNanos()) probe();
    }

    private void stop() {
        if (!stopping) stoppedAt = System.nanoTime();
        stopping = true;
        var overdue = client.interrupt.isRepeated() || System.nanoTime() - stoppedAt > GRACE.toNanos();
        if (overdue || request.kind() != Request.Kind.WRITE) {
            client.interrupt.check();
            var message = "no answer within " + GoDuration.format(client.timeout);
            throw new ShellException(Failure.COMMAND, message, "Give a longer time with -t, or -t 0 for no limit.");
        }
        if (key.isEmpty() || accepted) return;
        var cancel = Request.delete("db/statements", "");
        try (var response = client.http.send(client.nodes.base(), cancel, key, Http.atMost(Duration.ofSeconds(2)))) {
            accepted = response.status() != 404; // the write may not have arrived yet
        } catch (IOException _) {
            // the next check asks again
        }
    }

    private void probe() throws IOException {
        var limit = Http.atMost(GRACE);
        Patience patience = silentNanos -> {
            if (client.interrupt.isRaised()) throw new IOException("cancelled");
            limit.check(silentNanos);
        };
        try {
            client.http
                    .send(client.nodes.base(), Request.get("readyz?noleader"), "", patience)
                    .close();
        } catch (IOException e) {
            // A node that stops accepts nothing new, but finishes what runs.
            failedProbes++;
            var finishing = e.getCause() instanceof ConnectException && failedProbes <= REFUSALS_MAX;
            if (!client.interrupt.isRaised() && !finishing) throw new IOException("the node shows no sign of life", e);
        }
        aliveAt = System.nanoTime();
    }
}
