// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated // it measures the process
class MemoryGaugeTest {
    private static final long MB = 1 << 20;

    @ParameterizedTest
    @CsvSource({
        "512, 204, 154",
        "1024, 410, 314",
        "1536, 614, 622",
        "2048, 820, 640",
        "4096, 1638, 1229",
        "65536, 26214, 2048",
        "4096, 4096, 512"
    })
    void theLimitFollowsTheMemoryBesideTheHeap(long machine, long heap, long limit) {
        assertThat(MemoryGauge.growthMax(machine * MB, heap * MB)).isEqualTo(limit * MB);
    }

    @Test
    void countsResidentAndSwappedPagesButNoMappedFiles() {
        var status = "VmRSS:\t    9000 kB\nRssAnon:\t    1000 kB\nRssFile:\t    8000 kB\nVmSwap:\t      24 kB\n";

        assertThat(MemoryGauge.anonymousBytes(status)).isEqualTo(MB);
        assertThat(MemoryGauge.anonymousBytes("Name:\tjava\n")).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void seesNativeMemoryComeAndGo() {
        var before = MemoryGauge.nativeBytes();

        try (var arena = Arena.ofConfined()) {
            arena.allocate(200 * MB).fill((byte) 1);
            assertThat(MemoryGauge.nativeBytes() - before).isBetween(150 * MB, 250 * MB);
        }

        assertThat(MemoryGauge.nativeBytes() - before).isLessThan(50 * MB);
    }

    @Test
    void doesNotCountAGrowingHeap() {
        var before = MemoryGauge.nativeBytes();

        var held = new byte[200][(int) MB];
        for (var bytes : held) Arrays.fill(bytes, (byte) 1);

        assertThat(MemoryGauge.nativeBytes() - before).isLessThan(100 * MB);
        assertThat(held[199][0]).isOne();
    }
}
