// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rqlite.engine.log.Entry;
import org.rqlite.store.raft.Members;
import org.rqlite.store.raft.MembershipException;
import org.rqlite.store.wait.Polling;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Tier;

/// A join or a removal that is interrupted while one voter is dead leaves a cluster that elects a leader (S22).
///
/// Four nodes take part: the leader, a *bystander*, the voter that is dead during the change, and the *subject*, which
/// is added or removed. Three of them run afterwards, which is a majority before the change and after it.
@Execution(ExecutionMode.SAME_THREAD) // four nodes keep a small machine busy
class InterruptedChangeTest {
    private static final Duration WAY = Duration.ofMillis(150); // time to cut a link while a message is on it
    private static final Duration ARRIVAL_MAX = Duration.ofSeconds(3);

    @TempDir
    Path folder;

    private RaftCluster cluster;
    private RaftMember leader;
    private RaftMember bystander;
    private RaftMember dead;
    private RaftMember subject;

    enum Change {
        JOIN,
        REMOVAL
    }

    /// What the leader has logged last: nothing yet, the configuration with the old and the new voters, or the new one.
    enum Step {
        CATCH_UP,
        JOINT,
        FINAL
    }

    enum Aftermath {
        /// Leader, bystander and subject are killed and started again.
        ALL_RESTART,
        /// The leader stays dead, and the voter that has missed the change returns.
        LEADER_DIES
    }

    /// @param atBystander how many entries reach the bystander, counted from the step's own
    /// @param atSubject the same for the subject
    record Case(Change change, Step step, int atBystander, int atSubject, Aftermath aftermath) {}

    static List<Case> cases() {
        var all = new ArrayList<Case>();
        for (var aftermath : Aftermath.values()) {
            all.add(new Case(Change.JOIN, Step.CATCH_UP, 0, 0, aftermath));
            for (var reached : List.of(List.of(0, 0), List.of(1, 0), List.of(0, 1), List.of(1, 1), List.of(1, 2))) {
                all.add(new Case(Change.JOIN, Step.JOINT, reached.get(0), reached.get(1), aftermath));
                all.add(new Case(Change.JOIN, Step.FINAL, reached.get(0), reached.get(1), aftermath));
                all.add(new Case(Change.REMOVAL, Step.JOINT, reached.get(0), reached.get(1), aftermath));
                // a removed node is not sent the final configuration
                if (reached.get(1) == 0) all.add(new Case(Change.REMOVAL, Step.FINAL, reached.get(0), 0, aftermath));
            }
        }
        return Tier.choose(List.of(new Case(Change.JOIN, Step.JOINT, 1, 2, Aftermath.LEADER_DIES)), all);
    }

    @AfterEach
    void end() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void s22ThreeOfTheFourNodesElectALeaderThatHasEveryWrite(Case interruption) throws Exception {
        form(interruption.change() == Change.JOIN ? 3 : 4);
        leader.execute("INSERT INTO t VALUES (1, 'acknowledged')");

        interrupt(interruption);
        switch (interruption.aftermath()) {
            case ALL_RESTART -> {
                crash(leader, bystander, subject);
                List.of(leader, bystander, subject).forEach(RaftMember::start);
            }
            case LEADER_DIES -> {
                crash(leader);
                dead.start();
            }
        }

        assertServes("row acknowledged");
    }

    /// The voter that returns has never heard of the only node that has the whole log.
    @Tag("full")
    @Test
    void s22AVoterThatHasMissedAJoinVotesForTheNewcomer() throws Exception {
        form(3);
        leader.node().add(subject.id, true, RaftMember.LONG);
        leader.node().remove(bystander.id, RaftMember.LONG);
        leader.execute("INSERT INTO t VALUES (1, 'acknowledged')");

        crash(leader, bystander);
        dead.start();

        assertServes("row acknowledged");
        assertThat(cluster.leader()).isSameAs(subject);
    }

