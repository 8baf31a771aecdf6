// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.StatementResult;

/// The draft of transactions, which stays open between their calls. Whatever else needs the write lock rolls it back
/// without asking (T2), so each call first looks whether it is still there.
///
/// It is known by a fence: that of the state which it would leave if it were committed. Used within [Drafts#inTurn].
public final class TransactionDraft {
    private static final long SHORT_NANOS = 20 * DraftWatch.SHORT_NANOS; // a longer one has filled the cache

    private final Drafts drafts;
    private volatile @Nullable Drafter drafter; // while it is open
    private long fence;
    private long roomBytes;
    private long walBytesBefore;
    private long freeBytesBefore;
    private long nanos; // for which its statements have run
    private boolean traces; // may have been left on the connection

    /// What became of a statement.
    public sealed interface Outcome {
        /// It has succeeded or failed, and the draft goes on.
        ///
        /// @param rowid what `last_insert_rowid()` says from now on; empty if that is as before
        record Ran(StatementResult result, OptionalLong rowid) implements Outcome {}

        /// It has failed in a way that undoes the whole transaction, as `OR ROLLBACK` does.
        record Undone(StatementResult.Failed failure) implements Outcome {}

        /// It was stopped, and the draft is gone.
        ///
        /// @param why [Draft.Ended] if only the writer needed the database
        record Stopped(Draft why) implements Outcome {}
    }

    TransactionDraft(Drafts drafts) {
        this.drafts = drafts;
    }

    /// Whether it is open; any thread.
    boolean isOpen() {
        return drafter != null;
    }

    /// Whether it is open and known by this fence.
    public boolean isAt(long wanted) {
        return drafter != null && fence == wanted;
    }

    /// Begins anew on the state after all that is applied.
    ///
    /// @param room the disk space that it may need on each node
    public void begin(long room) throws IOException {
        end();
        var used = drafts.fitDrafter();
        walBytesBefore = drafts.walBytes();
        freeBytesBefore = drafts.freeBytes();
        roomBytes = room;
        nanos = 0;
        traces = false;
        used.begin();
        drafter = used;
    }

    /// The statements that follow are those of another transaction, on top of those before.
    ///
    /// @param nextFence by which the draft is known from now on
    public void goOn(long nextFence) {
        open().keep();
        fence = nextFence;
    }

    /// The disk space that the draft may need, for the limits of its statements.
    public long roomBytes() {
        return roomBytes;
    }

    /// Runs a request of one text in the exact form.
    public Outcome run(DraftRequest request) throws IOException {
        var used = open();
        traces |= used.leavesTraces(request);
        var begun = System.nanoTime();
        // between short statements the ticker would never see that the writer waits
        var outcome = drafts.holdsWriterUp()
                ? new Outcome.Stopped(DraftWatch.POSTPONED)
                : drafts.watched(used, freeBytesBefore, watch -> used.step(request, watch));
        nanos += System.nanoTime() - begun;
        if (outcome instanceof Outcome.Ran) return outcome;
        traces = true;
        end();
        return outcome;
    }

    /// Runs a commit that is proposed and not yet applied, as the log will. The draft is then known by its next
    /// fence.
    ///
    /// @return false if it has not succeeded; the draft is then gone
    public boolean redo(DraftRequest commit) throws IOException {
        goOn(commit.request().drafted().orElseThrow().nextFence());
        if (run(commit) instanceof Outcome.Ran ran && ran.result() instanceof StatementResult.Selected) return true;
        end();
        return false;
    }

    /// The feature level by whose rules it runs statements.
    public int level() {
        return open().level();
    }

    /// Whether another transaction may be drafted on top of it before it is applied.
    public boolean carriesOthers() {
        return !traces && open().commitsAsDrafted();
    }

    /// Rolls it back, if it is open.
    public void end() throws IOException {
        var used = drafter;
        if (used == null) return;
        drafter = null;
        if (traces || nanos > SHORT_NANOS) drafts.closeDrafter();
        else used.end();
        drafts.shrinkWal(walBytesBefore);
    }

    /// Its drafter is being closed.
    void forget() {
        drafter = null;
    }

    private Drafter open() {
        var used = drafter;
        if (used == null) throw new IllegalStateException("no draft is open");
        return used;
    }
}
