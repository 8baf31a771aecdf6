// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Hands the first requests of the proposer's queue to the thread that drafts, and takes them back (S16).
///
/// They stay in the queue meanwhile, so whatever happens to waiting requests happens to them: they are certainly not
/// written. Nothing behind them is sent. Guarded by the proposer's lock.
final class DraftTurn {
    private final ReentrantLock lock;
    private final Condition offered;
    private final ProposalQueue waiting;
    private final Runnable sendWaiting;
    private List<Proposal> drafting = List.of();
    private List<Proposal> ended = List.of();
    private BooleanSupplier current = () -> false; // whether those that ended ran on the present state
    private boolean closed;

    /// @param sendWaiting called without the lock when a draft is over
    DraftTurn(ReentrantLock lock, ProposalQueue waiting, Runnable sendWaiting) {
        this.lock = lock;
        this.offered = lock.newCondition();
        this.waiting = waiting;
        this.sendWaiting = sendWaiting;
    }

    /// Whether requests are being drafted. Under the lock.
    boolean isBusy() {
        return !drafting.isEmpty();
    }

    /// The request that may run for long in the present draft. Under the lock.
    Optional<Proposal> running() {
        return drafting.stream().findFirst();
    }

    /// Has stamped requests drafted. Under the lock.
    void offer(List<Proposal> first) {
        drafting = first;
        offered.signal();
    }

    /// Takes the requests out of the queue that may enter the log now. Under the lock.
    ///
    /// @return none if one of them was withdrawn or the database has changed since their draft
    List<Proposal> takeEnded() {
        var drafted = ended;
        ended = List.of();
        return !drafted.isEmpty() && current.getAsBoolean() && waiting.takeFirst(drafted) ? drafted : List.of();
    }

    /// Ends the drafting thread. Under the lock.
    void close() {
        closed = true;
        offered.signal();
    }

    /// Waits for requests to draft. The caller then calls [#ended] or [#refuse].
    ///
    /// @return none once the proposer is closed
    List<Proposal> await() {
        lock.lock();
        try {
            while (!closed && drafting.isEmpty()) offered.awaitUninterruptibly();
            return closed ? List.of() : drafting;
        } finally {
            lock.unlock();
        }
    }

    /// So many of the requests came to their end; the others go on waiting.
    ///
    /// @param stillCurrent whether the database is still in the state on which they ran
    /// @param nanos how long the draft took
    void ended(int requests, BooleanSupplier stillCurrent, long nanos) {
        lock.lock();
        try {
            ended = drafting.subList(0, requests);
            current = stillCurrent;
            drafting = List.of();
            for (var proposal : ended) proposal.drafted(nanos);
        } finally {
            lock.unlock();
        }
        sendWaiting.run();
    }

    /// The first request must not enter the log; the others go on waiting.
    void refuse(RuntimeException why) {
        takeFirst().outcome().completeExceptionally(why);
    }

    /// The first request need not enter the log, because its key has settled it; the others go on waiting.
    void answer(Committed settled) {
        takeFirst().outcome().complete(settled);
    }

    private Proposal takeFirst() {
        Proposal first;
        lock.lock();
        try {
            first = drafting.getFirst();
            drafting = List.of();
            waiting.remove(first);
        } finally {
            lock.unlock();
        }
        sendWaiting.run();
        return first;
    }
}
