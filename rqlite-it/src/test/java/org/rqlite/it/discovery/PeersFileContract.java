// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.PeersFile;
import org.rqlite.testkit.Eventually;

/// A cluster that is recovered with `raft/peers.json` takes the place of the old one in the registry (K4, S17).
@Tag("full")
abstract class PeersFileContract {
    private static final Duration LEASE_MAX = Duration.ofSeconds(40);
    private static final int OTHER_CLUSTER = 15;

    abstract RegistryMode start();

    @Test
    void k4TheRecoveredClusterTakesTheKeyAndOnlyEmptiedNodesGetIn() throws IOException {
        try (var mode = start();
                var scenario = new Scenario(mode)) {
            var cluster = scenario.cluster();
            var _ = scenario.allAtOnce();
            var lost = cluster.leader();
            var survivor = cluster.followers().getFirst();
            var emptied = cluster.followers().getLast();
            var old = survivor.status().clusterId();
            var _ = cluster.checkSameEverywhere();
            cluster.nodes().forEach(TestNode::crash);
            emptied.wipe();
            emptied.launch();

            PeersFile.recover(List.of(survivor));

            var recovered = survivor.status().clusterId();
            assertThat(recovered).isNotEqualTo(old).isNotEmpty();
            Eventually.passes(
                    LEASE_MAX,
                    () -> assertThat(mode.get("cluster").orElseThrow())
                            .as(survivor::told)
                            .contains(recovered, "formed"));
            emptied.awaitReady();
            assertThat(lost.launch().awaitExit()).isEqualTo(OTHER_CLUSTER);
            lost.wipe();
            lost.launch();
            var _ = scenario.whole();
        }
    }

    /// The key `leader` still names the survivor, so a waiting node joins it before any key has changed.
    @Test
    void k4NodesThatJoinDuringTheRecoveryStay() throws IOException {
        try (var mode = start();
                var scenario = new Scenario(mode)) {
            var cluster = scenario.cluster();
            var _ = scenario.allAtOnce();
            var survivor = cluster.leader();
            var emptied = cluster.followers();
            cluster.nodes().forEach(TestNode::crash);
            emptied.forEach(TestNode::wipe);
            emptied.getLast().launch();

            PeersFile.recover(List.of(survivor, emptied.getFirst()));

            var recovered = survivor.status().clusterId();
            Eventually.passes(
                    LEASE_MAX,
                    () -> assertThat(mode.get("cluster").orElseThrow())
                            .as(cluster::told)
                            .contains(recovered));
            var _ = scenario.whole();
        }
    }

    @Test
    void k4ANodeThatWasRecoveredByMistakeLeavesTheKeyToTheClusterThatWorks() throws IOException {
        try (var mode = start();
                var scenario = new Scenario(mode)) {
            var cluster = scenario.cluster();
            var _ = scenario.allAtOnce();
            var mistaken = cluster.followers().getFirst();
            var key = mode.get("cluster");
            mistaken.crash();
            cluster.isolate(mistaken);

            PeersFile.recover(List.of(mistaken));

            Eventually.await(TestNode.READY_MAX, mistaken::told, () -> !mistaken.alive());
            assertThat(mistaken.awaitExit()).isEqualTo(OTHER_CLUSTER);
            assertThat(mode.get("cluster")).isEqualTo(key);
            scenario.serves();
        }
    }
}
