// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Formation;
import org.rqlite.api.Peer;
import org.rqlite.api.Readiness;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// Nodes that come to a cluster which is there: new ones, old ones at other places, and those that must stay out.
@Tag("full")
class JoiningTest {
    private static final Duration WAIT = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    private StoreCluster cluster;

    @BeforeEach
    void form() {
        cluster = StoreCluster.formed(folder, 3);
        var leader = cluster.awaitLeader();
        leader.execute("CREATE TABLE t(x)");
        leader.execute("INSERT INTO t VALUES(1)");
    }

    @AfterEach
    void end() {
        cluster.close();
    }

    @Test
    void aNewNodeJoinsThroughAFollowerAndGetsTheData() {
        var fourth = cluster.add().open();
        var follower = follower();

        var outcome = fourth.store().formation().join(follower.address(), WAIT);

        assertThat(outcome)
                .isEqualTo(new Formation.JoinOutcome.Joined(follower.cluster().orElseThrow(), true));
        cluster.awaitMembers(4);
        cluster.awaitEverywhere("SELECT x FROM t", "row 1");
        var stage = fourth.store().formation().stage();
        assertThat(stage)
                .isEqualTo(new Formation.Stage.Inside(follower.cluster().orElseThrow(), 4, false));
        StoreCluster.eventually(
                () -> assertThat(fourth.store().services().cluster().readiness(true, WAIT))
                        .isEqualTo(new Readiness.Ready()));
    }

    @Test
    void aNewReadReplicaStaysReadyFromTheMomentItNamesALeader() {
        var replica = cluster.add();
        replica.configured = config -> config.with(new StoreConfig.Forming(false, 0, List.of()));
        var view = replica.open().store().services().cluster();
        var leader = cluster.awaitLeader().address();
        var _ = Thread.ofVirtual().start(() -> replica.store().formation().join(leader, WAIT));

        assertThat(Eventually.closelyWithin(
                        StoreCluster.LONG, () -> view.leader().isPresent()))
                .isTrue();

        var hasLapsed = Eventually.closelyWithin(
                Duration.ofSeconds(2), () -> !view.readiness(false, WAIT).equals(new Readiness.Ready()));
        assertThat(hasLapsed).isFalse();
    }

    @Test
    void aNewNodeIsCountedOnceAndAMemberThatComesAgainIsToo() {
        var leader = cluster.awaitLeader();
        cluster.nodes().forEach(ClusterNode::awaitBoot); // a founder may ask to be let in, too
        var counts = new Counts(leader.metrics());
        var before = counts.of("rqlite_joins_total member_already");
        var fourth = cluster.add().open();

        for (var time = 0; time < 2; time++) {
            assertThat(fourth.store().formation().join(leader.address(), WAIT))
                    .isInstanceOf(Formation.JoinOutcome.Joined.class);
        }

        assertThat(counts.of("rqlite_joins_total joined")).isEqualTo(1);
        assertThat(counts.of("rqlite_joins_total member_already") - before).isEqualTo(1);
        assertThat(counts.of("rqlite_removals_before_joins_total")).isZero();
    }

    @Test
    void aNewNodeThatIsReadyNamesItselfAmongTheMembers() {
        var comment = "/* " + "x".repeat(900_000) + " */"; // so that the log is not applied at one stroke
        for (var i = 0; i < 30; i++) cluster.awaitLeader().execute("INSERT INTO t VALUES(2) " + comment);
        var fourth = cluster.add().open();
        // again, as a server does: the leader may change while it sends so much
        var joining = Thread.ofVirtual()
                .start(() -> StoreCluster.eventually(() -> assertThat(
                                fourth.store().formation().join(follower().address(), WAIT))
                        .isInstanceOf(Formation.JoinOutcome.Joined.class)));

        var end = System.nanoTime() + StoreCluster.LONG.toNanos();
        var ready = false; // asked without a pause: the moment is short
        while (!ready && System.nanoTime() - end < 0) {
            ready = fourth.store().services().cluster().readiness(false, WAIT).equals(new Readiness.Ready());
        }

        assertThat(ready).isTrue();
        assertThat(StoreCluster.memberIds(fourth)).contains("n4");
        StoreCluster.eventually(() -> assertThat(joining.isAlive()).isFalse());
    }

