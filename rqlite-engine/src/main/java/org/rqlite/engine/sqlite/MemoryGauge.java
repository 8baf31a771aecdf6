// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import com.sun.management.OperatingSystemMXBean;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/// Measures the memory of the process outside the Java heap, which is where SQLite allocates.
///
/// SQLite is built without memory statistics, so its own heap limits have no effect. The measure and its limit
/// belong to the process, not to a node: the whole heap is left out of the measure, also the part that an application
/// around an embedded node uses, and the limit is what the machine has beside the whole heap. Any thread may call.
final class MemoryGauge {
    private static final long MB = 1 << 20;
    private static final long GROWTH_CEILING = 2048 * MB;
    private static final long FOR_LARGEST_VALUE = 640 * MB; // SQLite holds several copies of a value of 128 MB
    private static final long FOR_JVM = 300 * MB; // code, classes, threads and buffers
    private static final Pattern ANONYMOUS = Pattern.compile("(?m)^(?:RssAnon|VmSwap):\\s+(\\d+) kB");
    private static final List<MemoryPoolMXBean> HEAP = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .toList();
    private static final long GROWTH_MAX = growthMax(
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize(),
            Runtime.getRuntime().maxMemory());

    private MemoryGauge() {}

    /// The anonymous memory of the process, resident or swapped out, less the Java heap. Only the difference between
    /// two calls is meaningful. A call reads one file in `/proc`.
    ///
    /// @return bytes, possibly negative; 0 where there is no `/proc`
    static long nativeBytes() {
        // a stream, because a channel would fail in a thread that is interrupted
        try (var status = new FileInputStream("/proc/self/status")) {
            var anonymous = anonymousBytes(new String(status.readAllBytes(), StandardCharsets.ISO_8859_1));
            return anonymous == 0 ? 0 : anonymous - residentHeapBytes();
        } catch (IOException _) {
            return 0;
        }
    }

    /// The sum of `RssAnon` and `VmSwap` in the text of `/proc/self/status`.
    static long anonymousBytes(String status) {
        return ANONYMOUS
                .matcher(status)
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)) * 1024)
                .sum();
    }

    // committed pages become resident when they are first used, which with a large -Xms is long after the start
    private static long residentHeapBytes() {
        var everUsed =
                HEAP.stream().mapToLong(pool -> pool.getPeakUsage().getUsed()).sum();
        return Math.min(everUsed, Runtime.getRuntime().totalMemory());
    }

    /// The most that [#nativeBytes] may grow during one request.
    ///
    /// @return bytes
    static long growthMax() {
        return GROWTH_MAX;
    }

    /// The growth at which a request of a node is stopped. The resident part of the heap can only be estimated, and
    /// while an application fills its heap the estimate can be wrong by a fifth of that heap.
    static long growthTolerated(EngineConfig.Memory memory) {
        return GROWTH_MAX + (memory.shared() ? Runtime.getRuntime().maxMemory() / 4 : 0);
    }

    /// Half of the memory beside the heap, or more if the largest value needs it and it is there; at most 2 GB.
    ///
    /// @param machineBytes memory of the machine, or the limit of the container
    static long growthMax(long machineBytes, long heapBytesMax) {
        var beside = machineBytes - heapBytesMax;
        var share = Math.max(beside / 2, Math.min(FOR_LARGEST_VALUE, beside - FOR_JVM));
        // a heap that may take the whole machine seldom does
        return Math.min(GROWTH_CEILING, Math.max(share, machineBytes / 8));
    }

    /// The error for a statement that was stopped at [#growthMax].
    static String exceeded() {
        return "stopped: the statement needs more than " + GROWTH_MAX / MB
                + " MB of memory; check it for a recursion or join without an end, or process fewer rows at a time";
    }
}
