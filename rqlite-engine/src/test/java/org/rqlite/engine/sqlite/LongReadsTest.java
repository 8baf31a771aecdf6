// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rqlite.engine.sqlite.TestEngine.failed;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Column;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.api.Value;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.testkit.Eventually;

/// A pool of one reader, and so of four places, beside reads that take long.
@Timeout(60)
class LongReadsTest {
    private static final int PLACES = 4;
    private static final int QUEUE = 32;
    private static final String NUMBERS = "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r) ";
    private static final String ENDLESS = NUMBERS + "SELECT count(*) AS n FROM r";
    private static final String LARGE = NUMBERS + "SELECT i AS n FROM r LIMIT 50000";

    @TempDir
    Path folder;

    private final Semaphore slowClients = new Semaphore(0);
    private Writer writer;
    private ReaderPool pool;

    @BeforeEach
    void open() {
        writer = Writer.open(TestEngine.config(folder), TestEngine.PLAIN);
        var config = new EngineConfig(
                folder.resolve("db.sqlite"),
                1,
                QUEUE,
                128 << 20,
                true,
                Duration.ofMinutes(1),
                Duration.ofMillis(40),
                DamageCheck.NONE,
                EngineConfig.Memory.wholeHeap(),
                Extensions.NONE);
        pool = ReaderPool.start(config, new ScriptCache(), writer::readSettings);
    }

    @AfterEach
    void close() {
        slowClients.release(1000);
        pool.close();
        writer.close();
    }

    @Test
    void aShortReadIsAnsweredBesideMoreEndlessOnesThanThereAreConnections() {
        var cancellation = new Cancellation();
        var endless = IntStream.range(0, 10)
                .mapToObj(_ -> start(cancellation, ENDLESS))
                .toList();

        assertThat(start("SELECT 42 AS n").join()).containsExactly(number(42));

        assertThat(endless).noneMatch(CompletableFuture::isDone);
        assertThat(pool.size()).isLessThanOrEqualTo(pool.sizeMax());
        cancellation.cancel("enough");
        assertThat(endless).allSatisfy(read -> assertThat(read.join()).containsExactly(failed(9, "enough")));
    }

    @Test
    void aShortReadHasTheSameAnswerWhileSlowClientsHoldAllPlaces() {
        String[] texts = {"SELECT 1, 1.5, 'text', x'00ff', NULL, ''", "SELECT missing", "-- nothing", "SELECT 1 WHERE 0"
        };
        var usual = start(texts).join();
        takeAllPlaces();

        assertThat(start(texts).join()).hasSize(4).isEqualTo(usual);
    }

    @Test
    void aSlowClientOfATrialHoldsNoReader() {
        takeAllPlaces();
        var slow = IntStream.range(0, 10).mapToObj(_ -> startForSlowClient()).toList();

        assertThat(start("SELECT 42 AS n").join()).containsExactly(number(42));

        slowClients.release(1000);
        assertThat(slow).allMatch(CompletableFuture::join);
    }

    @Test
    void everyLongReadIsAnsweredOnceAndInFull() {
        takeAllPlaces();
        var counting = NUMBERS + "SELECT count(*) AS n FROM (SELECT i FROM r LIMIT 500000)";
        var reads = IntStream.range(0, 8)
                .mapToObj(i -> start("SELECT " + i + " AS n", counting))
                .toList();
        Eventually.await(() -> pool.deferred() > 0);

        slowClients.release(1000);

        for (var i = 0; i < reads.size(); i++) {
            assertThat(reads.get(i).join()).containsExactly(number(i), number(500_000));
        }
    }

    @Test
    void aLargeResultWaitsForAPlace() {
        var usual = start(LARGE).join();
        takeAllPlaces();
        var large = start(LARGE);
        Eventually.await(() -> pool.deferred() == 1);

        slowClients.release();

        assertThat(large.join()).isEqualTo(usual);
    }

    @Test
    void aReadThatWaitsForAPlaceIsAnsweredWhenItIsCancelled() {
        takeAllPlaces();
        var cancellation = new Cancellation();
        var large = start(cancellation, "SELECT 1", "", LARGE);
        Eventually.await(() -> pool.deferred() == 1);

        cancellation.cancel("enough");

        assertThat(large.join()).containsExactly(failed(9, "enough"), failed(9, "enough"));
    }

    @Test
    void longReadsThatFillTheirQueueLeaveRoomForShortOnes() {
        takeAllPlaces();
        var large = "SELECT zeroblob(2000000)";
        var waiting = new ArrayList<CompletableFuture<?>>();
        for (var i = 0; i < QUEUE; i++) waiting.add(start(large));
        Eventually.await(() -> pool.deferred() == QUEUE);

        assertThatThrownBy(start(large)::join).hasCause(new OverloadedException("read queue is full, size=32"));
        assertThat(start("SELECT 42 AS n").join()).containsExactly(number(42));

        pool.close();
        for (var read : waiting) assertThatThrownBy(read::join).hasCauseInstanceOf(ReadersClosedException.class);
    }

    @Test
    void queriesDoNotHoldUpABackup() {
        takeAllPlaces();
        var _ = start(LARGE);
        Eventually.await(() -> pool.deferred() == 1);

        pool.run((reader, limit) -> reader.vacuumInto(folder.resolve("copy"), limit));

        assertThat(folder.resolve("copy")).exists();
    }

    @Test
    @Tag("full")
    void extraConnectionsCloseWhileShortReadsGoOn() {
        takeAllPlaces();
        assertThat(pool.size()).isGreaterThanOrEqualTo(PLACES);

        slowClients.release(1000);

        Eventually.await(() -> start("SELECT 1").join().size() == 1 && pool.size() == 1);
    }

    private void takeAllPlaces() {
        for (var i = 0; i < PLACES; i++) {
            var _ = startForSlowClient();
        }
        Eventually.await(() -> slowClients.getQueueLength() == PLACES);
    }

    private CompletableFuture<Boolean> startForSlowClient() {
        return pool.start(request("SELECT 1"), new SlowClient(slowClients), new Cancellation());
    }

    private CompletableFuture<List<StatementResult>> start(String... texts) {
        return start(new Cancellation(), texts);
    }

    private CompletableFuture<List<StatementResult>> start(Cancellation cancellation, String... texts) {
        var sink = new RecordingSink();
        return pool.start(request(texts), sink, cancellation).thenApply(_ -> sink.results);
    }

    private static Request request(String... texts) {
        return TestEngine.read(true, Arrays.stream(texts).map(Statement::of).toList(), Duration.ZERO);
    }

    private static Selected number(long value) {
        return new Selected(List.of(new Column("n", "")), List.of(List.of(new Value.Int(value))), 0);
    }

    /// Takes a row only with a permit, or when the pool closes.
    private record SlowClient(Semaphore permits) implements ResultSink {
        @Override
        public void row(Row row) {
            try {
                permits.acquire();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {}

        @Override
        public void failed(int code, String message) {}

        @Override
        public void columns(List<Column> columns) {}

        @Override
        public void rowsEnd(long elapsedNanos) {}
    }
}
