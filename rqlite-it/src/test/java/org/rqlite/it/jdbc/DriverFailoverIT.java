// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Tier;

/// What an application sees of a cluster of three whose nodes fail.
@Timeout(600)
class DriverFailoverIT {
    private static final String INCREMENT = "UPDATE counter SET value = value + 1 RETURNING value";
    // far more than the buffers between the node and the client hold
    private static final int ROWS = 60_000;
    private static final String MANY_ROWS = "WITH RECURSIVE c(x) AS (VALUES (1) UNION ALL SELECT x + 1 FROM c LIMIT "
            + ROWS + ") SELECT x, value, hex(zeroblob(500)) FROM c, counter";
    private static final Duration PROGRESS_MAX = Duration.ofMinutes(2);

    private static TestCluster cluster;

    @BeforeAll
    static void startCluster() {
        cluster = TestCluster.start(3);
        cluster.leader().execute("CREATE TABLE counter (value INTEGER)");
        cluster.leader().execute("INSERT INTO counter VALUES (0)");
    }

    @BeforeEach
    void mend() {
        cluster.mend();
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    /// The example runs beside the clients of the proxies, so that both meet the same failovers.
    @Test
    void eachIncrementCountsOnceWhileAnswersAreLostAndLeadersAreKilled(@TempDir Path folder) throws Exception {
        var source = Path.of("../examples/jdbc/src/main/java/com/example/counter/Counter.java");
        var libraries = List.<Class<?>>of(HikariDataSource.class, Class.forName("org.slf4j.Logger"));
        var seen = new ConcurrentLinkedQueue<Long>();
        var stopped = new AtomicBoolean();
        try (var example = new Java17Program(
                        source, folder, libraries, "com.example.counter.Counter", url(cluster.leader()));
                var one = new LossyProxy(cluster.node(1), 5);
                var two = new LossyProxy(cluster.node(2), 5);
                var three = new LossyProxy(cluster.node(3), 5);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var url = "jdbc:rqlite://%s,%s,%s?followLeader=false&failoverTimeout=2m"
                    .formatted(one.address(), two.address(), three.address());
            var before = value(url);
            var clients = Stream.generate(() -> threads.submit(() -> count(url, seen, stopped)))
                    .limit(4)
                    .toList();
            try {
                for (int kills = Tier.choose(1, 6); kills > 0; kills--) {
                    cluster.mend();
                    awaitProgress(seen, example, clients);
                    cluster.crash(cluster.leader());
                    awaitProgress(seen, example, clients);
                }
            } finally {
                stopped.set(true);
            }
            for (var client : clients) client.get();

            assertThat(one.dropped() + two.dropped() + three.dropped()).isGreaterThan(10);
            assertThat(value(url)).isEqualTo(before + seen.size());
            assertThat(seen.stream().sorted().toList())
                    .isEqualTo(LongStream.rangeClosed(before + 1, before + seen.size())
                            .boxed()
                            .toList());
            assertThat(example.finish())
                    .contains("on Java 17")
                    .containsPattern("(?m)^(\\d{3,}) increments, and the counter is at \\1$");
        }
    }

    private static boolean count(String url, Collection<Long> seen, AtomicBoolean stopped) throws SQLException {
        try (var connection = DriverManager.getConnection(url)) {
            while (!stopped.get()) seen.add(first(connection, INCREMENT));
            return true;
        }
    }

    private static void awaitProgress(Collection<Long> seen, Java17Program example, List<Future<Boolean>> clients) {
        var wanted = seen.size() + 50;
        var lines = example.output().lines().filter(line -> line.endsWith("00")).count();
        Eventually.await(
                PROGRESS_MAX,
                example::output,
                () -> !example.isAlive()
                        || clients.stream().anyMatch(Future::isDone)
                        || (seen.size() > wanted
                                && example.output()
                                                .lines()
                                                .filter(line -> line.endsWith("00"))
                                                .count()
                                        > lines));
    }

    @Test
    void withoutKeysALostAnswerCountsTwice() throws Exception {
        try (var proxy = new LossyProxy(cluster.leader(), 2);
                var connection = DriverManager.getConnection(
                        "jdbc:rqlite://" + proxy.address() + "?followLeader=false&connectTimeout=1m")) {
            var before = first(connection, INCREMENT);
            assertThat(first(connection, INCREMENT)).isEqualTo(before + 1);

            proxy.hideKeys();

            first(connection, INCREMENT);
            assertThat(first(connection, INCREMENT)).isGreaterThan(before + 3);
        }
    }

    @Test
    @Tag("full")
    void findsTheLeaderThroughAFollowerThatThenDies() throws Exception {
        var follower = cluster.followers().getFirst();
        try (var connection = DriverManager.getConnection("jdbc:rqlite://" + follower.api())) {
            var before = first(connection, INCREMENT);
            Eventually.await(() -> Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().equals("rqlite-jdbc-find-leader")));

            cluster.crash(follower);

            assertThat(first(connection, INCREMENT)).isEqualTo(before + 1);
        }
    }

