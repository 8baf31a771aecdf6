// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// Holds requests back while a transaction has the reservation (T3). They stay in the proposer's queue, with their
/// timeouts. The node's own entries and commits of transactions are never held back. Any thread; only [#send] blocks.
public final class Parking {
    private final ReentrantLock lock;
    private final ProposalQueue waiting;
    private final Collection<Batch> inFlight;
    private final Runnable sendWaiting;

    /// @param lock guards `waiting` and `inFlight`
    Parking(ReentrantLock lock, ProposalQueue waiting, Collection<Batch> inFlight, Runnable sendWaiting) {
        this.lock = lock;
        this.waiting = waiting;
        this.inFlight = inFlight;
        this.sendWaiting = sendWaiting;
    }

    /// Lets the requests through that wait now, and parks later ones.
    ///
    /// @return completed, in whichever way, when all but commits that were let through have ended
    public CompletableFuture<?> begin() {
        lock.lock();
        try {
            waiting.unpark(true);
            return CompletableFuture.allOf(
                    Stream.concat(inFlight.stream().flatMap(batch -> batch.proposals().stream()), waiting.all())
                            .filter(proposal -> !proposal.commits())
                            .map(Proposal::outcome)
                            .toArray(CompletableFuture<?>[]::new));
        } finally {
            lock.unlock();
        }
    }

    /// Lets all requests through.
    public void end() {
        lock.lock();
        try {
            waiting.unpark(false);
        } finally {
            lock.unlock();
        }
    }

    /// Sends what was let through.
    public void send() {
        sendWaiting.run();
    }

    /// Whether a request is parked.
    public boolean holdsAny() {
        lock.lock();
        try {
            return waiting.parked() > 0;
        } finally {
            lock.unlock();
        }
    }
}
