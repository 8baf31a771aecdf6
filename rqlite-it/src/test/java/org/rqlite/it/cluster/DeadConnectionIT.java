// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;
import org.rqlite.it.fault.NetworkNamespaces;
import org.rqlite.testkit.Eventually;

/// Connections on which nothing arrives for a long time, because packets are lost or because a node stands still.
@Tag("full")
@Tag("alone")
class DeadConnectionIT {
    private static final Duration CUT = Duration.ofSeconds(Long.getLong("rqlite.cut-seconds", 70));
    private static final Duration PAUSE = Duration.ofSeconds(35); // longer than any keep-alive waits
    private static final Duration BACK_MAX = Duration.ofSeconds(10);

    @Test
    void aFormerLeaderIsBackWithinTenSecondsOfItsNetwork() {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).inNamespaces());
                var inserts = Inserts.start(cluster, 4, 100)) {
            var network = (NetworkNamespaces) cluster.network();
            inserts.slowDownTo(40);
            letEachLead(cluster, inserts);
            var old = cluster.leader();

            network.loseSilently(old.number());
            Eventually.pause(CUT);
            var applied = cluster.awaitLeaderOtherThan(old).status().applied();
            network.deliverAgain(old.number());
            var took = untilBack(old, applied);

            System.out.printf("back after a cut of %d s in %d ms%n", CUT.toSeconds(), took.toMillis());
            assertThat(took).isLessThan(BACK_MAX);
            inserts.stopAndCheck();
        }
    }

    @Test
    void aFollowerThatStoodStillIsBackAndHasDeposedNobody() {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).inNamespaces());
                var inserts = Inserts.start(cluster, 6, 20_000)) { // enough to fill the buffers of its sockets
            inserts.slowDownTo(40);
            var leader = cluster.leader();
            var term = leader.status().term();
            var paused = cluster.followers().getFirst();

            paused.pause();
            Eventually.pause(PAUSE);
            var applied = leader.status().applied();
            paused.resume();
            var took = untilBack(paused, applied);

            System.out.printf("back after a pause of %d s in %d ms%n", PAUSE.toSeconds(), took.toMillis());
            assertThat(took).isLessThan(BACK_MAX);
            assertThat(leader.status().term()).isEqualTo(term);
            inserts.stopAndCheck();
        }
    }

    /// As in a cluster that has run for a while, each node then has connections to all others.
    private static void letEachLead(TestCluster cluster, Inserts inserts) {
        for (var node : cluster.nodes()) {
            Eventually.passes(() -> {
                var _ = node.client().send("/leader?wait", "{\"id\":\"" + node.id() + "\"}");
                assertThat(node.role()).isEqualTo("Leader");
            });
            inserts.awaitMore(10);
        }
    }

    /// Until the node has what it missed, and passes a write on to the leader.
    private static Duration untilBack(TestNode node, long applied) {
        var start = System.nanoTime();
        Eventually.await(
                Duration.ofMinutes(2),
                () -> node + " is back" + node.told(),
                () -> node.status().applied() >= applied
                        && node.client().write("DELETE FROM inserted WHERE 0").isGood());
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
