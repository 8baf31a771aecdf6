// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.settings.Address;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.Limits;

/// Sends one call to node after node until it has an answer, and knows whether a write may have been carried out.
final class Tries {
    private static final long PAUSE_NANOS_MIN = 20_000_000L;
    private static final long PAUSE_NANOS_MAX = 500_000_000L;

    private final Client client;
    private final Limits limits;
    private final boolean onlyReads;
    private final boolean mayCommit;
    private final Map<Address, String> failures = new LinkedHashMap<>();
    private @Nullable IOException last;
    private boolean inDoubt;
    private int count;
    private long firstFailureAt;
    private long pauseNanos = PAUSE_NANOS_MIN;

    /// One try.
    interface Attempt<T> {
        /// Sends the call and reads its answer. If it returns, it has released the link or passed it on.
        T on(Link link) throws IOException, SQLException;
    }

    Tries(Client client, Limits limits, boolean onlyReads) {
        this(client, limits, onlyReads, !onlyReads);
    }

    private Tries(Client client, Limits limits, boolean onlyReads, boolean mayCommit) {
        this.mayCommit = mayCommit;
        this.client = client;
        this.limits = limits;
        this.onlyReads = onlyReads;
    }

    /// For the first call of a transaction, which is never in doubt because it commits nothing.
    static Tries withoutEffect(Client client, Limits limits, boolean onlyReads) {
        return new Tries(client, limits, onlyReads, false);
    }

    /// Whether an earlier try may have written, or may still do so. This never becomes false again.
    boolean isInDoubt() {
        return inDoubt;
    }

    <T> T run(Attempt<T> attempt) throws SQLException {
        while (true) {
            var stop = limits.stop();
            if (stop.isPresent()) throw stopped(stop.get());
            var node = client.choose(onlyReads);
            Link link = null;
            try {
                link = client.take(node, limits);
                var answer = attempt.on(link);
                link = null;
                return answer;
            } catch (IOException e) {
                var sent = link != null;
                inDoubt |= sent && mayCommit && !(e instanceof Refusal refusal && refusal.didNothing()); // (J2)
                if (link != null) client.links().release(link);
                link = null;
                failed(node, e, sent);
            } finally {
                if (link != null) link.close();
            }
        }
    }

    /// Notes a failed try, and returns when it is time for the next.
    ///
    /// @param sent false if the node has failed before it was given the call
    void failed(Address node, IOException cause, boolean sent) throws SQLException {
        var stop = limits.stop();
        var expired = cause instanceof Refusal refusal && refusal.code().equals("key_expired");
        if (cause instanceof Refusal refusal && !refusal.isPassing() && (inDoubt || !expired)) {
            throw inDoubt ? Failures.unknown(cause.getMessage(), cause) : Errors.refused(refusal, node, stop);
        }
        if (stop.isPresent()) {
            // A node that hangs must not get the next call too. If only the statement was slow, the leader is found
            // again, but a read replica would be left for good.
            var timedOut = stop.get() == Limits.Stop.NETWORK_TIMEOUT || stop.get() == Limits.Stop.QUERY_TIMEOUT;
            if (timedOut && !(sent && client.staysLocal(onlyReads))) client.failed(node, cause);
            throw stopped(stop.get());
        }
        last = cause;
        failures.put(node, Errors.describe(cause));
        if (count++ == 0) firstFailureAt = System.nanoTime();
        if (expired && count == 1) return; // no failure of the node; the next try has a new key
        client.failed(node, cause);
        var remaining = client.failoverNanos() - (System.nanoTime() - firstFailureAt);
        if (remaining <= 0) throw gaveUp();
        if (count % client.nodeCount() == 0) pause(remaining);
    }

    private void pause(long remainingNanos) {
        // Chance keeps the connections of a pool from coming back all at once.
        var nanos = ThreadLocalRandom.current().nextLong(pauseNanos / 2, pauseNanos);
        pauseNanos = Math.min(PAUSE_NANOS_MAX, 2 * pauseNanos);
        var end = System.nanoTime() + Math.min(nanos, remainingNanos);
        while (end - System.nanoTime() > 0 && limits.stop().isEmpty()) LockSupport.parkNanos(PAUSE_NANOS_MIN / 2);
    }

    private SQLException stopped(Limits.Stop stop) {
        var message = stop.text() + (failures.isEmpty() ? "" : " (" + Errors.list(failures) + ")");
        return inDoubt ? Failures.unknown(message, last) : Failures.stopped(stop, message);
    }

    private SQLException gaveUp() {
        var message = "no node could serve the call within failoverTimeout (" + Errors.list(failures) + ")";
        if (inDoubt) return Failures.unknown(message, last);
        return new SQLTransientConnectionException(message + "; nothing was written", "08006", last);
    }
}
