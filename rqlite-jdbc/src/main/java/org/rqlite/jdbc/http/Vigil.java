// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Limits;

/// Waits for the answer to one try, for as long as its node is alive and the call is wanted.
///
/// A long statement is as silent as a node that hangs, so the node is asked on a second connection. The waiting thread
/// also asks the node to stop a cancelled write, and repeats that if the write has not arrived yet.
final class Vigil implements Link.Patience {
    private static final long PROBE_PAUSE_NANOS_MIN = 1_000_000_000L;
    private static final long PROBE_PAUSE_NANOS_MAX = 4_000_000_000L;
    private static final long STOP_PAUSE_NANOS = 100_000_000L;

    private final Client client;
    private final Link link;
    private final Limits limits;
    private final Optional<Stopper> stopper;
    private long probeAtNanos = PROBE_PAUSE_NANOS_MIN; // of silence
    private @Nullable IOException dead;
    private int stopsSent;
    private long firstStopAt;
    private long lastStopAt;
    private boolean stopAccepted;

    /// The request that stops a call, to which the node says 202.
    record Stopper(String target, String headers) {
        @Override
        public String toString() {
            return target; // the headers have the password
        }
    }

    /// @param stopper empty for a call that only reads, which the node stops when its connection is closed
    Vigil(Client client, Link link, Limits limits, Optional<Stopper> stopper) {
        this.client = client;
        this.link = link;
        this.limits = limits;
        this.stopper = stopper;
    }

    @Override
    public void check(long silentNanos) throws IOException {
        checkLimits();
        if (!stopAccepted && stopper.isPresent() && limits.stop().isPresent()) askToStop(stopper.get());
        if (silentNanos == 0) {
            probeAtNanos = PROBE_PAUSE_NANOS_MIN;
            dead = null;
        } else if (dead != null) {
            throw dead; // only now, because the answer may have come during the probe
        } else if (silentNanos >= probeAtNanos) {
            probeAtNanos = silentNanos + Math.min(silentNanos, PROBE_PAUSE_NANOS_MAX);
            try {
                aside("OPTIONS " + Client.PATH, "");
            } catch (IOException e) {
                dead = e;
            }
        }
    }

    private void checkLimits() throws IOException {
        var stop = limits.stop();
        if (stop.isPresent() && (stopper.isEmpty() || !stop.get().isGentle()))
            throw new IOException(stop.get().text());
    }

    private void askToStop(Stopper request) throws IOException {
        var now = System.nanoTime();
        if (stopsSent == 0) firstStopAt = now;
        else if (now - firstStopAt > client.connectNanos()) throw new IOException("the node has not stopped the call");
        else if (now - lastStopAt < STOP_PAUSE_NANOS) return;
        stopsSent++;
        try {
            stopAccepted = aside(request.target(), request.headers()) == 202;
        } catch (IOException e) {
            // it is asked again, until the time is up
        }
        lastStopAt = System.nanoTime();
    }

    /// Sends a request to the same machine on another connection, and returns the status.
    private int aside(String target, String headers) throws IOException {
        var start = System.nanoTime();
        var remaining = stopper.isEmpty() ? limits.remainingNanos() : limits.networkNanos();
        try (var second = client.links().open(link.node(), link.ip(), Math.min(client.connectNanos(), remaining))) {
            return second.send(target, headers, new byte[0], silentNanos -> {
                        checkLimits();
                        var late = silentNanos > 0 && System.nanoTime() - start > client.connectNanos();
                        if (late) throw Client.silence(client.connectNanos());
                    })
                    .status();
        }
    }
}
