// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;

/// A cluster whose nodes all lose power at one moment is back by their data folders alone, however young it is: who is
/// a member, and where, stands in each node's log before it counts.
@Tag("full")
class PowerCutIT {
    private final long seed = Long.getLong("rqlite.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void aClusterThatGrewByJoiningIsBackByItsFoldersAlone(int size) {
        try (var cluster = TestCluster.create(ClusterSpec.of(size))) {
            var first = cluster.node(1);
            first.flags(List.of());
            first.launch();
            first.awaitReady();
            first.execute("CREATE TABLE t (a)");
            first.execute("INSERT INTO t VALUES (1)");
            for (var node : cluster.nodes().subList(1, size)) {
                node.flags(List.of("-join", first.place().advertised()));
                node.launch();
                node.awaitReady();
            }

            cut(cluster, cluster.nodes()); // the last one has just become a member

            holds(cluster.nodes(), 1);
        }
    }

    @Test
    void aClusterThatHasJustMovedOrLostAMemberIsBackByItsFoldersAlone() {
        try (var cluster = TestCluster.start(3)) {
            cluster.node(1).execute("CREATE TABLE t (a)");
            cluster.nodes().forEach(TestNode::crash);
            cluster.move();
            cluster.nodes().forEach(TestNode::launch);
            cluster.awaitReady();
            cluster.node(2).execute("INSERT INTO t VALUES (1)");
            cut(cluster, cluster.nodes());
            holds(cluster.nodes(), 1);

            var gone = cluster.node(3);
            assertThat(MembershipIT.ask(cluster.node(1), "DELETE", "/remove", gone)
                            .statusCode())
                    .isEqualTo(200);
            gone.crash();
            cut(cluster, cluster.nodes().subList(0, 2));
            holds(cluster.nodes().subList(0, 2), 1);
        }
    }

    private void cut(TestCluster cluster, List<TestNode> back) {
        var order = new ArrayList<>(back);
        Collections.shuffle(order, random);
        cluster.cutPower(order);
    }

    private void holds(List<TestNode> nodes, int rows) {
        for (var node : nodes) {
            assertThat(node.query("SELECT count(*) FROM t", ReadLevel.LINEARIZABLE))
                    .as("-Drqlite.seed=" + seed)
                    .isEqualTo(List.of(List.of("" + rows)));
        }
    }
}
