// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.rqlite.testkit.Eventually;

/// A follower takes an entry, but the connection breaks before its reply, and nobody writes afterwards.
@Isolated("Ratis has one set of hooks for the JVM")
class LostReplyTest {
    private static final String HEARS = "RaftServerImpl.appendEntries";
    private static final String STARTS_WRITING = "SegmentedRaftLogWorker.runWorker";
    private static final String INSERT = "INSERT INTO t VALUES (1, 'a')";

    private final AtomicInteger heard = new AtomicInteger();
    private final CompletableFuture<Boolean> diskWorks = new CompletableFuture<>();
    private RaftCluster cluster;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        cluster = new RaftCluster(folder);
    }

    @AfterEach
    void stop() {
        CodeInjectionForTesting.remove(HEARS);
        CodeInjectionForTesting.remove(STARTS_WRITING);
        diskWorks.complete(true);
        cluster.close();
    }

    @Test
    void aNewLeaderBecomesReady() throws Exception {
        var old = cluster.founded(2).leader();
        var successor = cluster.followers().getFirst();
        loseNextReply(successor, old);

        old.node().transferTo(Optional.of(successor.id), RaftMember.LONG);

        cluster.leader().execute(INSERT);
        assertThat(heard).hasPositiveValue();
        cluster.assertEqual();
    }

    @Test
    void theWriteIsCommittedOnceItIsOnTheFollowersDiskI1() {
        var leader = cluster.founded(3).leader();
        var followers = cluster.followers();
        cluster.assertEqual();
        followers.getFirst().stop();
        CodeInjectionForTesting.put(STARTS_WRITING, (_, _, _) -> diskWorks.join());
        var follower = followers.getFirst().start();
        Eventually.await(
                RaftMember.LONG, "it follows", () -> follower.node().leaderId().isPresent());
        followers.getLast().stop();
        loseNextReply(leader, follower);
        var committed = leader.node().commitIndex();

        var _ = leader.node().proposer().propose(RaftMember.encoded(INSERT), RaftMember.LONG);
        Eventually.await(
                RaftMember.LONG,
                "the entry comes again and again",
                () -> heard.get() >= 3 || leader.node().commitIndex() > committed);
        assertThat(leader.node().commitIndex()).isEqualTo(committed);

        diskWorks.complete(true);
        Eventually.await(RaftMember.LONG, "committed", () -> leader.node().commitIndex() > committed);
    }

    @Test
    void theFollowerCanBeMadeTheLeader() throws Exception {
        var leader = cluster.founded(3).leader();
        var follower = cluster.followers().getFirst();
        cluster.assertEqual();
        loseNextReply(leader, follower);
        leader.execute(INSERT);
        cluster.assertEqual();

        leader.node().transferTo(Optional.of(follower.id), RaftMember.LONG);

        assertThat(cluster.leader()).isSameAs(follower);
    }

    private void loseNextReply(RaftMember leader, RaftMember follower) {
        CodeInjectionForTesting.put(HEARS, (node, _, arguments) -> {
            var hasEntries = ((AppendEntriesRequestProto) arguments[1]).getEntriesCount() > 0;
            if (hasEntries && node.toString().equals(follower.id) && heard.getAndIncrement() == 0)
                cluster.link(leader, follower).reset();
            return true;
        });
    }
}