    @Test
    @Tag("full")
    void leavesALeaderThatHangs() throws Exception {
        var leader = cluster.leader();
        try (var connection = DriverManager.getConnection(url(leader))) {
            var before = first(connection, INCREMENT);

            cluster.pause(leader);
            assertThat(first(connection, INCREMENT)).isEqualTo(before + 1);
            cluster.mend();

            cluster.checkSameEverywhere();
            assertThat(first(connection, "SELECT value FROM counter")).isEqualTo(before + 1);
        }
    }

    @Test
    @Tag("full")
    void aFollowerStopsAWriteThatItHasPassedOn() throws Exception {
        var url = "jdbc:rqlite://" + cluster.followers().getFirst().api() + "?followLeader=false";
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var before = first(connection, INCREMENT);
            var running = CompletableFuture.supplyAsync(() -> catchThrowableOfType(
                    SQLException.class,
                    () -> statement.execute("UPDATE counter SET value = (" + DriverNodeIT.ENDLESS + ")")));
            Eventually.await(() -> DriverNodeIT.runsEndless(cluster.leader()));

            statement.cancel();

            assertThat(running.get().getSQLState())
                    .as(running.get().getMessage())
                    .isEqualTo("57014");
            assertThat(first(connection, INCREMENT)).isEqualTo(before + 1);
        }
    }

    @Test
    @Tag("full")
    void aStreamedResultGoesOnAtAnotherNodeUnlessItHasChanged() throws Exception {
        var leader = cluster.leader();
        try (var connection = DriverManager.getConnection(url(leader));
                var changing = connection.createStatement();
                var constant = connection.createStatement()) {
            changing.setFetchSize(100);
            constant.setFetchSize(100);
            var changed = changing.executeQuery(MANY_ROWS);
            var same = constant.executeQuery(MANY_ROWS.replace("x, value,", "x,"));
            first(connection, INCREMENT);

            cluster.crash(leader);

            for (var x = 1; x <= ROWS; x++)
                assertThat(same.next() ? same.getInt(1) : 0).isEqualTo(x);
            assertThat(same.next()).isFalse();
            assertThatThrownBy(() -> {
                        while (changed.next()) changed.getInt(1);
                    })
                    .isInstanceOf(SQLTransientConnectionException.class)
                    .hasMessageContaining("now begins with other rows");
        }
    }

    private static String url(TestNode first) {
        return Stream.concat(Stream.of(first), cluster.nodes().stream())
                .map(TestNode::api)
                .collect(Collectors.joining(",", "jdbc:rqlite://", "?failoverTimeout=2m"));
    }

    private static long value(String url) throws SQLException {
        try (var connection = DriverManager.getConnection(url)) {
            return first(connection, "SELECT value FROM counter");
        }
    }

    static long first(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getLong(1);
        }
    }
}
