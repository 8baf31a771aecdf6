// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

/// The latest [Applied] of a node. The [EntryApplier] writes it, and any thread may read it.
///
/// It is separate from the applier because its readers are created first: Ratis asks for addresses while it starts.
public final class AppliedState {
    private final KeySlots keys;
    private volatile Applied applied;

    /// @param recovered the state that the database was recovered to
    public AppliedState(Applied recovered) {
        this(recovered, KeySlots.SLOTS_MAX);
    }

    AppliedState(Applied recovered, int slotsMax) {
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

    void publish(Applied next) {
        applied = next;
    }
}
