// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// What ends a call before its answer has come. Only [#cancel] is for other threads.
public final class Limits {
    /// Why a call ends.
    public enum Stop {
        CLOSED("the connection was closed"),
        INTERRUPTED("the thread was interrupted"),
        NETWORK_TIMEOUT("no answer came within the network timeout"),
        CANCELLED("the statement was cancelled"),
        QUERY_TIMEOUT("the statement ran longer than its query timeout");

        private final String text;

        Stop(String text) {
            this.text = text;
        }

        /// The reason as a message.
        public String text() {
            return text;
        }

        /// Whether there is still time to ask the node to stop, and to hear what became of the call.
        public boolean isGentle() {
            return this == CANCELLED || this == QUERY_TIMEOUT;
        }
    }

    private final BooleanSupplier closed;
    private final long queryNanos;
    private final long networkNanos;
    private long start = System.nanoTime();
    private volatile boolean cancelled;

    /// A timeout of zero is none.
    public Limits(BooleanSupplier closed, Duration query, Duration network) {
        this.closed = closed;
        this.queryNanos = nanos(query);
        this.networkNanos = nanos(network);
    }

    private static long nanos(Duration timeout) {
        return timeout.isZero() ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.convert(timeout);
    }

    /// The same for a call that is no statement.
    public Limits withoutQueryTimeout() {
        return new Limits(closed, Duration.ZERO, Duration.ofNanos(networkNanos));
    }

    /// Lets the timeouts count from now.
    public void restart() {
        start = System.nanoTime();
    }

    /// Notes that the application has cancelled the call.
    public void cancel() {
        cancelled = true;
    }

    /// Whether the call was cancelled or its connection closed. Any thread.
    public boolean isCalledOff() {
        return cancelled || closed.getAsBoolean();
    }

    /// Why the call must end now.
    public Optional<Stop> stop() {
        var elapsed = System.nanoTime() - start;
        if (closed.getAsBoolean()) return Optional.of(Stop.CLOSED);
        if (Thread.currentThread().isInterrupted()) return Optional.of(Stop.INTERRUPTED);
        if (elapsed >= networkNanos) return Optional.of(Stop.NETWORK_TIMEOUT);
        if (cancelled) return Optional.of(Stop.CANCELLED);
        return elapsed >= queryNanos ? Optional.of(Stop.QUERY_TIMEOUT) : Optional.empty();
    }

    /// Throws if the call must end now.
    public void check() throws IOException {
        var stop = stop();
        if (stop.isPresent()) throw new IOException(stop.get().text());
    }

    /// The time until the first timeout.
    public long remainingNanos() {
        return Math.min(queryNanos, networkNanos) - (System.nanoTime() - start);
    }

    /// The time until the network timeout.
    public long networkNanos() {
        return networkNanos - (System.nanoTime() - start);
    }

    /// The rest of the query timeout, rounded up so that the node's timeout does not pass before ours.
    public OptionalLong queryMillis() {
        if (queryNanos == Long.MAX_VALUE) return OptionalLong.empty();
        return OptionalLong.of(Math.max(0, queryNanos - (System.nanoTime() - start)) / 1_000_000 + 1);
    }
}
