// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Request;
import org.rqlite.api.Served;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.Reply;

/// One request to the node, which other threads can stop. It runs once.
final class Attempt {
    private static final System.Logger LOG = System.getLogger(Attempt.class.getName());
    private static final Duration CANCEL_MAX = Duration.ofSeconds(1);
    private static final long CANCEL_PAUSE_NANOS = 10_000_000L;

    private final Client client;
    private final Request request;
    private final Limits limits;
    private final AtomicBoolean stopping = new AtomicBoolean();
    private volatile boolean ended;

    /// What the node has said.
    record Answer(List<Reply> replies, Served served) {}

    Attempt(Client client, Request request, Limits limits) {
        this.client = client;
        this.request = request;
        this.limits = limits;
    }

    /// Runs the request on this thread, within its limits.
    ///
    /// @throws DatabaseException if it has failed as a whole
    Answer run() {
        Future<?> timer = request.firmTimeout()
                ? ForkJoinPool.commonPool().schedule(this::stop, limits.remainingNanos(), TimeUnit.NANOSECONDS)
                : null;
        try {
            return run(new Replies());
        } finally {
            if (timer != null) timer.cancel(false);
        }
    }

    /// The same without regard to the timeouts.
    Answer run(Replies replies) {
        client.running().add(this);
        try {
            if (limits.isCalledOff()) stop(); // it came before this attempt could be found
            var served = client.asUser(() -> client.services().database().run(request, replies));
            return new Answer(replies.all(), served);
        } finally {
            ended = true;
            client.running().remove(this);
        }
    }

    boolean isLimitedBy(Limits given) {
        return limits.equals(given);
    }

    /// Asks the node to stop the request. Does not block, and never interrupts a thread of the application.
    void stop() {
        if (ended || !stopping.compareAndSet(false, true)) return;
        var _ = Thread.ofVirtual().name("rqlite-cancel").start(() -> {
            // the request may not have reached the node's list yet
            while (!ended && !cancel()) LockSupport.parkNanos(CANCEL_PAUSE_NANOS);
        });
    }

    private boolean cancel() {
        try {
            return client.asUser(
                    () -> client.services().running().cancel(request.key().orElseThrow(), CANCEL_MAX));
        } catch (DatabaseException e) {
            LOG.log(Level.DEBUG, "a request could not be cancelled yet: {0}", e.getMessage());
            return false;
        }
    }
}
