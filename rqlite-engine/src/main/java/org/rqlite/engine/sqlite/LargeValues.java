// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.concurrent.atomic.AtomicLong;
import org.rqlite.api.OverloadedException;

/// Bounds the part of the Java heap that large values take on their way from the readers to the clients. Any thread.
///
/// The driver tells the size of a value only by copying it. So SQLite itself has to refuse a value that the heap cannot
/// hold, and the sum over all reads is checked after each copy.
final class LargeValues {
    /// Smaller values are not counted.
    static final int BYTES_MIN = 1 << 20;

    private final long heapBytes;
    private final boolean shared;
    private final AtomicLong heldBytes = new AtomicLong();

    LargeValues(EngineConfig.Memory memory) {
        heapBytes = memory.bytes();
        shared = memory.shared();
    }

    /// The largest value that a read may copy to the heap.
    long valueBytesMax() {
        return heapBytes / 3;
    }

    /// What to add to SQLite's error for a value that is too large.
    ///
    /// @return empty unless the heap sets a lower limit than the configuration
    String advice(int valueSizeMax) {
        if (valueBytesMax() >= valueSizeMax) return "";
        return ": this node reads values of up to " + (valueBytesMax() >> 20) + " MB, a third of its "
                + (shared ? "memory" : "heap") + "; give it " + more();
    }

    /// Counts a value until it is released. A read that holds all counted values is never refused.
    ///
    /// @param ownBytes what the same read holds already
    /// @throws OverloadedException if the reads together would hold more than a quarter of the heap
    void hold(long bytes, long ownBytes) {
        var before = heldBytes.getAndAdd(bytes);
        if (before == ownBytes || before + bytes <= heapBytes / 4) return;
        release(bytes);
        throw new OverloadedException("too many large values are being read at once, limit_mb="
                + ((heapBytes / 4) >> 20) + "; try again later, or give the node " + more());
    }

    private String more() {
        return shared ? "more with the setting `memory`" : "a larger heap with -Xmx";
    }

    void release(long bytes) {
        heldBytes.addAndGet(-bytes);
    }
}
