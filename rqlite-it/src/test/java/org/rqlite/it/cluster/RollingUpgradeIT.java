// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rqlite.it.Distribution;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Tier;

/// Three nodes of an earlier build get this one, one after the other, while clients write and read through all of them.
class RollingUpgradeIT {
    private static final int CLIENTS = 8;
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final String EXACT = "{\"statements\":[{\"sql\":\"CREATE TABLE IF NOT EXISTS exact(a)\"}]}";

    @TempDir
    Path scratch;

    static List<String> builds() {
        return Tier.cases("9b00674", "c8c3c4a");
    }

    @ParameterizedTest
    @MethodSource("builds")
    void nodesOfAnEarlierBuildAreReplacedOneByOneUnderLoad(String commit) throws IOException {
        var earlier = Distribution.earlier(commit, scratch.resolve("earlier")).launcher();
        var seed = Long.getLong("rqlite.seed", System.nanoTime());
        try (var cluster = TestCluster.create(ClusterSpec.of(3).withFrequentSnapshots())) {
            cluster.nodes().forEach(node -> node.launcher(earlier));
            cluster.nodes().forEach(TestNode::launch);
            cluster.awaitReady();
            assertThat(cluster.node(1).log()).contains("commit " + commit);
            try (var workload = Workload.start(cluster, CLIENTS, seed, "-Drqlite.seed=" + seed)) {
                for (var node : cluster.nodes()) {
                    node.terminate();
                    node.launcher(TestNode.launcher());
                    cluster.restart(node);
                    workload.checkEpoch(node + " upgraded");
                    var client = node.client();
                    // through an earlier leader too, which refuses what it does not know of a forwarded request
                    assertThat(client.told("GET /db/query?timeout=20s&q=SELECT+1", ""))
                            .startsWith("200")
                            .doesNotContain("error");
                    if (node.number() == 1) { // R3
                        assertThat(client.told("POST /db/statements", EXACT))
                                .startsWith("503")
                                .contains("until all nodes");
                        checkUuidIsIgnored(client);
                    }
                    if (node.number() == 1 && commit.equals("c8c3c4a")) {
                        // the others do not know the entry, so it must not be proposed
                        assertThat(client.ask(client.post("/debug/verify", "")))
                                .hasValueSatisfying(answer ->
                                        assertThat(answer.statusCode()).isEqualTo(503));
                    }
                }
                workload.end();
            }
            Eventually.passes(
                    WAIT,
                    () -> assertThat(cluster.node(1).client().told("POST /db/statements", EXACT))
                            .startsWith("200"));
            var _ = cluster.checkSameEverywhere();
            cluster.checkVerified();
        }
    }

    private static void checkUuidIsIgnored(SqlClient client) {
        var write = client.request("/db/execute")
                .header("Idempotency-Key", "8e03978e-40d5-43e8-bc93-6894a57f9324")
                .POST(HttpRequest.BodyPublishers.ofString("[\"CREATE TABLE keyed(a)\"]"));
        assertThat(client.ask(write.build()).orElseThrow().statusCode()).isEqualTo(200);
    }

    @Tag("full")
    @Test
    void s5NodesOfLevel4AreReplacedOneByOneUnderTransactions() throws IOException {
        var earlier =
                Distribution.earlier("141bf38", scratch.resolve("earlier")).launcher();
        var seed = Long.getLong("rqlite.seed", System.nanoTime());
        try (var cluster = TestCluster.create(ClusterSpec.of(3).withFrequentSnapshots())) {
            cluster.nodes().forEach(node -> node.launcher(earlier));
            cluster.nodes().forEach(TestNode::launch);
            cluster.awaitReady();
            var first = cluster.node(1);
            assertThat(first.log()).contains("commit 141bf38");
            first.execute("CREATE TABLE typed(a INT) STRICT");
            try (var workload = Workload.start(cluster, CLIENTS / 2, CLIENTS / 2, seed, "-Drqlite.seed=" + seed)) {
                awaitCommits(workload);
                for (var node : cluster.nodes()) {
                    Eventually.passes(
                            WAIT, () -> assertThat(rowsLeftByAFailure(first)).isOne());
                    node.terminate();
                    node.launcher(TestNode.launcher());
                    cluster.restart(node);
                    for (var leader : List.of(cluster.node(3), node)) { // each build leads the other
                        handOver(cluster, leader);
                        awaitCommits(workload);
                    }
                    workload.checkEpoch(node + " upgraded");
                }
                Eventually.passes(
                        WAIT, () -> assertThat(rowsLeftByAFailure(first)).isZero());
                awaitCommits(workload);
                workload.checkEpoch("level raised");
                workload.end();
                System.out.printf("RollingUpgradeIT: seed=%d transactions=%s%n", seed, workload.transactions());
            }
            var _ = cluster.checkSameEverywhere();
            cluster.checkVerified();
        }
    }

    private static void handOver(TestCluster cluster, TestNode successor) {
        Eventually.passes(WAIT, () -> {
            if (!cluster.leader().equals(successor)) {
                var _ = successor.client().send("/leader?wait", "{\"id\":\"" + successor.id() + "\"}");
            }
            assertThat(cluster.leader()).isEqualTo(successor);
        });
    }

    private static void awaitCommits(Workload workload) {
        long before = workload.transactions().getOrDefault("transfers", 0L);
        Eventually.passes(
                WAIT,
                () -> assertThat(workload.transactions().getOrDefault("transfers", 0L))
                        .isGreaterThan(before + 10));
    }

    /// Below level 5 the first row stays, and must do so on nodes of both builds.
    private static long rowsLeftByAFailure(TestNode node) {
        var count = "\"SELECT count(*) FROM typed\"";
        var body = "[" + count + ",\"INSERT INTO typed VALUES(1), ('x')\"," + count + "]";
        var counts = Json.parse(node.client().send("/db/request", body).body()).at("results").list().stream()
                .flatMap(result -> result.at("values").list().stream())
                .map(row -> row.list().getFirst().number())
                .toList();
        assertThat(counts).hasSize(2);
        return counts.getLast() - counts.getFirst();
    }
}
