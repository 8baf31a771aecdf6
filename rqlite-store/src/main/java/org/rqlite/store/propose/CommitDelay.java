// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.time.Duration;
import java.util.function.LongUnaryOperator;

/// Says how long a batch waits for the clients that were just answered, as PostgreSQL's `commit_delay` does.
///
/// Clients that send their next request when the last one is answered would otherwise be served in two halves for
/// ever, one in flight and one that waits, and each entry costs the same however many requests it holds. A batch
/// of [#ENOUGH] requests never waits: it is better to answer some while others are in flight. A smaller one waits only
/// while that was worth it: every now and then one tries, and where at least three quarters of those that were
/// answered come back in time, the next ones wait too. It waits no longer than an entry takes, which is what it would
/// save: so long, for clients of another node come back by a longer way. A lone client never waits. Guarded by the
/// proposer's lock.
final class CommitDelay {
    static final int TRY_EVERY = 32; // batches
    static final int ENOUGH = 64; // requests

    private static final long LONGEST_NANOS = Duration.ofMillis(4).toNanos();
    private static final int MISSES_MAX = 4;

    private final LongUnaryOperator longest; // wait in nanoseconds, by the time that the last entry took
    private long untilNanos; // the batch is sent then at the latest
    private int expected; // requests, or 0 if the batch waits for nobody
    private int answered; // by the last batch
    private int waited; // requests that waited already when it was committed
    private int misses; // batches in a row that waited in vain
    private int batches; // since one tried
    private boolean worth;

    CommitDelay() {
        this(latencyNanos -> Math.min(LONGEST_NANOS, latencyNanos));
    }

    /// @param longest wait in nanoseconds, given the nanoseconds of the last entry
    CommitDelay(LongUnaryOperator longest) {
        this.longest = longest;
    }

    /// A batch has completed and nothing is in flight.
    ///
    /// @param requests that it answered
    /// @param waiting requests that wait already
    void completed(int requests, int waiting, long latencyNanos, long nowNanos) {
        expected = 0;
        if (requests == 0) return;
        if (!worth && ++batches < TRY_EVERY) return;
        batches = 0;
        answered = requests;
        waited = waiting;
        expected = Math.min(ENOUGH, requests + waiting);
        untilNanos = nowNanos + longest.applyAsLong(latencyNanos);
    }

    /// How long the next batch still waits.
    ///
    /// @param waiting requests that wait
    /// @return 0 for not any more
    long waitNanos(int waiting, long nowNanos) {
        return waiting >= expected ? 0 : Math.max(0, untilNanos - nowNanos);
    }

    /// A batch is sent with nothing else in flight.
    ///
    /// @param requests in it
    void sent(int requests) {
        if (expected == 0) return;
        var cameBack = 4 * (requests - waited) >= 3 * Math.min(answered, expected - waited);
        misses = cameBack ? 0 : misses + 1;
        worth = cameBack || (worth && misses < MISSES_MAX);
        expected = 0;
    }
}
