// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

/// The latest [Applied] of a node. The [EntryApplier] writes it, and any thread may read it.
///
/// It is separate from the applier because its readers are created first: Ratis asks for addresses while it starts.
public final class AppliedState {
    private volatile Applied applied;

    /// @param recovered the state that the database was recovered to
    public AppliedState(Applied recovered) {
        this.applied = recovered;
    }

    /// The state after the last group of entries. A read that begins after this call sees all of it (I4).
    public Applied get() {
        return applied;
    }

    void publish(Applied next) {
        applied = next;
    }
}
