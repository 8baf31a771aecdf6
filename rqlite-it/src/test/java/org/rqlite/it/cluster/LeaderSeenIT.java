// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// Scripts wait until `/status` names a leader and go on at once, as the test suite of rqlite does.
@Tag("full")
class LeaderSeenIT {
    private static final Duration LEADER_MAX = Duration.ofSeconds(60);
    private static final List<String> REQUESTS = List.of(
            "/readyz",
            "/db/query?level=none&q=SELECT%201",
            "/db/query?level=weak&q=SELECT%201",
            "/db/query?level=linearizable&q=SELECT%201",
            "/db/query?level=strong&q=SELECT%201",
            "/db/query?level=auto&q=SELECT%201",
            "/db/query?level=strong&redirect&q=SELECT%201",
            "/leader",
            "/db/backup?fmt=sql");

    @Test
    void aLoneNodeServesAsSoonAsItNamesItsLeader() {
        try (var cluster = TestCluster.create(ClusterSpec.of(1))) {
            var node = cluster.node(1);
            for (var start = 0; start < 3; start++) {
                node.launch();
                useOnceItNamesALeader(node, start);
                node.crash();
            }
        }
    }

    @Test
    void eachNodeOfThreeServesAsSoonAsItNamesALeader() {
        try (var cluster = TestCluster.create(ClusterSpec.of(3))) {
            cluster.nodes().forEach(node -> node.launch());
            for (var node : cluster.nodes()) useOnceItNamesALeader(node, 0);

            var follower = cluster.followers().getFirst();
            Eventually.passes(() -> assertThat(rows(follower)).isEqualTo(3));
            follower.crash();
            follower.launch();
            useOnceItNamesALeader(follower, 3);

            var old = cluster.leader();
            for (var node : cluster.nodes())
                Eventually.passes(() -> assertThat(rows(node)).isEqualTo(4));
            old.crash();
            var others = cluster.nodes().stream().filter(node -> node != old).toList();
            for (var node : others) await(node, false);
            for (var node : others) useOnceItNamesALeader(node, 4);
        }
    }

    @Test
    void aRequestToBeRedirectedWaitsForTheNextLeader() {
        try (var cluster = TestCluster.start(3)) {
            var old = cluster.leader();
            var follower = cluster.followers().getFirst();
            old.crash();
            await(follower, false);

            for (var path : List.of("/db/query?redirect&q=SELECT%201", "/db/execute?queue&wait")) {
                var client = follower.client();
                var request = path.contains("queue") ? client.post(path, "[\"CREATE TABLE q (a)\"]") : client.get(path);
                var answer = client.ask(request).orElseThrow();
                assertThat(answer.statusCode()).as(path + answer.body()).isEqualTo(200);
            }
        }
    }

    /// Everything at once, and nothing is refused.
    ///
    /// @param rows that the node had before
    private static void useOnceItNamesALeader(TestNode node, int rows) {
        await(node, true);
        if (rows > 0) assertThat(rows(node)).isGreaterThanOrEqualTo(rows);
        for (var path : REQUESTS) {
            var answer = node.client().ask(node.client().get(path)).orElseThrow();
            assertThat(answer.statusCode()).as(node + path + answer.body()).isEqualTo(200);
            assertThat(answer.body()).as(node + path).doesNotContain("error");
        }
        assertThat(node.client().body("/nodes")).contains("\"leader\":true");
        node.execute("CREATE TABLE IF NOT EXISTS t (a)");
        node.execute("INSERT INTO t VALUES (1)");
    }

    private static int rows(TestNode node) {
        return Integer.parseInt(
                node.query("SELECT count(*) FROM t", ReadLevel.NONE).getFirst().getFirst());
    }

    private static void await(TestNode node, boolean leader) {
        var seen = Eventually.closelyWithin(LEADER_MAX, () -> namesALeader(node) == leader);
        assertThat(seen).as(() -> "leader: " + leader + " at " + node.told()).isTrue();
    }

    private static boolean namesALeader(TestNode node) {
        return node.client()
                .ask(node.client().get("/status?key=store"))
                .map(said -> Json.parse(said.body()))
                .filter(store -> store.at("leader", "node_id").isPresent())
                .filter(store -> !store.at("leader", "node_id").text().isEmpty())
                .isPresent();
    }
}
