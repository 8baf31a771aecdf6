// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
                    Duration.ofSeconds(60),
                    () -> assertThat(cluster.node(1).client().told("POST /db/statements", EXACT))
                            .startsWith("200"));
            var _ = cluster.checkSameEverywhere();
            cluster.checkVerified();
        }
    }
}
