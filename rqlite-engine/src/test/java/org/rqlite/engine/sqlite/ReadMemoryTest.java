// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rqlite.engine.sqlite.TestEngine.failed;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.engine.sql.ScriptCache;

/// Reads that would take all memory, outside the heap or in it.
@Timeout(60)
@Isolated // it measures the process
class ReadMemoryTest {
    private static final long MB = 1 << 20;
    private static final String NUMBERS = "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r) ";

    @TempDir
    Path folder;

    private Writer writer;

    @BeforeEach
    void open() {
        writer = Writer.open(TestEngine.config(folder), TestEngine.PLAIN);
    }

    @AfterEach
    void close() {
        writer.close();
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @ValueSource(
            strings = {
                "json_group_array(printf('%100d', i))",
                "median(i)",
                "json_group_array(hex(zeroblob(10000000 + i)))" // too few steps for the progress handler
            })
    void aRunawayIsStoppedAndItsMemoryGoesBack(String aggregate) {
        var peak = new AtomicLong(Long.MIN_VALUE);
        var guard = new MemoryGuard(
                () -> {
                    var now = MemoryGauge.nativeBytes();
                    peak.accumulateAndGet(now, Math::max);
                    return now;
                },
                () -> 64 * MB);
        try (var pool = ReaderPool.start(TestEngine.config(folder), new ScriptCache(), writer::readSettings, guard)) {
            var before = MemoryGauge.nativeBytes();
            var sink = new RecordingSink();

            pool.read(request(NUMBERS + "SELECT " + aggregate + " FROM r"), sink, new Cancellation());

            assertThat(sink.results).containsExactly(failed(9, MemoryGauge.exceeded()));
            assertThat(peak.get() - before).isLessThan(512 * MB);
            // the C library keeps up to 64 MB for the next allocation
            assertThat(MemoryGauge.nativeBytes() - before).isLessThan(Math.max(64 * MB, (peak.get() - before) * 3 / 4));
        }
    }

    @Test
    void aRowOfManyHugeValuesFailsBeforeItIsComputed() {
        try (var reader = Reader.open(
                TestEngine.config(folder),
                new ScriptCache(),
                writer::readSettings,
                new LargeValues(new EngineConfig.Memory(600 * MB, false)))) {
            var sink = new RecordingSink();

            reader.read(request("SELECT " + "zeroblob(30000000), ".repeat(39) + "1"), ReadLimit.NONE, sink);
            reader.read(request("SELECT length(zeroblob(30000000))"), ReadLimit.NONE, sink);

            assertThat(sink.results.getFirst())
                    .isEqualTo(failed(18, ValueLimit.exceeded(MemoryGauge.growthMax() / 2 / 39)));
            assertThat(sink.results.getLast()).isInstanceOf(Selected.class);
        }
    }

    @Test
    void aValueThatTheHeapCannotHoldFailsItsStatement() {
        try (var reader = Reader.open(
                TestEngine.config(folder),
                new ScriptCache(),
                writer::readSettings,
                new LargeValues(new EngineConfig.Memory(6 * MB, false)))) {
            var sink = new RecordingSink();

            reader.read(request("SELECT zeroblob(3000000)"), ReadLimit.NONE, sink);
            reader.read(request("SELECT zeroblob(2000000), zeroblob(2000000)"), ReadLimit.NONE, sink);

            assertThat(sink.results.getFirst())
                    .isEqualTo(failed(
                            18,
                            "string or blob too big: this node reads values of up to 2 MB, a third of its heap;"
                                    + " give it a larger heap with -Xmx"));
            assertThat(sink.results.getLast()).isInstanceOf(Selected.class);
        }
    }

    @Test
    void largeValuesOfAllReadsShareAQuarterOfTheHeap() {
        var values = new LargeValues(new EngineConfig.Memory(40 * MB, false));
        try (var reader = Reader.open(TestEngine.config(folder), new ScriptCache(), writer::readSettings, values)) {
            values.hold(5 * MB, 0); // another read's
            var row = "zeroblob(2000000), zeroblob(2000000)";

            assertThatThrownBy(() ->
                            reader.read(request("SELECT " + row + ", " + row), ReadLimit.NONE, new RecordingSink()))
                    .isInstanceOf(OverloadedException.class)
                    .hasMessage("too many large values are being read at once, limit_mb=10; try again later, or give"
                            + " the node a larger heap with -Xmx");

            var sink = new RecordingSink();
            reader.read(request(NUMBERS + "SELECT " + row + " FROM r LIMIT 3"), ReadLimit.NONE, sink);
            assertThat(((Selected) sink.results.getFirst()).rows()).hasSize(3);
        }
    }

    private static Request request(String sql) {
        return TestEngine.read(false, List.of(Statement.of(sql)), Duration.ZERO);
    }
}
