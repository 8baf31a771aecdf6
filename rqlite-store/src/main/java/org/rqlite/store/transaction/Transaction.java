// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Request;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.store.request.TrackedRequest;
import org.rqlite.store.request.TransactionId;

/// An open transaction at its home. It serves one call at a time. The fields that are not private belong to that call.
final class Transaction {
    /// SQLite's code for a statement that was stopped.
    static final int INTERRUPT = 9;

    final TransactionId id;
    final String user;
    final boolean readsOnly;
    final TrackedRequest listed;
    final Transcript transcript;
    final SplittableRandom seeds;
    final long nextFence;

    /// Whether its statements run in the draft; before that they run on a pin.
    volatile boolean drafting;

    /// The fence of a state on which the reads of the pin hold.
    OptionalLong pinnedAt = OptionalLong.empty();

    /// The fence of a state on which all statements hold.
    OptionalLong draftedAt = OptionalLong.empty();

    /// Whether others may be drafted on top of it.
    boolean carriesOthers = true;

    /// How long its writes took in the draft, as they will where they are applied.
    long writeNanos;

    /// The memory that its statements take.
    long bytes;

    /// Whether its commit was proposed: whatever comes of that, it ends.
    boolean proposed;

    /// The number of the last call that has run.
    int calls;

    // guarded by this object's monitor
    private @Nullable Cancellation running;
    private long idleSinceNanos = System.nanoTime();
    private @Nullable Ending ending;

    /// How a transaction ends; the names are those of the metrics.
    enum Ending {
        COMMITTED,
        ROLLED_BACK,
        CANCELLED,
        CONFLICT,
        LOST,
        FAILED,
        UNKNOWN
    }

    Transaction(TransactionId id, Request first, TrackedRequest listed, SplittableRandom seeds) {
        this.id = id;
        this.listed = listed;
        this.seeds = seeds;
        user = first.origin().user();
        readsOnly = !id.mayWrite();
        transcript = new Transcript(first.exact().orElseThrow().lastInsertId());
        nextFence = seeds.nextLong();
    }

    /// Takes back the steps of a call that has failed as a whole (T8).
    void undo(Transcript.Mark before) {
        if (transcript.size() == before.size()) return;
        transcript.backTo(before);
        draftedAt = OptionalLong.empty(); // the draft still has them, and so is made anew
    }

    /// Begins a call.
    ///
    /// @return false if it has ended or serves another
    synchronized boolean enter(Cancellation call) {
        if (ending != null || running != null) return false;
        running = call;
        return true;
    }

    /// Ends the call.
    ///
    /// @return how the transaction has ended, if it has: then the caller clears up
    synchronized @Nullable Ending leave() {
        if (isCancelled()) ending = Ending.CANCELLED;
        running = null;
        idleSinceNanos = System.nanoTime();
        return ending;
    }

    /// Ends the transaction, unless it has ended, and stops its call.
    ///
    /// @return whether the caller clears up; otherwise the call does, or it is done
    synchronized boolean end(Ending how, String why) {
        if (ending != null) return false;
        ending = how;
        if (running != null) running.cancel(why);
        return running == null;
    }

    /// The call that runs ends it, and knows best how.
    synchronized void endsAs(Ending how) {
        if (ending == null || how == Ending.COMMITTED || how == Ending.UNKNOWN) ending = how;
    }

    /// Whether an operator has cancelled it, or the call that it serves, and has not come too late.
    synchronized boolean isCancelled() {
        if (ending == Ending.COMMITTED || ending == Ending.UNKNOWN) return false;
        return ending == Ending.CANCELLED
                || listed.cancellation().isByOperator()
                || (running != null && running.isByOperator());
    }

    synchronized boolean hasEnded() {
        return ending != null;
    }

    /// For how long no call has run; 0 while one does.
    synchronized long silentNanos(long nowNanos) {
        return running == null ? Math.max(1, nowNanos - idleSinceNanos) : 0;
    }
}
