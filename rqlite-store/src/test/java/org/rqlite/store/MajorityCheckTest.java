// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Formation;
import org.rqlite.api.RefusedException;

/// No change of members leaves a cluster in which the voters that answer are no majority (S21).
class MajorityCheckTest {
    private static final Duration WAIT = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    private StoreCluster cluster;
    private ClusterNode leader;
    private List<ClusterNode> followers;

    @AfterEach
    void end() {
        cluster.close();
    }

    @Test
    void s21AHealthyVoterStaysUntilTheSilentOneIsRemoved() {
        form(3);
        var healthy = followers.get(0);
        var silent = followers.get(1);
        silent.crash();

        for (var asked : List.of(leader, healthy)) {
            for (var gone : List.of(leader, healthy)) {
                assertThatThrownBy(() -> remove(asked, gone))
                        .isInstanceOf(RefusedException.class)
                        .hasMessage(
                                "cannot remove node %s: node %s at %s does not answer, so only 1 of the 2 remaining"
                                        + " voters would answer, and the cluster would stop: start it, or remove it first",
                                gone.id, silent.id, silent.address());
            }
        }
        assertThat(leader.leads()).isTrue();
        assertThat(StoreCluster.memberIds(leader)).hasSize(3);

        remove(leader, silent);
        remove(leader, healthy);
        assertThat(leader.execute("CREATE TABLE t(x)")).hasSize(1);
        assertThat(StoreCluster.memberIds(leader)).containsExactly(leader.id);
    }

    @Tag("full")
    @Test
    void s21AVoterThatHasLostItsDiskDoesNotCountAsAnswering() {
        form(3);
        var wiped = followers.get(1);
        wiped.crash();
        wiped.wipe();
        wiped.open();

        assertThatThrownBy(() -> remove(leader, followers.get(0)))
                .hasMessageContaining("node " + wiped.id + " at " + wiped.address() + " does not answer");
    }

    @Tag("full")
    @Test
    void s21OfTwoRemovalsAtOnceTheSecondIsJudgedAfterTheFirst() {
        form(5);
        followers.get(3).crash();
        remove(leader, followers.get(2)); // three of four answer: one more may go, but not two

        var refusals = followers.subList(0, 2).stream()
                .map(gone -> CompletableFuture.supplyAsync(
                        () -> catchThrowable(() -> remove(leader, gone)), Thread.ofVirtual()::start))
                .toList();

        assertThat(refusals.stream().map(CompletableFuture::join).filter(Objects::nonNull))
                .singleElement()
                .isInstanceOf(RefusedException.class);
        assertThat(leader.execute("CREATE TABLE t(x)")).hasSize(1);
    }

    @Tag("full")
    @Test
    void s21ANodeThatWouldLeaveAtItsStopStaysAMember() {
        form(3);
        var leaving = followers.get(0);
        leaving.close();
        leaving.configured = config -> config.with(new StoreConfig.Ending(true, true));
        leaving.open();
        cluster.awaitMembers(3);
        followers.get(1).crash();

        try (var log = new TakenLog("org.rqlite.store.wiring.StopSteps")) {
            leaving.close();

            assertThat(log.about("cannot remove node " + leaving.id + ": node " + followers.get(1).id))
                    .hasSize(1);
        }
        followers.get(1).open();
        assertThat(StoreCluster.memberIds(cluster.awaitLeader())).hasSize(3);
    }

    /// The leader has not noticed yet that it has lost its majority.
    @Tag("full")
    @Test
    void s21NoNodeIsAddedWithoutAMajority() {
        var late = Duration.ofSeconds(20);
        var times = new StoreConfig.Raft(late, late, Duration.ofSeconds(10), Duration.ofMillis(50));
        form(StoreCluster.formed(folder, 3, config -> config.with(times)));
        var newcomer = cluster.add().open();
        followers.forEach(cluster::isolate);

        var outcome = newcomer.store().formation().join(leader.address(), WAIT);

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Formation.JoinOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).contains("so the cluster has no majority"));
    }

    private void form(int size) {
        form(StoreCluster.calm(folder, size));
    }

    private void form(StoreCluster formed) {
        cluster = formed;
        leader = cluster.awaitLeader();
        followers = cluster.running().filter(node -> node != leader).toList();
    }

    private static void remove(ClusterNode asked, ClusterNode gone) {
        asked.store().services().cluster().remove(gone.id, WAIT);
    }
}
