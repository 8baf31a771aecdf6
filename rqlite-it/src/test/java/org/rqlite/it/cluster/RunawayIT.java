// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// Each kind of runaway write goes to three nodes under load, which stay up and equal and lose nothing (S16).
class RunawayIT {
    private static final int DISK_MEGABYTES = 200;
    private static final Duration ANSWER_MAX = Duration.ofMinutes(5);
    private static final String NUMBERS = "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) ";
    private static final String ENDLESS = "INSERT INTO t " + NUMBERS + "SELECT count(*) FROM c";
    private static final List<String> FILL_THE_DISK = List.of(
            "INSERT INTO t " + NUMBERS + "SELECT zeroblob(1000) FROM c",
            "INSERT INTO t SELECT zeroblob(1000) FROM n a, n b, n c",
            "INSERT INTO t WITH RECURSIVE c(x, y) AS (VALUES(1, 0) UNION SELECT x + 1, zeroblob(1000) FROM c)"
                    + " SELECT count(*) FROM c",
            "INSERT INTO t " + NUMBERS + "SELECT zeroblob(1000) FROM c ORDER BY -x",
            "INSERT INTO multiplied VALUES(1)",
            "UPDATE n SET x = randomblob(1000000)");

    @Test
    void runawaysThatFillTheDiskOrNeverEnd() throws Exception {
        // the small disks of a test cluster have no reserve unless they are given the default one
        var spec = ClusterSpec.of(3).onSmallDisks(DISK_MEGABYTES).with("-disk-reserve", "67108864");
        try (var cluster = TestCluster.start(spec);
                var inserts = prepare(cluster)) {
            var follower = cluster.followers().getFirst();
            var turn = 0;
            for (var sql : FILL_THE_DISK) {
                assertThat(send(cluster.nodes().get(turn++ % 3), "", sql, ANSWER_MAX))
                        .as(sql)
                        .matches("413 stopped: the request needs more than the \\d+ MB of disk .*nothing was written");
                inserts.awaitMore(10);
            }
            for (var node : cluster.nodes()) {
                assertThat(node.data().toFile().getUsableSpace() >> 20).isGreaterThan(DISK_MEGABYTES - 40);
            }

            assertThat(send(follower, "?timeout=1s", ENDLESS, ANSWER_MAX))
                    .contains("stopped: the request was still running when its timeout passed; nothing was written");
            assertThat(send(follower, "?db_timeout=200ms", ENDLESS, ANSWER_MAX)).contains("execute timeout");
            for (var node : List.of(follower, cluster.leader())) {
                assertThat(send(node, "", ENDLESS, Duration.ofSeconds(1))).isEqualTo("no answer");
                awaitRunning(cluster.leader(), false);
                inserts.awaitMore(10);
            }
            cancelThrough(follower, cluster.leader());

            check(cluster, inserts);
        }
    }

    @Tag("full")
    @Test
    void aTransactionThatFillsTheDiskEndsAndGivesTheRoomBack() {
        var spec = ClusterSpec.of(3).onSmallDisks(DISK_MEGABYTES).with("-disk-reserve", "67108864");
        try (var cluster = TestCluster.start(spec);
                var inserts = prepare(cluster)) {
            var client = cluster.followers().getFirst().client();
            var small = "{\"sql\":\"INSERT INTO t VALUES(zeroblob(1000000))\"}";
            var large = "{\"sql\":\"" + FILL_THE_DISK.getFirst() + "\"}";

            for (var statements : List.of(small + "," + large, (small + ",").repeat(DISK_MEGABYTES) + small)) {
                assertThat(client.send("/db/tx", "{\"statements\":[" + statements + "]}")
                                .body())
                        .contains("MB of disk space", "\"sqlite_code\":13}],\"open\":false");
                inserts.awaitMore(10);
            }

            assertThat(cluster.leader().data().toFile().getUsableSpace() >> 20).isGreaterThan(DISK_MEGABYTES - 40);
            check(cluster, inserts);
        }
    }

    @Tag("full")
    @Test
    void aRunawayThatTakesTheMemoryAndOneThatMeetsSigterm() throws Exception {
        try (var cluster = TestCluster.start(3);
                var inserts = prepare(cluster)) {
            var leader = cluster.leader();
            var memory = "INSERT INTO t " + NUMBERS + "SELECT json_group_array(text) || json_group_object(x, text)"
                    + " FROM (SELECT x, hex(zeroblob(50000)) AS text FROM c)";

            assertThat(send(cluster.followers().getFirst(), "", memory, ANSWER_MAX))
                    .matches("413 stopped: .*memory.*; nothing was written");

            var answer = CompletableFuture.supplyAsync(() -> send(leader, "?timeout=20s", ENDLESS, ANSWER_MAX));
            awaitRunning(leader, true);
            assertThat(leader.terminate()).as(leader.log()).isZero();
            answer.get();
            cluster.restart(leader);
            cluster.awaitReady();
            inserts.awaitMore(10);

            check(cluster, inserts);
        }
    }

    private static Inserts prepare(TestCluster cluster) {
        var leader = cluster.leader();
        leader.execute("CREATE TABLE t(x); CREATE TABLE multiplied(x)");
        leader.execute("CREATE TABLE n AS " + NUMBERS + "SELECT x FROM c LIMIT 1000");
        leader.execute("CREATE TRIGGER more AFTER INSERT ON multiplied"
                + " BEGIN INSERT INTO t SELECT zeroblob(1000) FROM n a, n b, n c; END");
        var inserts = Inserts.start(cluster, 4, 100);
        inserts.slowDownTo(100);
        return inserts;
    }

    private static void cancelThrough(TestNode follower, TestNode leader) throws Exception {
        var answer = CompletableFuture.supplyAsync(() -> send(leader, "", ENDLESS, ANSWER_MAX));
        awaitRunning(leader, true);
        var id = Json.parse(leader.client().body("/db/running")).at("requests").list().stream()
                .filter(request -> request.at("sql").text().contains("RECURSIVE"))
                .map(request -> request.at("id").text())
                .findFirst()
                .orElseThrow();

        assertThat(follower.client().told("DELETE /db/running/" + id, "")).startsWith("202");

        assertThat(answer.get()).contains("stopped: cancelled by an operator; nothing was written");
    }

    private static void awaitRunning(TestNode leader, boolean running) {
        Eventually.await(() -> leader.client().body("/db/running").contains("RECURSIVE") == running);
    }

    private static void check(TestCluster cluster, Inserts inserts) {
        inserts.stopAndCheck();
        assertThat(cluster.nodes()).allMatch(TestNode::alive);
        assertThat(cluster.leader().client().query("SELECT count(*) FROM t UNION ALL SELECT sum(x) FROM n"))
                .isEqualTo(List.of(List.of("0"), List.of("500500")));
        var _ = cluster.checkSameEverywhere();
    }

    private static String send(TestNode node, String parameters, String sql, Duration patience) {
        var client = node.client();
        var post = client.post("/db/execute" + parameters, "[" + SqlClient.statement(sql) + "]");
        return client.ask(HttpRequest.newBuilder(post, (_, _) -> true)
                        .timeout(patience)
                        .build())
                .map(answer -> answer.statusCode() + " " + answer.body().strip())
                .orElse("no answer");
    }
}
