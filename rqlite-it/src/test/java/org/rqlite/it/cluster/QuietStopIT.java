// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;

/// What nodes log when they are stopped in order while clients write.
@Tag("full")
class QuietStopIT {
    private static final int STOPS = Integer.getInteger("rqlite.stops", 8);

    @Test
    void neitherLeadersNorFollowersLogAnErrorOrAStackTrace() {
        try (var cluster = TestCluster.start(3);
                var inserts = Inserts.start(cluster, 4, 100)) {
            for (var stop = 0; stop < STOPS; stop++) {
                inserts.awaitMore(50);
                var node =
                        stop % 2 == 0 ? cluster.leader() : cluster.followers().getFirst();
                assertThat(node.terminate()).isZero();
                cluster.restart(node);
            }
            inserts.awaitMore(50);
            cluster.nodes().forEach(TestNode::askToStop);

            for (var node : cluster.nodes()) {
                assertThat(node.awaitExit()).isZero();
                assertThat(node.log().lines()).noneMatch(line -> line.contains("[ERROR]") || line.contains("\tat "));
            }
        }
    }
}
