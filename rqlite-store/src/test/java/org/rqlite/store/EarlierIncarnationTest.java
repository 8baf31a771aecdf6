// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.damage.DamagedFolderException;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.RaftGreetings;
import org.rqlite.store.raft.NoPeers;
import org.rqlite.store.wait.Polling;

/// A node that has lost its disk does not stand in for its earlier incarnation while it catches up (S1).
@Tag("full")
class EarlierIncarnationTest {
    private static final UUID LATER = new UUID(7, 7);

    @TempDir
    Path folder;

    /// The two are a majority of the voters that their logs name. Neither can know whether those still are the voters.
    @Test
    void s1ANewcomerWithAPartOfTheLogAndAStaleNodeElectNobody() {
        try (var cluster = RaftCluster.founded(folder, 3)) {
            cluster.assertEqual();
            var leader = cluster.leader();
            var others = cluster.followers();
            cluster.running().parallelStream().forEach(RaftMember::crash);
            var later = new Member("later", LATER, "", "", true, "", "");
            var greeting = new Greeting(Greeting.PROTOCOL, Optional.empty(), later, 1, false, 1, 0);
            others.getFirst().greetings =
                    new RaftGreetings(() -> greeting, NoPeers.GREETINGS.incarnationOf(), _ -> true);

            others.forEach(RaftMember::start);

            assertThat(Polling.until(
                            () -> others.stream().anyMatch(one -> one.node().isLeader()), Duration.ofSeconds(8)))
                    .isFalse();
            leader.start();
            assertThat(cluster.leader()).isNotSameAs(others.getFirst());
        }
    }

    /// The founder's log begins with a configuration in which it is the only voter.
    @Test
    void s1ANewcomerThatRestartsOnTheLogOfItsEarlierIncarnationDoesNotElectItself() throws IOException {
        try (var cluster = StoreCluster.formed(folder, 1)) {
            var node = cluster.node(1);
            node.execute("CREATE TABLE t(x)");
            node.crash();
            reincarnate(node);
            Files.writeString(node.folder.resolve("addresses"), "127.0.0.1:1\n"); // of the leader that it was joining

            assertThatThrownBy(node::open)
                    .hasMessageStartingWith("the join of this node was interrupted before it had caught up: the other")
                    .hasCauseInstanceOf(DamagedFolderException.class);
        }
    }

    /// Leaves what a newcomer has that was killed when it had received this much of the log.
    private static void reincarnate(ClusterNode node) throws IOException {
        var earlier = NodeFile.read(node.folder).orElseThrow().incarnation();
        var file = node.folder.resolve("node.json");
        Files.writeString(file, Files.readString(file).replace(earlier.toString(), LATER.toString()));
    }
}