    /// Each removed node ends with a configuration in which its log is surplus. With the voter that has missed all of
    /// this, they are a majority of the first voters.
    @Tag("full")
    @Test
    void s22RemovedNodesElectNoVoterThatLacksAWrite() throws Exception {
        form(4);
        var newcomer = newcomer("n5");
        leader.node().remove(subject.id, RaftMember.LONG);
        leader.node().add(newcomer.id, true, RaftMember.LONG);
        leader.execute("INSERT INTO t VALUES (1, 'acknowledged')");
        leader.node().remove(bystander.id, RaftMember.LONG);
        crash(leader, newcomer, subject, bystander);

        List.of(subject, bystander, dead).forEach(RaftMember::start);

        assertThat(Polling.until(dead.node()::isLeader, Duration.ofSeconds(8))).isFalse();
        newcomer.start();
        assertServes("row acknowledged");
    }

    private void form(int voters) throws IOException {
        cluster = RaftCluster.founded(folder, voters);
        cluster.assertEqual();
        leader = cluster.leader();
        var followers = cluster.followers();
        bystander = followers.get(0);
        dead = followers.get(1);
        subject = voters == 3 ? newcomer("n4") : followers.get(2);
        dead.crash();
    }

    private RaftMember newcomer(String id) throws IOException {
        var node = cluster.member(id).start();
        node.node().awaitMembership(RaftCluster.CLUSTER);
        return node;
    }

    /// Begins the change, and cuts the leader off when the others have got as far as the case says.
    private void interrupt(Case interruption) {
        var before = leader.node().members();
        Predicate<Members> isAtStep = switch (interruption.step()) {
            case CATCH_UP -> _ -> subject.node().leaderId().isPresent();
            case JOINT -> members -> !members.equals(before);
            case FINAL -> members -> !members.equals(before) && !members.changing();
        };
        List.of(bystander, subject).forEach(node -> cluster.link(leader, node).delay(WAY));
        var changing = leader.node();
        Thread.ofVirtual().start(() -> {
            try {
                if (interruption.change() == Change.JOIN) changing.add(subject.id, true, RaftMember.LONG);
                else changing.remove(subject.id, RaftMember.LONG);
            } catch (MembershipException _) {
                // it is interrupted
            }
        });
        assertThat(Polling.until(() -> isAtStep.test(changing.members()), RaftMember.LONG))
                .isTrue();
        var entry = lastIndex(leader);
        if (interruption.atBystander() == 0) cluster.link(leader, bystander).cut();
        if (interruption.atSubject() == 0) cluster.link(leader, subject).cut();
        if (interruption.atBystander() == 1) cutBehind(entry, bystander);
        if (interruption.atSubject() == 2) changing.proposer().propose(new Entry.LevelRaised(1));
        if (interruption.atSubject() > 0) cutBehind(entry + interruption.atSubject() - 1, subject);
        cluster.isolate(leader);
    }

    /// On a busy machine the leader may step down first. That is one more interruption.
    private void cutBehind(long index, RaftMember node) {
        var _ = Polling.until(() -> lastIndex(node) >= index, ARRIVAL_MAX);
        cluster.link(leader, node).cut();
    }

    /// What is still on its way from them is lost.
    private void crash(RaftMember... nodes) {
        for (var node : nodes) cluster.isolate(node);
        List.of(nodes).parallelStream().forEach(RaftMember::crash);
        for (var node : List.of(bystander, subject, dead)) {
            cluster.link(leader, node).delay(Duration.ZERO);
            cluster.link(leader, node).reset();
        }
        cluster.heal();
    }

    private void assertServes(String row) {
        Eventually.await(RaftMember.LONG, "a leader with a final configuration", () -> {
            var node = cluster.leader().node();
            return !node.members().changing()
                    && node.applied().at().index() == node.view().last().index();
        });
        var next = cluster.leader();
        next.execute("INSERT INTO t VALUES (2, 'later')");
        assertThat(next.query("SELECT v FROM t ORDER BY k")).endsWith(row, "row later");
    }

    private static long lastIndex(RaftMember node) {
        return node.node().view().last().index();
    }
}
