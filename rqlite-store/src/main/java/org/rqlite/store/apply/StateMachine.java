// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.rqlite.api.Halt;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.log.UnknownEntryException;
import org.rqlite.engine.sqlite.ApplyStoppedException;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.store.wait.Deadlines;
import org.rqlite.store.wait.HaltLatch;
import org.rqlite.store.wait.IndexSignal;

/// Where entries leave Raft: the queue, the applier behind it, and the end of the node if an entry cannot be
/// applied.
///
/// An entry is never skipped: other nodes have applied it (A14). Whatever happens, every future completes.
public final class StateMachine {
    private final EntryApplier applier;
    private final ApplyQueue queue;
    private final HaltLatch halt;
    private final IndexSignal signal = new IndexSignal(() -> applied().at().index());
    private volatile boolean broken; // nothing is applied any more, the node is about to end
    private volatile boolean stopped; // likewise, but because the node was asked to stop

    public StateMachine(EntryApplier applier, Halt halt) {
        this.applier = applier;
        this.halt = HaltLatch.of(halt);
        this.queue = ApplyQueue.start(this::apply);
        queue.whenDead(this.halt);
    }

    public Applied applied() {
        return applier.applied();
    }

    /// Waits until an entry is applied, and returns whether it is. Any thread may call.
    public boolean await(long index, Duration timeout, Deadlines deadlines) {
        if (applied().at().index() >= index) return true;
        try {
            return deadlines.await(signal.reach(index), timeout);
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("waiting for an index failed", e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public TermIndex clean() {
        return applier.clean();
    }

    /// The last entry in the main file as far as Ratis was told.
    public TermIndex told() {
        return applier.told();
    }

    /// Whether the main file holds more than that.
    public boolean isCleanUntold() {
        return applier.isCleanUntold();
    }

    /// See [ApplyQueue#add].
    public void add(CommittedEntry item, boolean last) {
        queue.add(item, last);
    }

    /// The index up to which the log may go (I3); empty if a snapshot cannot be taken now.
    public OptionalLong snapshot() {
        if (broken) return OptionalLong.empty();
        try {
            // asked again: the entry that it waited for may have been given up halfway
            return queue.exclusively(() -> broken ? OptionalLong.empty() : applier.snapshot());
        } catch (Exception e) {
            broken(e);
            return OptionalLong.empty();
        }
    }

    /// Writes what was applied to the disk ahead of the next snapshot, beside the applying. Any thread.
    public void forceWal() {
        if (broken) return;
        try {
            applier.forceWal();
        } catch (IOException | RuntimeException e) {
            broken(e);
        }
    }

    /// From now on nothing is applied and no snapshot is taken, as if the process had been killed. The statement that
    /// runs is interrupted. Any thread.
    public void stop() {
        stopped = true;
        broken = true;
        applier.stop();
    }

    /// What is being applied; empty if nothing is. Any thread.
    public Optional<ApplyPosition> position() {
        return applier.position();
    }

    /// Stops applying and lets go of what waits: a snapshot that holds it was received (S10). Returns once
    /// nothing is being applied.
    public void pause() {
        queue.pause();
    }

    /// Puts the received snapshot in the database's place and goes on behind it.
    ///
    /// @throws IOException if the disk refuses; the node has been told to end
    public void replace() throws IOException {
        try {
            queue.exclusively(() -> {
                if (broken) throw new IOException("the node is broken");
                applier.replace();
                return true;
            });
        } catch (Exception e) {
            broken(e);
            throw new IOException("the received snapshot cannot take the database's place", e);
        }
        signal.moved();
        queue.resume();
    }

    public void close() {
        queue.close();
    }

    private void apply(List<CommittedEntry> items) {
        if (broken) {
            fail(items, new IllegalStateException("the node is broken"));
            return;
        }
        try {
            applier.apply(items);
        } catch (ApplyStoppedException e) {
            stop();
            fail(items, e);
            return;
        } catch (IOException | RuntimeException | Error e) {
            applier.failedAt().ifPresentOrElse(position -> broken(e, position), () -> broken(e));
            fail(items, e);
            return;
        }
        signal.moved();
        for (var item : items) item.done().complete(null);
    }

    private void broken(Throwable cause) {
        halt(cause, "after entry " + (applied().at().index() + 1) + ": " + cause.getMessage());
    }

    private void broken(Throwable cause, ApplyPosition position) {
        halt(cause, "at " + position.text() + ": " + cause.getMessage() + cure(reason(cause), position));
    }

    private void halt(Throwable cause, String detail) {
        broken = true;
        halt.halt(reason(cause), "cannot apply the log " + detail, cause);
    }

    /// Any request may meet a full disk, and the other nodes may have applied it, so skipping it comes last.
    private static String cure(Halt.Reason reason, ApplyPosition position) {
        if (!position.isInRequest() || (reason != Halt.Reason.DISK && reason != Halt.Reason.DEFECT)) return "";
        return "; check this node's disk and memory, and start it again; only if every node fails at this request, "
                + position.lastResort();
    }

    private static Halt.Reason reason(Throwable cause) {
        return switch (cause) {
            case UnknownEntryException _ -> Halt.Reason.VERSION;
            case EntryFormatException _ -> Halt.Reason.CORRUPT;
            case BrokenDatabaseException broken -> broken.reason();
            case IOException _ -> Halt.Reason.DISK;
            default -> Halt.Reason.DEFECT;
        };
    }

    /// Ratis logs an error for each future that fails, and a stop is no error. Neither a client's result nor the
    /// applied index comes from these futures.
    private void fail(List<CommittedEntry> items, Throwable cause) {
        for (var item : items) {
            if (stopped) item.done().complete(null);
            else item.done().completeExceptionally(cause);
        }
    }
}
