// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.rqlite.api.StatementStatistics.Entry;

class StatementTableTest {
    @Test
    void keepsTheExpensiveStatementInAFloodOfCheapOnes() {
        var table = new StatementTable();
        table.add("dear", 0, 500, true);

        IntStream.range(0, 5000).parallel().forEach(n -> {
            table.add("cheap" + n, 0, 1, false);
            table.add("dear", 2, 10, false);
        });

        var statistics = table.statistics();
        assertThat(statistics.entries())
                .hasSizeLessThanOrEqualTo(StatementTable.ENTRIES_MAX)
                .startsWith(new Entry("dear", 5001, 1, 10_000, Duration.ofNanos(50_500), Duration.ofNanos(500)));
        assertThat(statistics.entries().size() + statistics.evicted()).isEqualTo(5001);
    }
}
