// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// The flags `-raft-reap-…` and `-raft-remove-shutdown`.
@Tag("full")
@Timeout(300)
class ReapingIT {
    private List<TestNode> nodes;
    private Path folder;

    @BeforeEach
    void place(@TempDir Path home) {
        folder = home;
        nodes = TestNode.three(home);
    }

    @AfterEach
    void close() {
        nodes.forEach(TestNode::close);
    }

    private static void awaitMembers(TestNode node, int count) {
        Eventually.passes(
                Duration.ofSeconds(60),
                () -> assertThat(Json.parse(node.client().body("/status"))
                                .at("store", "nodes")
                                .list())
                        .as(node.told())
                        .hasSize(count));
    }

    private static void remove(TestNode through, TestNode node) {
        assertThat(through.client().told("DELETE /remove", "{\"id\": \"" + node.id() + "\"}"))
                .startsWith("200");
    }

    @Test
    void aVoterThatIsCutOffOrKilledIsReapedAndComesBack() {
        // far below the time between two heartbeats, so only their answers save the others
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with("-raft-reap-node-timeout=50ms"))) {
            var leader = cluster.leader();
            var away = cluster.followers().getFirst();
            awaitMembers(leader, 3);

            cluster.isolate(away);
            leader.awaitLog("successfully reaped voting node " + away.id()).execute("CREATE TABLE t(a)");
            awaitMembers(leader, 2);
            cluster.heal();
            away.awaitLog("and has joined again").awaitReady();

            cluster.crash(away);
            awaitMembers(leader, 2);
            cluster.restart(away);

            awaitMembers(leader, 3);
            assertThat(leader.client().body("/debug/vars")).contains("\"nodes_reaped_ok\": 2");
            cluster.checkSameEverywhere();
        }
    }

    @Test
    void aReplicaComesBackUnlessItMayNotOrWasRemoved() throws IOException {
        var users = Locks.make(Files.createDirectory(folder.resolve("locks")))
                .users()
                .toString();
        var leader = nodes.get(0)
                .launchWith("-auth", users, "-raft-reap-read-only-node-timeout=1s")
                .awaitReady();
        var replica = nodes.get(1)
                .launchWith("-auth", users, "-join-as=join", "-raft-non-voter", "-join", leader.raft())
                .awaitReady();

        replica.pause();
        leader.awaitLog("successfully reaped non-voting node 2").execute("CREATE TABLE t(a)");
        replica.resume();
        awaitMembers(leader, 2);
        assertThat(replica.awaitReady().query("SELECT * FROM t", ReadLevel.LINEARIZABLE))
                .isEmpty();

        replica.crash();
        awaitMembers(leader, 1);
        replica.launchWith("-auth", users, "-raft-non-voter");
        Eventually.passes(
                () -> assertThat(replica.readiness()).contains("was reaped", "cannot join again", "-join-as"));

        remove(leader, replica);
        Eventually.passes(() -> assertThat(replica.readiness()).contains("removed from the cluster while it was away"));
    }

    @Test
    void aRemovedNodeEndsAlsoIfItWasTheLeaderOrAway() {
        var flag = "-raft-remove-shutdown";
        var first = nodes.get(0).launchWith(flag).awaitReady();
        var second = nodes.get(1).launchWith(flag, "-join", first.raft()).awaitReady();
        var third = nodes.get(2).launchWith(flag, "-join", first.raft()).awaitReady();

        third.crash();
        remove(second, third);
        remove(second, first);

        assertThat(first.awaitExit()).isZero();
        assertThat(third.launchWith(flag).awaitExit()).isZero();
        assertThat(third.log()).contains("stopping because of -raft-remove-shutdown");
        third.launchWith(flag, "-join", second.raft()).awaitReady().execute("CREATE TABLE t(a)");
        Eventually.throughout(Duration.ofSeconds(3), "the node stays", third::ready);
    }
}
