// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;
import org.rqlite.it.doctor.Doctor;
import org.rqlite.testkit.Eventually;

/// Recovery with rqlite's `raft/peers.json`.
class PeersFileIT {
    @Test
    void theOnlySurvivorSaysWhatIsMissingAndGoesOnAloneS17() throws IOException {
        try (var cluster = TestCluster.start(3)) {
            var survivor = cluster.node(1);
            Rows.write(survivor, 1, 5);
            Rows.await(5, List.of(survivor));
            cluster.node(2).crash();
            cluster.node(3).crash();

            var said = new String[] {"2 of 3 voters do not answer (n2 at ", "raft/peers.json", "rqlited recover"};
            Eventually.passes(
                    () -> assertThat(survivor.readiness()).contains(said).doesNotContain("found"));
            Eventually.passes(() -> assertThat(survivor.log()).contains(said));
            survivor.terminate();
            Doctor.beside(survivor).asked(List.of(survivor.data().toString())).hasWarning("majority", said[0]);

            recover(List.of(survivor));

            Rows.write(survivor, 6, 6);
            Rows.await(6, List.of(survivor));
            assertThat(survivor.log()).contains("node recovered successfully using");
            assertThat(survivor.data().resolve("raft/peers.info")).exists();
        }
    }

    @Tag("full")
    @Test
    void theNewestLogOfTheSurvivorsIsKeptAndLostNodesCannotComeBackS17() throws IOException {
        try (var cluster = TestCluster.start(4)) {
            var survivors = List.of(cluster.node(1), cluster.node(2));
            Rows.write(cluster.node(1), 1, 5);
            cluster.node(1).crash();
            Rows.write(cluster.node(2), 6, 10);
            Rows.await(10, List.of(cluster.node(2)));
            for (var number = 2; number <= 4; number++) cluster.node(number).crash();

            recover(survivors);

            Rows.await(10, survivors);
            assertThat(members(cluster.node(1))).isEqualTo("n1 n2");
            cluster.node(3).launch().awaitLog("belongs to cluster");
            Rows.write(cluster.node(1), 11, 11);
            Rows.await(11, survivors);
        }
    }

    @Tag("full")
    @Test
    void allNodesGoOnAtNewAddressesAsTheSameCluster() throws IOException {
        try (var cluster = TestCluster.start(3)) {
            Rows.write(cluster.node(1), 1, 5);
            cluster.nodes().forEach(TestNode::crash);
            cluster.move();

            recover(cluster.nodes());

            Rows.write(cluster.node(3), 6, 6);
            Rows.await(6, cluster.nodes());
            for (var node : cluster.nodes())
                assertThat(node.data().resolve("replaced-1")).doesNotExist();
        }
    }

    /// The Helm chart of rqlite lists all pods, whatever has become of their volumes.
    @Tag("full")
    @Test
    void listedNodesWithEmptyDisksJoinTheOneThatHasData() throws IOException {
        try (var cluster = TestCluster.start(3)) {
            Rows.write(cluster.node(3), 1, 5);
            Rows.await(5, cluster.nodes());
            cluster.nodes().forEach(TestNode::crash);
            cluster.wipe(cluster.node(1));
            cluster.wipe(cluster.node(2));

            recover(cluster.nodes());

            Rows.await(5, cluster.nodes());
            assertThat(members(cluster.node(1))).isEqualTo("n1 n2 n3");
        }
    }

    @Tag("full")
    @Test
    void aClusterThatHasAMajorityIsNotSplitAndLosesOnlyTheNodesThatAreGoneS17() throws IOException {
        try (var cluster = TestCluster.start(3)) {
            var node = cluster.node(1);
            Rows.write(node, 1, 5);
            node.crash();

            recover(List.of(node));

            assertThat(members(node)).isEqualTo("n1 n2 n3");
            assertThat(node.log()).contains("node n2 is not listed in peers.json but stays a member");

            cluster.nodes().forEach(TestNode::crash);
            recover(List.of(node, cluster.node(2)));

            assertThat(members(node)).isEqualTo("n1 n2");
            Rows.await(5, List.of(node, cluster.node(2)));
        }
    }

    /// Gives all nodes the same file, and starts them without `-join`.
    private static void recover(List<TestNode> nodes) throws IOException {
        nodes.forEach(node -> node.flags(List.of()));
        PeersFile.recover(nodes);
    }

    private static String members(TestNode node) {
        var listed = Json.parse(node.client().body("/nodes"));
        return List.of("n1", "n2", "n3", "n4").stream()
                .filter(id -> listed.at(id).isPresent())
                .collect(Collectors.joining(" "));
    }
}
