// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.NotOpenException;
import org.rqlite.store.change.ChangeWriter;

/// The latest [Applied] of a node. The [EntryApplier] writes it, and any thread may read it.
///
/// It is separate from the applier because its readers are created first: Ratis asks for addresses while it starts.
public final class AppliedState {
    private static final long BOUNDARY_WAIT_MILLIS = 100;

    private final KeySlots keys;
    private final @Nullable ChangeWriter changes;
    private final Semaphore boundary = new Semaphore(1, true); // taken while the database is ahead of `applied`
    private volatile Applied applied;

    /// @param recovered the state that the database was recovered to
    public AppliedState(Applied recovered) {
        this(recovered, KeySlots.SLOTS_MAX);
    }

    /// The state of a node that keeps its changes.
    public AppliedState(Applied recovered, ChangeWriter changes) {
        this(recovered, KeySlots.SLOTS_MAX, changes);
    }

    AppliedState(Applied recovered, int slotsMax) {
        this(recovered, slotsMax, null);
    }

    private AppliedState(Applied recovered, int slotsMax, @Nullable ChangeWriter changes) {
        this.changes = changes;
        applied = recovered;
        keys = new KeySlots(slotsMax);
        keys.restore(recovered.keys());
    }

    /// The slots of idempotency keys, which may be a group ahead of [#get()].
    public KeySlots keys() {
        return keys;
    }

    /// The state after the last group of entries. A read that begins after this call sees all of it (I4).
    public Applied get() {
        return applied;
    }

    /// Runs a short action while the database holds exactly what [#get()] says, if that is so within 100 ms.
    ///
    /// @return whether it has run
    public boolean betweenEntries(Runnable action) {
        try {
            if (!boundary.tryAcquire(BOUNDARY_WAIT_MILLIS, TimeUnit.MILLISECONDS)) return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new NotOpenException();
        }
        try {
            action.run();
            return true;
        } finally {
            boundary.release();
        }
    }

    Semaphore boundary() {
        return boundary;
    }

    Optional<ChangeWriter> changes() {
        return Optional.ofNullable(changes);
    }

    void publish(Applied next) {
        applied = next;
    }
}
