// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Eventually;

/// Elections after a reset of the leader's connections. The timeouts are so long that no other election takes place.
class EarlyElectionTest {
    private static final Duration NEVER = Duration.ofMinutes(10);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderThatDiesIsReplacedWithoutTheTimeout(int voters) throws Exception {
        try (var cluster = founded(voters)) {
            var old = cluster.leader();
            var term = old.node().term();
            var lowest = cluster.followers().getFirst();

            cluster.sever(old);

            var next = cluster.leaderOtherThan(old);
            next.execute("INSERT INTO t VALUES (1, 'after')");
            assertThat(next).isSameAs(lowest);
            assertThat(next.node().term()).as("one election").isEqualTo(term + 1);
        }
    }

    @Test
    void theLongerLogWinsOverTheLowerId() throws Exception {
        try (var cluster = founded(3)) {
            var old = cluster.leader();
            var followers = cluster.followers();
            cluster.link(old, followers.getFirst()).cut();
            old.execute("INSERT INTO t VALUES (1, 'on two disks')");

            cluster.sever(old);

            var next = cluster.leaderOtherThan(old);
            assertThat(next).isSameAs(followers.getLast());
            assertThat(next.query("SELECT v FROM t")).contains("row on two disks");
        }
    }

    @Test
    void aLeaderThatAnswersStaysThoughAllItsConnectionsWereReset() throws Exception {
        try (var cluster = founded(3)) {
            var leader = cluster.leader();
            var term = leader.node().term();
            var followers = cluster.followers();

            awaitCampaign(
                    cluster.link(followers.getFirst(), leader),
                    () -> followers.forEach(
                            follower -> cluster.link(leader, follower).reset()));

            assertThat(cluster.running()).allMatch(member -> member.node().term() == term);
        }
    }

    @Test
    void aFollowerThatAloneLosesTheLeaderDeposesNobody() throws Exception {
        try (var cluster = founded(3)) {
            var leader = cluster.leader();
            var term = leader.node().term();
            var followers = cluster.followers();
            var lowest = followers.getFirst();
            cluster.link(lowest, leader).close();

            awaitCampaign(cluster.link(lowest, followers.getLast()), cluster.link(leader, lowest)::close);

            assertThat(cluster.running()).allMatch(member -> member.node().term() == term);
        }
    }

    /// The first node founds alone, since a split vote would last for ever. All have the same log when this returns.
    private RaftCluster founded(int voters) throws Exception {
        var cluster = new RaftCluster(folder);
        cluster.times = new StoreConfig.Raft(NEVER, NEVER, Duration.ofSeconds(10), Duration.ofMillis(50));
        var leader = cluster.founded(1).leader();
        for (var i = 2; i <= voters; i++) {
            var joiner = cluster.member("n" + i).start();
            joiner.node().awaitMembership(RaftCluster.CLUSTER);
            leader.node().add(joiner.id, true, RaftMember.LONG);
        }
        cluster.assertEqual();
        return cluster;
    }

    /// Waits until a pre-vote has been asked for on a link, and no more will be.
    private static void awaitCampaign(Link asked, Runnable cause) {
        var before = asked.connections();
        cause.run();
        Eventually.await(RaftMember.LONG, "a follower asks", () -> asked.connections() > before);
        Eventually.await(
                RaftMember.LONG,
                "it gives up",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("early-election")));
    }
}
