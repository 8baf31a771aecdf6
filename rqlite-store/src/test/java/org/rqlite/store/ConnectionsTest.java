// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.NodeReport;

/// Connections between nodes that are slow, or lead to another node than was meant.
@Tag("full")
class ConnectionsTest {
    private static final Duration PATIENT = Duration.ofSeconds(4);

    @TempDir
    Path folder;

    @Test
    void aLeaderIsElectedWhereAHandshakeTakesSeconds() {
        try (var cluster = started(2)) {
            cluster.slowHandshakes(Duration.ofSeconds(2));

            cluster.found().assertEqual();
        }
    }

    @Test
    void theFirstLeaderIsElectedWhereARoundTripNeedsTheTimesOfTheFlags() {
        try (var cluster = started(2)) {
            cluster.slow(Duration.ofMillis(700));

            cluster.found().assertEqual();
        }
    }

    @Test
    void i1ANodeAtTheAddressOfAnotherDoesNotCountTwice() {
        try (var cluster = started(5)) {
            var leader = cluster.found().leader();
            cluster.assertEqual();
            var followers = cluster.followers();
            cluster.passAddress(followers.get(0), followers.get(1));
            followers.get(0).crash();
            cluster.isolate(followers.get(2));
            cluster.isolate(followers.get(3));

            assertThatThrownBy(() -> leader.execute("INSERT INTO t VALUES (1, 'on two disks of five')"))
                    .isInstanceOf(DatabaseException.class);
        }
    }

    @Test
    void aNodeWhoseNameLedToAnotherIsReportedAndThenReachedAgain() {
        try (var cluster = StoreCluster.calm(folder, 3)) {
            var leader = cluster.awaitLeader();
            var followers = cluster.running().filter(node -> node != leader).toList();
            var moved = followers.getFirst();
            cluster.passAddress(moved, followers.getLast());
            cluster.cut(leader, moved);
            cluster.heal();

            StoreCluster.eventually(
                    () -> assertThat(leader.store().services().cluster().nodes(PATIENT))
                            .filteredOn(report -> !report.reachable())
                            .extracting(NodeReport::error)
                            .containsExactly("node " + followers.getLast().id + " answers at its address"));

            cluster.passAddress(moved, moved);

            cluster.awaitMembers(3);
        }
    }

    private RaftCluster started(int nodes) {
        var cluster = new RaftCluster(folder);
        cluster.times = new StoreConfig.Raft(PATIENT, PATIENT, Duration.ofSeconds(10), Duration.ofMillis(50));
        cluster.electionMax = StoreCluster.LONG; // each split vote costs up to eight seconds
        for (var i = 1; i <= nodes; i++) cluster.member("n" + i).start();
        return cluster;
    }
}
