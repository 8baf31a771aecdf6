// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// Recovery with `raft/peers.json` in a cluster with users, HTTPS and mutual TLS. The nodes keep their flags.
@Tag("full")
class SecuredPeersFileIT {
    @TempDir
    Path folder;

    @Test
    void survivorsMakeANewClusterWhichEmptiedNodesJoinS17() throws IOException {
        try (var cluster = start(4)) {
            var survivors = List.of(cluster.node(1), cluster.node(2));
            Rows.write(cluster.node(1), 1, 5);
            cluster.node(1).crash();
            Rows.write(cluster.node(2), 6, 10);
            Rows.await(10, List.of(cluster.node(2)));
            for (var number = 2; number <= 4; number++) cluster.node(number).crash();

            PeersFile.recover(survivors);

            Rows.await(10, survivors);
            for (var number = 3; number <= 4; number++) {
                cluster.wipe(cluster.node(number));
                cluster.restart(cluster.node(number));
            }
            Rows.write(cluster.node(4), 11, 11);
            Rows.await(11, cluster.nodes());
            assertThat(cluster.node(1).client().as("admin", "wrong").told("GET /status", ""))
                    .startsWith("401");
        }
    }

    @Test
    void aMajorityGoesOnAndRemovesTheNodeThatIsGoneS17() throws IOException {
        try (var cluster = start(3)) {
            var survivors = List.of(cluster.node(1), cluster.node(2));
            Rows.write(cluster.node(1), 1, 5);
            cluster.nodes().forEach(TestNode::crash);

            PeersFile.recover(survivors);

            Rows.await(5, survivors);
            for (var node : survivors) {
                Eventually.passes(() -> assertThat(node.status().members()).isEqualTo(2));
                assertThat(node.log()).doesNotContain("stays a member");
            }
        }
    }

    private TestCluster start(int size) throws IOException {
        var locks = Locks.make(folder);
        return TestCluster.start(
                ClusterSpec.of(size).with(Locks.all(locks.https(), locks.anywhere(Locks.Transport.MUTUAL))));
    }
}
