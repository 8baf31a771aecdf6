// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What real stores do for their cluster before they stop.
class StoreStopTest {
    private static final StoreConfig.Ending BOTH = new StoreConfig.Ending(true, true);

    @TempDir
    Path folder;

    @Test
    void aLeaderStepsDownAndThenLeaves() {
        try (var cluster = StoreCluster.formed(folder, 3, config -> config.with(BOTH))) {
            var leader = cluster.awaitLeader();

            StoreCluster.eventually(() -> {
                leader.store().stepDownBeforeStop(); // gives up after a second, which a busy machine may need
                assertThat(cluster.awaitLeader()).isNotSameAs(leader);
            });
            assertThat(StoreCluster.memberIds(cluster.awaitLeader())).hasSize(3);

            leader.store().leaveBeforeStop();
            leader.store().close();
            StoreCluster.eventually(() -> assertThat(StoreCluster.memberIds(cluster.awaitLeader()))
                    .hasSize(2)
                    .doesNotContain(leader.id));
        }
    }

    @Test
    void closingAloneDoesNotLeaveTheCluster() {
        try (var cluster = StoreCluster.formed(folder, 3, config -> config.with(BOTH))) {
            var leader = cluster.awaitLeader();

            leader.store().close();

            var next = cluster.awaitLeaderOtherThan(leader);
            assertThat(StoreCluster.memberIds(next)).isEqualTo(List.of("n1", "n2", "n3"));
        }
    }

    @Test
    void theOnlyVoterCanNeitherStepDownNorLeaveAndKeepsServing() {
        try (var node = new TestNode(folder);
                var log = new TakenLog("org.rqlite.store.wiring.StopSteps")) {
            node.configured = config -> config.with(BOTH);
            node.start();

            node.store.stepDownBeforeStop();
            node.store.leaveBeforeStop();

            assertThat(log.about("SEVERE: failed to remove this node from cluster before shutdown: "))
                    .isNotEmpty();
            assertThat(node.query("SELECT 1")).endsWith("row 1");
        }
    }
}
