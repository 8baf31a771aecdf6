// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.process;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;

/// Keeps the heap near the size of its live data, on a thread of its own until closed.
///
/// The serial collector collects its old generation only when that has reached its maximum, and shrinks the heap only
/// then. Log entries live long enough to get there, so the heap would fill with them. This asks for a full collection
/// when the heap holds much more than the last one left, and once more when work has ended.
public final class HeapKeeper implements AutoCloseable {
    private static final Duration LOOK = Duration.ofSeconds(1); // large arrays grow the heap without a collection
    private static final int LOOKS_UNTIL_REST = 15;
    private static final long GARBAGE_BYTES_MIN = 48L << 20; // less is not worth a pause

    private final Runtime runtime = Runtime.getRuntime();
    private final long initialBytes = runtime.totalMemory(); // who sets -Xms wants that much to be used
    private final Thread worker =
            Thread.ofPlatform().name("heap-keeper").daemon().unstarted(this::watch);

    private HeapKeeper() {}

    public static HeapKeeper start() {
        var keeper = new HeapKeeper();
        keeper.worker.start();
        return keeper;
    }

    private void watch() {
        var liveBytes = 0L; // as the last collection from here found it
        var quietLooks = 0L;
        try {
            while (true) {
                quietLooks = awaitCollection() ? 0 : quietLooks + 1;
                var garbageBytesMax = Math.max(GARBAGE_BYTES_MIN, liveBytes / 2);
                var isLittered = usedBytes() > Math.max(initialBytes, liveBytes + garbageBytesMax);
                var isLeftOver =
                        quietLooks == LOOKS_UNTIL_REST && runtime.totalMemory() > initialBytes + GARBAGE_BYTES_MIN;
                if (!isLittered && !isLeftOver) continue;
                if (!isSerial()) return;
                System.gc();
                liveBytes = usedBytes();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return false if the JVM has not collected until the next look is due
    private static boolean awaitCollection() throws InterruptedException {
        var collected = new ReferenceQueue<Object>();
        var sign = new WeakReference<>(new Object(), collected);
        try {
            return collected.remove(LOOK.toMillis()) != null;
        } finally {
            Reference.reachabilityFence(sign);
        }
    }

    private long usedBytes() {
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /// The other collectors size the heap by themselves.
    private static boolean isSerial() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"));
    }

    @Override
    public void close() {
        worker.interrupt();
    }
}
