// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.rqlite.api.IdempotencyKey;

/// The keys under which this node forwards writes that have none. A name serves one write at a time and is used again,
/// so the node takes no more slots than it has had writes under way at once. Any thread.
final class NodeKeys {
    private final Deque<IdempotencyKey> free = new ConcurrentLinkedDeque<>();

    /// A key that was never sent.
    ///
    /// @param index the last one that this node has applied
    IdempotencyKey take(long index) {
        var last = free.poll();
        return (last == null ? IdempotencyKey.ofNode() : last).next(index);
    }

    /// The write under this key has ended.
    void give(IdempotencyKey key) {
        free.push(key);
    }
}
