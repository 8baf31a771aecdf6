// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Gives memory back that a burst of work has left: the JVM's heap shrinks only with a full collection,
/// and nothing calls for one while nothing happens. Looks at the heap a few times a minute, on a thread
/// of its own until closed.
public final class IdleHeap implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final long WORTH_BYTES = 128L << 20; // a smaller heap is left alone

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread worker = Thread.ofPlatform().name("idle-heap").daemon().unstarted(this::watch);

    private IdleHeap() {}

    public static IdleHeap start() {
        var heap = new IdleHeap();
        heap.worker.start();
        return heap;
    }

    private void watch() {
        var left = 0L; // size of the heap after the last collection from here
        var collections = 0L;
        try {
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                var before = collections;
                collections = collections();
                var size = Runtime.getRuntime().totalMemory();
                // a collection since the last look means work, which must not wait for this one
                if (collections != before || size <= Math.max(WORTH_BYTES, left)) continue;
                System.gc();
                collections = collections();
                left = Runtime.getRuntime().totalMemory();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