    @Test
    void aNodeWhoseLeaderDiesAsItIsLetInIsNoMemberUntilItHasJoinedTheNext() {
        var leader = cluster.awaitLeader();
        var fourth = cluster.add().open();
        var joining = Thread.ofVirtual().start(() -> fourth.store().formation().join(leader.address(), WAIT));
        StoreCluster.eventually(() -> assertThat(fourth.cluster()).isPresent());
        leader.crash();

        var others = cluster.addresses().stream()
                .filter(address -> !address.equals(leader.address()))
                .filter(address -> !address.equals(fourth.address()))
                .toList();
        StoreCluster.eventually(() -> {
            for (var other : others) {
                if (fourth.store().formation().isMember()) break;
                var _ = fourth.store().formation().join(other, WAIT);
            }
            assertThat(fourth.store().formation().isMember()).isTrue();
        });

        leader.open();
        cluster.awaitMembers(4);
        StoreCluster.eventually(() -> assertThat(StoreCluster.memberIds(fourth)).contains("n4"));
        StoreCluster.eventually(() -> assertThat(joining.isAlive()).isFalse());
    }

    @Test
    void aLearnerReplicatesWithoutAVote() {
        var learner = cluster.add();
        learner.configured = config -> config.with(new StoreConfig.Forming(false, 0, List.of()));
        learner.open();

        var outcome = learner.store().formation().join(cluster.node(1).address(), WAIT);

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Formation.JoinOutcome.Joined.class,
                        joined -> assertThat(joined.voter()).isFalse());
        cluster.awaitMembers(4);
        cluster.awaitEverywhere("SELECT x FROM t", "row 1");
        assertThat(cluster.awaitLeader().store().services().cluster().nodes(WAIT))
                .extracting(report -> report.peer())
                .filteredOn(peer -> !peer.voter())
                .extracting(Peer::id)
                .containsExactly("n4");
        assertThat(cluster.awaitLeader().store().formation().stage())
                .isEqualTo(new Formation.Stage.Inside(learner.cluster().orElseThrow(), 3, false));
    }

    @Test
    void joiningAgainChangesNothing() {
        var follower = follower();
        var before = cluster.awaitLeader().store().services().cluster().nodes(WAIT).stream()
                .map(report -> report.peer())
                .toList();

        for (var target : cluster.addresses()) {
            assertThat(follower.store().formation().join(target, WAIT))
                    .isInstanceOf(Formation.JoinOutcome.Joined.class);
        }

        assertThat(cluster.awaitLeader().store().services().cluster().nodes(WAIT).stream()
                        .map(report -> report.peer())
                        .toList())
                .isEqualTo(before);
    }

    @Test
    void s1AMemberThatLostItsDiskIsRemovedAndAddedAsNew() {
        var lost = follower();
        lost.crash();
        lost.wipe();
        cluster.awaitLeader().execute("INSERT INTO t VALUES(2)");

        lost.boot(cluster.addresses());

        cluster.awaitMembers(3);
        cluster.awaitEverywhere("SELECT count(*) FROM t", "row 2");
        assertThat(lost.refusals).isEmpty();
        var counts = new Counts(cluster.awaitLeader().metrics());
        assertThat(counts.of("rqlite_removals_before_joins_total")).isEqualTo(1);
    }

    @Test
    void s3AClusterWhoseAddressesHaveAllChangedComesBackByItself() {
        cluster.nodes().forEach(ClusterNode::crash);
        cluster.nodes().forEach(ClusterNode::move);

        for (var node : cluster.nodes()) node.boot(cluster.addresses());

        cluster.awaitLeader().execute("INSERT INTO t VALUES(3)");
        cluster.awaitMembers(3); // at their new addresses
        cluster.awaitEverywhere("SELECT count(*) FROM t", "row 2");
    }

    @Test
    void s3AFollowerThatMovedIsFoundWithoutJoining() {
        var moved = follower();
        moved.crash();
        moved.move();

        moved.open(); // it knows the others from its record

        cluster.awaitMembers(3);
    }

    @Test
    void aNodeIdInUseIsRefusedByName() {
        var twin = cluster.add("n1", "twin").open();

        var outcome = twin.store().formation().join(cluster.awaitLeader().address(), WAIT);

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Formation.JoinOutcome.Refused.class,
                        refused ->
                                assertThat(refused.reason()).contains("node id n1", "give each node its own -node-id"));
        assertThat(twin.store().formation().stage()).isEqualTo(new Formation.Stage.Outside());
    }

    @Test
    void s4ForeignKeysAreSwitchedOnceAllVotersRunWithTheFlag() {
        cluster.awaitLeader().execute("CREATE TABLE p(id INTEGER PRIMARY KEY)", "CREATE TABLE c(p REFERENCES p)");

        for (var node : cluster.nodes()) {
            StoreCluster.eventually(
                    () -> assertThat(cluster.awaitLeader().execute("REPLACE INTO c(rowid, p) VALUES(1, 7)"))
                            .noneMatch(line -> line.startsWith("failed")));
            node.close();
            node.configured = config -> config.withForeignKeys(true);
            node.boot(cluster.addresses()).awaitBoot();
        }

        cluster.awaitEverywhere("PRAGMA foreign_keys", "row 1");
        StoreCluster.eventually(() -> assertThat(cluster.awaitLeader().execute("INSERT INTO c VALUES(8)"))
                .contains("failed FOREIGN KEY constraint failed"));
        cluster.awaitEverywhere("SELECT p FROM c", "row 7");
    }

    @Test
    void i6AMemberOfAnotherClusterIsRefusedByName() {
        var other = cluster.add().open();
        other.store().formation().foundAlone();

        assertThat(other.store().formation().join(cluster.node(1).address(), WAIT))
                .isInstanceOfSatisfying(
                        Formation.JoinOutcome.Refused.class,
                        refused -> assertThat(refused.reason())
                                .contains("already member of another cluster", "empty data directory"));
    }

    @Test
    void anAddressThatDoesNotLeadToTheNodeIsRefusedByName() {
        var lost = cluster.add();
        lost.configured = config -> config.with(
                new StoreConfig.Addresses("127.0.0.1", lost.port(), "0.0.0.0:" + lost.port(), "http://" + lost.id));
        lost.open();

        assertThat(lost.store().formation().join(cluster.node(1).address(), WAIT))
                .isInstanceOfSatisfying(
                        Formation.JoinOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).contains("which means any address", "-raft-adv-addr"));
    }

    @Test
    void aNodeUnderANewIdAtAnOldAddressTakesThatPlace() {
        var old = follower();
        old.crash();
        old.wipe();
        var renamed = cluster.addAt(old.port()).open();

        // the leader may hold a connection to the old node yet
        StoreCluster.eventually(() -> assertThat(
                        renamed.store().formation().join(cluster.awaitLeader().address(), WAIT))
                .isInstanceOf(Formation.JoinOutcome.Joined.class));

        StoreCluster.eventually(() -> assertThat(StoreCluster.memberIds(cluster.awaitLeader()))
                .hasSize(3)
                .contains("n4")
                .doesNotContain(old.id));
    }

    @Test
    void aNodeThatKnowsNoClusterSendsNobodyAnywhere() {
        var fourth = cluster.add().open();
        var fifth = cluster.add().open();

        assertThat(fourth.store().formation().join(fifth.address(), WAIT))
                .isEqualTo(new Formation.JoinOutcome.NoLeader());
        assertThat(fourth.store().formation().join(fourth.address(), WAIT))
                .isEqualTo(new Formation.JoinOutcome.NoLeader());
        assertThat(fourth.store().formation().join("127.0.0.1:" + Ports.free(), WAIT))
                .isInstanceOf(Formation.JoinOutcome.Unreachable.class);
        assertThat(fourth.store().formation().stage()).isEqualTo(new Formation.Stage.Outside());
        assertThat(fourth.store().services().cluster().nodes(WAIT)).isEqualTo(List.of());
    }

    @Test
    void probeTellsTheDoorsApart() throws java.io.IOException {
        var node = cluster.node(1);

        assertThat(node.store().formation().probe(cluster.node(2).address(), WAIT))
                .isEqualTo(Formation.Door.NODE);
        assertThat(node.store().formation().probe(node.address(), WAIT)).isEqualTo(Formation.Door.SELF);
        assertThat(node.store().formation().probe("127.0.0.1:" + Ports.free(), WAIT))
                .isEqualTo(Formation.Door.NOTHING);
        try (var http = new NotANode()) {
            assertThat(node.store().formation().probe(http.address(), WAIT)).isEqualTo(Formation.Door.SOMETHING_ELSE);
            assertThat(node.store().formation().join(http.address(), WAIT))
                    .isInstanceOf(Formation.JoinOutcome.Unreachable.class);
        }
    }

    @Test
    void whoHasTakenANodeDownIsToldAgainEachSecondAlone() {
        var fourth = cluster.add().open();
        var fifth = cluster.add().open();
        var start = System.nanoTime();

        for (var i = 0; i < 100; i++) {
            assertThat(fourth.store().formation().announce(fifth.address(), WAIT))
                    .isEqualTo(new Formation.AnnounceOutcome.Noted());
        }

        var seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
        assertThat(new Counts(fifth.metrics()).of("rqlite_peer_requests_total notify"))
                .isBetween(1L, 1 + seconds);
    }

    private ClusterNode follower() {
        var leader = cluster.awaitLeader();
        return cluster.running().filter(node -> node != leader).findFirst().orElseThrow();
    }
}
