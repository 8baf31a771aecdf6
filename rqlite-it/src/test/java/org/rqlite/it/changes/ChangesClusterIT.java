// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Answer;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.Json;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.testkit.Eventually;

/// Feeds and the webhook while nodes fail.
@Tag("full")
@Timeout(400)
class ChangesClusterIT {
    private static final String SCHEMA = "CREATE TABLE t(id INTEGER PRIMARY KEY, k UNIQUE, v)";
    private static final String ROWS = "SELECT id, k, v FROM t ORDER BY id";
    private static final String LAST = "INSERT INTO t(id, k, v) VALUES(999, 'the end', 0)";

    @TempDir
    Path folder;

    /// The table `t` as a consumer has it. A change that does not fit shows one that is missing or repeated.
    private record Model(TreeMap<Long, List<String>> rows) {
        static Model of(Stream<List<String>> rows) {
            return new Model(
                    new TreeMap<>(rows.collect(Collectors.toMap(row -> Long.parseLong(row.getFirst()), row -> row))));
        }

        void apply(Json entry) {
            for (var event : entry.at("events").list()) {
                assertThat(event.at("error").isPresent()).as("%s", event).isFalse();
                if (event.at("before").isPresent())
                    assertThat(rows.remove(event.at("old_row_id").number()))
                            .as("%s", entry)
                            .isEqualTo(row(event.at("before")));
                if (event.at("after").isPresent())
                    assertThat(rows.put(event.at("new_row_id").number(), row(event.at("after"))))
                            .as("%s", entry)
                            .isNull();
            }
        }

        private static List<String> row(Json values) {
            return Stream.of("id", "k", "v").map(name -> values.at(name).text()).toList();
        }

        /// Follows up to the last row, and takes another node after every few entries.
        Model follow(String start, List<TestNode> nodes) {
            var position = start;
            for (var turn = 0;
                    !rows.containsKey(999L) && !Thread.currentThread().isInterrupted();
                    turn++) {
                try (var feed = new EventSource(nodes.get(turn % nodes.size()), "table=t&timeout=1s", position)) {
                    for (var i = 0; i < 25 && !rows.containsKey(999L); i++) {
                        var event = feed.next();
                        assertThat(event.id()).as("%s", event).isNotEmpty();
                        apply(Json.parse(event.data()));
                        position = event.id();
                    }
                } catch (IOException _) { // the node is down, or cannot serve yet
                    Eventually.pause(Duration.ofMillis(20));
                }
            }
            return this;
        }

        void assertEquals(TestNode node) {
            assertThat(rows.values()).containsExactlyElementsOf(node.query(ROWS, ReadLevel.LINEARIZABLE));
        }
    }

    @Test
    void consumersEqualTheDatabaseWhileLeadersAreKilled() throws Exception {
        long seed = Long.getLong("rqlite.seed", System.nanoTime());
        System.out.println("seed " + seed);
        var random = new Random(seed);
        var threads = Executors.newCachedThreadPool();
        try (var receiver = new Receiver();
                var cluster = TestCluster.start(ClusterSpec.of(3)
                        .withFrequentSnapshots()
                        .with("-changes-keep=1h", "-cdc-config", receiver.settings(folder, "http://", "")))) {
            receiver.status = () -> random.nextInt(4) == 0 ? 500 : 200;
            cluster.leader().execute(SCHEMA);
            var written = new AtomicLong();
            var writes = new AtomicBoolean(true);
            var writers = cluster.nodes().stream()
                    .map(node -> threads.submit(() -> {
                        while (writes.get()) write(node, random, written);
                    }))
                    .toList();
            var consumers = new ArrayList<Future<Model>>();
            for (var round = 0; round < 3; round++) {
                var enough = written.get() + 200;
                Eventually.await(Duration.ofSeconds(90), "writes go on", () -> written.get() > enough);
                consumers.add(threads.submit(fromQuery(cluster)));
                consumers.add(threads.submit(fromBackup(cluster)));
                var leader = cluster.leader();
                cluster.crash(leader);
                cluster.awaitLeaderOtherThan(leader);
                cluster.restart(leader);
            }
            writes.set(false);
            for (var writer : writers) writer.get();
            cluster.leader().execute(LAST);

            for (var consumer : consumers) consumer.get().assertEquals(cluster.leader());
            fromWebhook(receiver).assertEquals(cluster.leader());
            cluster.checkVerified();
        } finally {
            threads.shutdownNow();
        }
    }

    private static void write(TestNode node, Random random, AtomicLong written) {
        var texts = Stream.generate(() -> statement(random)).limit(3).toList();
        if (random.nextInt(8) > 0) {
            var answer = node.client().write("[\"" + String.join("\", \"", texts) + "\"]", random.nextBoolean());
            if (answer instanceof Answer.Done) written.incrementAndGet();
            else Eventually.pause(Duration.ofMillis(20));
            return;
        }
        try (var connection = DriverManager.getConnection("jdbc:rqlite://" + node.api());
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (var text : texts) statement.execute(text);
            if (random.nextInt(4) > 0) connection.commit();
        } catch (SQLException _) { // a constraint, a conflict or a dead node: the consumers must be right all the same
        }
    }

