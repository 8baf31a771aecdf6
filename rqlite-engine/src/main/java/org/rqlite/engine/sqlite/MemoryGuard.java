// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// Stops the read that is most likely to be taking the memory of the process. One thread.
///
/// Memory can be measured only for the whole process. A read that was running before the growth began has seen as much
/// of it as the read that causes it, so the youngest read that has seen most of the growth is stopped.
final class MemoryGuard {
    private static final long NONE = Long.MIN_VALUE;

    private final LongSupplier nativeBytes;
    private final LongSupplier growthMax;
    private final Map<ReadLimit, Long> baselines = new HashMap<>(); // the least memory that each read has seen
    // the level at which the first read was stopped; kept while reads overlap, or runaways that follow one another
    // would each start from a higher baseline
    private long ceiling = NONE;
    // after a stop, memory has to grow beyond this before the next read is stopped
    private long tolerated = NONE;

    /// @param nativeBytes see [MemoryGauge#nativeBytes]; asked only while there are reads to watch
    /// @param growthMax see [MemoryGauge#growthMax]; likewise
    MemoryGuard(LongSupplier nativeBytes, LongSupplier growthMax) {
        this.nativeBytes = nativeBytes;
        this.growthMax = growthMax;
    }

    /// Measures, and stops at most one read.
    ///
    /// @param reads those that have run for some milliseconds, the oldest first
    void check(List<ReadLimit> reads) {
        baselines.keySet().retainAll(new HashSet<>(reads));
        if (reads.isEmpty()) {
            ceiling = NONE;
            tolerated = NONE;
            return;
        }
        var now = nativeBytes.getAsLong();
        var limit = growthMax.getAsLong();
        for (var read : reads) baselines.merge(read, now, Math::min);
        tolerated = Math.min(tolerated, now + limit / 16);
        var level = ceiling == NONE ? Collections.min(baselines.values()) + limit : ceiling;
        if (now <= level || now <= tolerated) return;
        ceiling = level;
        tolerated = now + limit / 16;
        stopOne(reads.stream().filter(read -> !read.reached()).toList(), now);
    }

    private void stopOne(List<ReadLimit> reads, long now) {
        var most = reads.stream().mapToLong(read -> growth(read, now)).max().orElse(0);
        reads.reversed().stream()
                .filter(read -> growth(read, now) > most / 4 * 3)
                .findFirst()
                .ifPresent(read -> read.stop(MemoryGauge.exceeded()));
    }

    private long growth(ReadLimit read, long now) {
        return now - baselines.getOrDefault(read, now);
    }
}
