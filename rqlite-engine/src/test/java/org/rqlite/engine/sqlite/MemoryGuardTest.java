// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Which read is stopped, with a limit of 1,600 bytes.
class MemoryGuardTest {
    private final AtomicLong memory = new AtomicLong();
    private final MemoryGuard guard = new MemoryGuard(memory::get, () -> 1600);
    private final ReadLimit first = read();
    private final ReadLimit second = read();
    private final ReadLimit third = read();

    @Test
    void stopsAReadOnceMemoryHasGrownByMoreThanTheLimit() {
        check(5000, first);
        check(6600, first);
        assertThat(first.reached()).isFalse();

        check(6601, first);

        assertThat(first.reason()).isEqualTo(MemoryGauge.exceeded());
    }

    @Test
    void sparesAReadThatRanBeforeTheGrowthAndOneThatCameLate() {
        check(0, first);
        check(50, first, second);
        check(1000, first, second, third);
        check(1610, first, second, third);
        check(1650, first, second, third);
        check(40, first, third);

        assertThat(stopped()).containsExactly(second);
    }

    @Test
    void stopsTheNextReadOnlyIfMemoryGoesOnGrowing() {
        check(0, first, second);
        check(1601, first, second);
        check(1700, first);
        assertThat(stopped()).containsExactly(second);

        check(1702, first);

        assertThat(stopped()).containsExactly(first, second);
    }

    @Test
    void countsFromTheLeastMemoryThatAReadHasSeen() {
        check(1500, first);
        check(0, first);
        check(1601, first);

        assertThat(stopped()).containsExactly(first);
    }

    @Test
    void runawaysThatOverlapShareOneLimit() {
        check(0, first);
        check(1200, first, second);
        check(1601, first, second);
        check(400, second);
        check(1601, second);

        assertThat(stopped()).containsExactly(first, second);
    }

    @Test
    void startsAfreshAfterATimeWithoutReads() {
        check(0, first);
        check(1601, first);
        check(1601);
        check(1601, second);
        check(3000, second);

        assertThat(stopped()).containsExactly(first);
    }

    private void check(long bytes, ReadLimit... reads) {
        memory.set(bytes);
        guard.check(List.of(reads));
    }

    private List<ReadLimit> stopped() {
        return List.of(first, second, third).stream().filter(ReadLimit::reached).toList();
    }

    private static ReadLimit read() {
        return ReadLimit.of(Duration.ZERO, new Cancellation());
    }
}