    private static String statement(Random random) {
        var row = " INTO t(id, k, v) VALUES(%d, %d, random() %% 1000)"
                .formatted(random.nextInt(1, 16), random.nextInt(16));
        return switch (random.nextInt(9)) {
            case 0 -> "INSERT" + row;
            case 1 -> "UPDATE OR REPLACE t SET k = k / 2 WHERE id % 5 = " + random.nextInt(5);
            case 2 -> "DELETE FROM t WHERE k = " + random.nextInt(16);
            case 3 -> "ALTER TABLE t " + (random.nextBoolean() ? "ADD" : "DROP") + " extra";
            case 4, 5 -> "UPDATE t SET v = v + 1";
            case 6 -> "PRAGMA user_version = 1"; // makes each statement of its request commit alone
            default -> "REPLACE" + row;
        };
    }

    private static Callable<Model> fromQuery(TestCluster cluster) {
        var answer = Json.parse(cluster.followers()
                .getFirst()
                .client()
                .body("/db/query?position&level=none&q=" + ROWS.replace(' ', '+')));
        var rows = answer.at("results").list().getFirst().at("values").list().stream()
                .map(row -> row.list().stream().map(Json::text).toList());
        return () -> Model.of(rows).follow(answer.at("position").text(), cluster.nodes());
    }

    private static Callable<Model> fromBackup(TestCluster cluster) {
        var client = cluster.followers().getFirst().client();
        var answer = client.ask(client.get("/db/backup?fmt=sql")).orElseThrow();
        var rows = Pattern.compile("VALUES\\((.*)\\);")
                .matcher(answer.body())
                .results()
                .map(row -> List.of(row.group(1).split(",", -1)).subList(0, 3));
        return () -> Model.of(rows)
                .follow(answer.headers().firstValue("X-Rqlite-Position").orElseThrow(), cluster.nodes());
    }

    private static Model fromWebhook(Receiver receiver) {
        receiver.await("the end");
        var model = Model.of(Stream.empty());
        receiver.entries().forEach(model::apply);
        return model;
    }

    @Test
    void aNodeThatCameBySnapshotOrLostItsFilesHasTheWholeHistoryC3() throws IOException {
        var nodes = TestNode.three(folder);
        try (var receiver = new Receiver()) {
            receiver.status = () -> 500;
            var hook = "-cdc-config=" + receiver.settings(folder, "http://", "");
            var first = nodes.get(0)
                    .launchWith(hook, "-changes-keep=1h", "-raft-snap=64", "-raft-snap-int=50ms")
                    .awaitReady();
            first.execute(SCHEMA);
            var start = Json.parse(first.client().body("/db/query?position"))
                    .at("position")
                    .text();
            for (var i = 0; first.status().firstInLog() < 20; i++)
                first.execute("REPLACE INTO t VALUES(?, ?, substr(?, 1, 9000))", 1 + i % 20, i, "x".repeat(300_000));
            first.execute(LAST);

            var second = nodes.get(1)
                    .launchWith(hook, "-changes-keep=1h", "-join", first.raft())
                    .awaitReady();
            first.terminate();
            TestNode.delete(first.data().resolve("changes"));
            first.start();
            Model.of(Stream.empty()).follow(start, List.of(first)).assertEquals(first);
            assertThat(second.client().told("DELETE /remove", "{\"id\": \"1\"}"))
                    .startsWith("200");
            first.crash();
            receiver.status = () -> 200;

            fromWebhook(receiver).assertEquals(second);
            assertThat(receiver.bodies).allMatch(body -> body.startsWith("{\"node_id\":\"2\""));
        } finally {
            nodes.forEach(TestNode::close);
        }
    }

    @Test
    void aFollowersWishCountsAndANodeWithoutALeaderEndsItsFeeds() throws IOException {
        var nodes = TestNode.three(folder);
        try (var first = nodes.get(0).start();
                var replica = nodes.get(1)
                        .launchWith("-changes-keep=1h", "-raft-non-voter", "-join", first.raft())
                        .awaitReady();
                var feed = new EventSource(replica, "", "")) {
            first.execute(SCHEMA);
            assertThat(feed.news().events()).contains(SCHEMA);

            first.crash();

            assertThatThrownBy(feed::news).isInstanceOf(EOFException.class).hasMessage("leader not found");
            assertThat(replica.client().status("/db/changes")).isEqualTo(503);
        }
    }

    @Test
    void theExampleKeepsItsCacheThroughAKilledLeaderAndAChangeOfTheSchema() throws IOException {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with("-changes-keep=1h"))) {
            var leader = cluster.leader();
            leader.execute("CREATE TABLE prices(cents); INSERT INTO prices VALUES(250)");
            var output = folder.resolve("output").toFile();
            var example = new ProcessBuilder(
                            "python3",
                            "../examples/cache/cache.py",
                            "prices",
                            leader.api(),
                            cluster.followers().getFirst().api())
                    .redirectOutput(output)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                Eventually.passes(() -> assertThat(output).hasContent("{\"1\": {\"cents\": 250}}"));
                cluster.crash(leader);
                var next = cluster.awaitLeaderOtherThan(leader);
                next.execute("UPDATE prices SET rowid = 2, cents = 300");
                Eventually.passes(() -> assertThat(output).content().endsWith("{\"2\": {\"cents\": 300}}\n"));
                next.execute("ALTER TABLE prices RENAME cents TO amount");
                Eventually.passes(() -> assertThat(output).content().endsWith("{\"2\": {\"amount\": 300}}\n"));
            } finally {
                example.destroyForcibly();
            }
        }
    }
}
