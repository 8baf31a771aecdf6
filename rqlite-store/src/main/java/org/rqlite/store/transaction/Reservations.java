// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.propose.Parking;

/// Gives the right to the drafter to one transaction after the other, and lets the other writes through between two
/// (T3). It only makes conflicts rare: safety rests on the fence. Any thread.
final class Reservations {
    private static final long LOOK_NANOS = Duration.ofMillis(50).toNanos(); // at a cancellation

    private final Parking parking;
    private final StoreConfig.Transactions limits;
    private final Runnable revoked;
    private final Deque<Pending> pending = new ConcurrentLinkedDeque<>();
    private final ReentrantLock lock = new ReentrantLock(); // guards all that follows
    private final Deque<Thread> line = new ArrayDeque<>();
    private @Nullable Transaction holder;
    private boolean idle; // the holder
    private long idleSinceNanos;
    private long silencesNanos; // of the holder, without the present one

    /// A commit that is proposed and not yet applied here.
    record Pending(LoggedRequest commit, CompletableFuture<?> outcome) {
        long fence() {
            return commit.drafted().orElseThrow().fence();
        }

        long nextFence() {
            return commit.drafted().orElseThrow().nextFence();
        }
    }

    /// How long a call may wait.
    record Patience(long deadlineNanos, Cancellation cancellation) {
        /// Waits until a condition holds, which unparks this thread.
        ///
        /// @throws org.rqlite.api.DatabaseException if the time is over or the call was cancelled
        void await(BooleanSupplier condition) {
            while (!condition.getAsBoolean()) {
                if (Thread.currentThread().isInterrupted()) cancellation.cancel(Cancellation.CLIENT_GONE);
                var reason = cancellation.reason();
                if (reason.isPresent()) throw new RefusedException(ErrorCode.STOPPED, reason.get());
                var left = deadlineNanos - System.nanoTime();
                if (left <= 0)
                    throw OverloadedException.busy(
                            "other writes kept the database until the timeout; see /db/running, and try again");
                LockSupport.parkNanos(Math.min(left, LOOK_NANOS));
            }
        }

        void await(CompletableFuture<?> end) {
            var waiter = Thread.currentThread();
            if (!end.isDone()) {
                var _ = end.whenComplete((_, _) -> LockSupport.unpark(waiter));
            }
            await(end::isDone);
        }
    }

    /// @param revoked is run when a holder loses the reservation
    Reservations(Parking parking, StoreConfig.Transactions limits, Runnable revoked) {
        this.parking = parking;
        this.limits = limits;
        this.revoked = revoked;
    }

    /// Returns once a transaction has the reservation and the writes before it are applied, except for commits. It
    /// keeps
    /// the reservation at least until [#pause].
    ///
    /// @throws org.rqlite.api.DatabaseException if it has not got it
    void acquire(Transaction transaction, Patience patience) {
        var waiter = Thread.currentThread();
        lock.lock();
        try {
            if (transaction.equals(holder)) {
                if (idle) silencesNanos += System.nanoTime() - idleSinceNanos;
                idle = false;
                return;
            }
            line.add(waiter);
        } finally {
            lock.unlock();
        }
        try {
            patience.await(() -> isFirst(waiter));
            var ahead = grant(transaction);
            parking.send();
            patience.await(ahead);
        } catch (RuntimeException e) {
            giveUp(transaction, waiter);
            throw e;
        }
    }

    private boolean isFirst(Thread waiter) {
        lock.lock();
        try {
            return holder == null && waiter.equals(line.peek());
        } finally {
            lock.unlock();
        }
    }

    private CompletableFuture<?> grant(Transaction transaction) {
        lock.lock();
        try {
            line.remove();
            holder = transaction;
            idle = false;
            silencesNanos = 0;
            return parking.begin();
        } finally {
            lock.unlock();
        }
    }

    /// The holder's client has the word.
    void pause(Transaction transaction) {
        lock.lock();
        try {
            if (!transaction.equals(holder) || idle) return;
            idle = true;
            idleSinceNanos = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    /// Hands the reservation on, if this transaction has it.
    void release(Transaction transaction) {
        giveUp(transaction, null);
    }

    private void giveUp(Transaction transaction, @Nullable Thread waiter) {
        lock.lock();
        try {
            var waited = waiter != null && line.remove(waiter);
            if (transaction.equals(holder)) holder = null;
            else if (!waited) return;
            handOn();
        } finally {
            lock.unlock();
        }
        parking.send();
    }

    private void handOn() {
        if (holder != null) return;
        if (line.isEmpty()) parking.end();
        else LockSupport.unpark(line.peek());
    }

    /// Takes the reservation from a holder whose client is too slow, if anybody waits. Called often.
    void look(long nowNanos) {
        lock.lock();
        try {
            if (holder == null || !idle) return;
            var silence = Duration.ofNanos(nowNanos - idleSinceNanos);
            var slow = silence.compareTo(limits.silence()) >= 0
                    || silence.plusNanos(silencesNanos).compareTo(limits.hold()) >= 0;
            if (!slow || (line.isEmpty() && !parking.holdsAny())) return;
            holder = null;
            handOn();
        } finally {
            lock.unlock();
        }
        revoked.run();
        var _ = Thread.ofVirtual().name("unpark").start(parking::send); // it may block
    }

    /// Notes a commit that the holder is about to propose, on top of which the next holder drafts.
    void proposing(LoggedRequest commit, CompletableFuture<?> outcome) {
        var proposed = new Pending(commit, outcome);
        pending.add(proposed);
        var _ = outcome.whenComplete(
                (_, _) -> pending.removeIf(other -> other.outcome().isDone()));
    }

    /// The commits that are not yet applied, in order. To be asked before the fence of what is applied.
    List<Pending> pending() {
        return List.copyOf(pending);
    }

    boolean isHeldBy(Transaction transaction) {
        lock.lock();
        try {
            return transaction.equals(holder);
        } finally {
            lock.unlock();
        }
    }

    /// How many transactions wait for it.
    int waiting() {
        lock.lock();
        try {
            return line.size();
        } finally {
            lock.unlock();
        }
    }
}
