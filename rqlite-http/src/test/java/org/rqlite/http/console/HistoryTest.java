// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.metrics.Histogram;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;

class HistoryTest {
    private final History history = new History();
    private final Metrics metrics = new Metrics();
    private final Histogram reads = metrics.histogram(Metric.of("rqlite_db_read_seconds", ""));

    @Test
    void aSampleCoversOnlyItsOwnPeriod() {
        reads.record(9_000_000_000L);
        history.sample(1000, metrics.samples());
        for (var n = 0; n < 10; n++) reads.record(900_000);
        history.sample(6000, metrics.samples());
        history.sample(11_000, metrics.samples());

        assertThat(first(history.samples(0)))
                .containsEntry("reads", new Diagnostic.Measure(2))
                .containsEntry("writes", new Diagnostic.Unknown());
        assertThat(((Diagnostic.Measure) first(history.samples(0)).get("read_p99")).value())
                .isBetween(0.0009, 0.001);
        assertThat(first(history.samples(6000)))
                .containsEntry("reads", new Diagnostic.Measure(0))
                .containsEntry("read_p99", new Diagnostic.Unknown());
    }

    @Test
    void keepsTheLatestSamplesAndLeaders() {
        for (var n = 1; n <= 1000; n++) {
            history.sample(n, metrics.samples());
            history.leader(n, "n" + n / 3);
        }

        assertThat(history.samples(0).facts()).hasSize(History.SAMPLES_MAX);
        assertThat(first(history.samples(0))).containsEntry("time", Diagnostic.of(281));
        assertThat(history.leaders().facts()).hasSize(History.LEADERS_MAX);
        assertThat(first(history.leaders())).isEqualTo(Map.of("id", Diagnostic.of("n333"), "time", Diagnostic.of(999)));
    }

    @Test
    void staysInOrderWhenTheClockIsSetBack() {
        for (var millis : new long[] {10, 20, 30, 5, 15}) history.sample(millis, metrics.samples());

        assertThat(history.samples(0).facts()).hasSize(1);
    }

    private static Map<String, Diagnostic> first(Diagnostic.Items items) {
        return ((Diagnostic.Section) items.facts().getFirst()).facts();
    }
}
