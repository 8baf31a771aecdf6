// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Tells one read when to stop: at its deadline, or because somebody asked for it. Any thread may stop
/// it.
final class ReadLimit {
    /// Never.
    static final ReadLimit NONE = new ReadLimit(Long.MAX_VALUE, 0, new Cancellation());

    private final long nanosMax;
    private final long begunNanos;
    private final Cancellation cancellation;
    private volatile boolean abandoned;
    private volatile @Nullable Cancellation other;
    private volatile @Nullable Reader elsewhere;

    private ReadLimit(long nanosMax, long begunNanos, Cancellation cancellation) {
        this.nanosMax = nanosMax;
        this.begunNanos = begunNanos;
        this.cancellation = cancellation;
    }

    /// Starts now, also while the read still waits for its turn.
    ///
    /// @param limit zero means none
    static ReadLimit of(Duration limit, Cancellation cancellation) {
        var nanos = limit.isZero() || limit.compareTo(Duration.ofDays(10_000)) > 0 ? Long.MAX_VALUE : limit.toNanos();
        return new ReadLimit(nanos, System.nanoTime(), cancellation);
    }

    /// Time since the start.
    long ageNanos() {
        return System.nanoTime() - begunNanos;
    }

    /// Makes the read stop soon.
    ///
    /// @param reason told to the client
    void stop(String reason) {
        if (!equals(NONE)) cancellation.cancel(reason);
    }

    /// Lets a second cancellation stop this read too.
    ///
    /// @return this limit
    ReadLimit alsoBy(Cancellation second) {
        other = second;
        return this;
    }

    /// The read runs on another connection than that of its thread.
    void runsOn(@Nullable Reader reader) {
        elsewhere = reader;
    }

    /// Interrupts that connection if the read must stop.
    void interruptElsewhere() {
        var reader = elsewhere;
        if (reader != null) reader.interruptIfStopped();
    }

    /// The same limit for an attempt that can be abandoned without stopping the request.
    ReadLimit forTrial() {
        return new ReadLimit(nanosMax, begunNanos, cancellation);
    }

    /// Ends an attempt whose results nobody will see.
    void abandon() {
        if (!equals(NONE)) abandoned = true;
    }

    boolean isAbandoned() {
        return abandoned;
    }

    boolean reached() {
        var second = other;
        if (second != null) second.reason().ifPresent(this::stop);
        if (abandoned || cancellation.reason().isPresent()) return true;
        return nanosMax != Long.MAX_VALUE && ageNanos() > nanosMax;
    }

    /// Why it was stopped.
    String reason() {
        return cancellation.reason().orElse(TextRunner.QUERY_TIMEOUT);
    }

    /// Stops here if it should.
    void check() {
        if (reached()) throw new SqliteException(ResultCodes.INTERRUPT, reason());
    }
}
