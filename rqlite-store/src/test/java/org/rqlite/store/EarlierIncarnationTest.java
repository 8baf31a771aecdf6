// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.wait.Polling;

/// A node that has lost its disk does not stand in for its earlier incarnation while it catches up (S1).
@Tag("full")
class EarlierIncarnationTest {
    @TempDir
    Path folder;

    /// The two are a majority of the voters that their logs name. Neither can know whether those still are the voters.
    @Test
    void s1ANewcomerWithAPartOfTheLogAndAStaleNodeElectNobody() throws IOException {
        try (var cluster = StoreCluster.formed(folder, 3)) {
            var leader = cluster.awaitLeader();
            leader.execute("CREATE TABLE t(x)");
            cluster.awaitEverywhere("SELECT count(*) FROM t", "row 0");
            var others = cluster.running().filter(node -> node != leader).toList();
            cluster.nodes().forEach(ClusterNode::crash);
            reincarnate(others.getFirst());

            others.forEach(ClusterNode::open);

            assertThat(Polling.until(
                            () -> others.stream()
                                    .anyMatch(node -> node.store().formation().knowsLeader()),
                            Duration.ofSeconds(8)))
                    .isFalse();
            assertThat(others.getFirst().store().formation().isMember()).isFalse(); // so it goes on joining
            leader.open();
            assertThat(cluster.awaitLeader()).isNotSameAs(others.getFirst());
        }
    }

    /// Leaves what a newcomer has that was killed when it had received this much of the log.
    private static void reincarnate(ClusterNode node) throws IOException {
        var earlier = NodeFile.read(node.folder).orElseThrow().incarnation();
        var file = node.folder.resolve("node.json");
        Files.writeString(file, Files.readString(file).replace(earlier.toString(), new UUID(7, 7).toString()));
    }
}
