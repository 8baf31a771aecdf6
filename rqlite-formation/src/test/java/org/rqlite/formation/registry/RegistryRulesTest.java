// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Formation.LoneFounding;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.VersionedValue;

/// What is decided by the keys, clause by clause.
class RegistryRulesTest {
    private static final UUID OWN = new UUID(1, 1);
    private static final UUID OTHER = new UUID(2, 2);
    private static final LoneFounding FOUNDING = new LoneFounding(OWN, new UUID(3, 3));

    private final RegistryRules voter = rules(true);
    private final RegistryRules learner = rules(false);

    @Test
    void k3OnlyWithBothKeysAbsentDoesAVoterClaim() {
        assertThat(outside(voter, keys("", ""), Optional.empty())).isEqualTo(new Action.Claim(Optional.empty()));
        assertThat(outside(learner, keys("", ""), Optional.empty())).isInstanceOf(Action.Await.class);
        assertThat(outside(voter, keys("", leader("n2")), Optional.empty())).isEqualTo(new Action.Join("n2:4002"));
        assertThat(outside(voter, keys("", "rubbish"), Optional.empty())).isInstanceOf(Action.Await.class);
    }

    @Test
    void k3AClaimCountsOnlyAfterTheWaitAndInTheLifeThatWonIt() {
        var keys = keys(entry(OWN, ClusterEntry.State.FOUNDING), "");

        assertThat(outside(voter, keys, claimed(7, 1000))).isEqualTo(new Action.Settle(Duration.ofSeconds(2)));
        assertThat(outside(voter, keys, claimed(7, 3000)))
                .isEqualTo(new Action.Declare(keys.cluster().orElseThrow()));
        assertThat(outside(voter, keys, Optional.empty())).isEqualTo(new Action.Claim(keys.cluster()));
        assertThat(outside(voter, keys, claimed(6, 3000))).isEqualTo(new Action.Claim(keys.cluster()));
    }

    @Test
    void k4ARecoveredClusterReplacesItsPredecessorUnlessThatKeepsALeader() {
        var formed = entry(OTHER, ClusterEntry.State.FORMED);
        var led = keys(formed, leader("n2"));

        assertThat(voter.recovered(OTHER, keys(formed, ""), Duration.ZERO)).containsInstanceOf(Action.Restore.class);
        assertThat(voter.recovered(OTHER, keys(formed, leader("n1")), Duration.ZERO))
                .containsInstanceOf(Action.Restore.class);
        assertThat(voter.recovered(OTHER, led, Duration.ofSeconds(29))).containsInstanceOf(Action.Await.class);
        assertThat(voter.recovered(OTHER, led, Duration.ofSeconds(30))).isEmpty();
        assertThat(voter.recovered(new UUID(4, 4), keys(formed, ""), Duration.ZERO))
                .isEmpty();
    }

    @Test
    void k3ALeaderThatRegistersMeanwhileEndsAFounding() {
        var keys = keys(entry(OWN, ClusterEntry.State.FOUNDING), leader("n2"));

        assertThat(outside(voter, keys, claimed(7, 3000)))
                .isInstanceOfSatisfying(
                        Action.Await.class,
                        waiting -> assertThat(waiting.reason())
                                .contains("the key rqlite/leader says " + leader("n2"), "delete the key"));
    }

    @Test
    void k1TheOwnClusterIsMadeOnlyOnceTheKeySaysThatItIsFormed() {
        assertThat(outside(voter, keys(entry(OWN, ClusterEntry.State.FORMED), ""), Optional.empty()))
                .isEqualTo(new Action.Found());
        assertThat(outside(voter, keys(entry(OWN, ClusterEntry.State.FORMED), leader("n1")), Optional.empty()))
                .isEqualTo(new Action.Found());
        assertThat(outside(voter, keys(entry(OWN, ClusterEntry.State.FORMED), leader("n2")), Optional.empty()))
                .isEqualTo(new Action.Join("n2:4002"));
    }

    @Test
    void k3AClusterWithoutLeaderIsWaitedForAndTheCureNamed() {
        assertThat(outside(voter, keys(entry(OTHER, ClusterEntry.State.FORMED), ""), Optional.empty()))
                .isInstanceOfSatisfying(
                        Action.Await.class,
                        waiting -> assertThat(waiting.reason())
                                .contains("cluster " + OTHER + " at rqlite has no leader")
                                .contains("rqlited doctor -forget-cluster " + OTHER));
        assertThat(outside(voter, keys(entry(OTHER, ClusterEntry.State.FORMED), leader("n2")), Optional.empty()))
                .isEqualTo(new Action.Join("n2:4002"));
        assertThat(outside(voter, keys(entry(OTHER, ClusterEntry.State.FOUNDING), ""), Optional.empty()))
                .isInstanceOf(Action.Await.class);
        assertThat(outside(voter, keys("rubbish", ""), Optional.empty()))
                .isInstanceOfSatisfying(
                        Action.Await.class,
                        waiting -> assertThat(waiting.reason()).contains("the key rqlite/cluster", "delete it"));
    }

    @Test
    void k3AMemberMakesTheKeyTrueAgain() {
        for (var value : new String[] {
            "", "rubbish", entry(OTHER, ClusterEntry.State.FOUNDING), entry(OWN, ClusterEntry.State.FOUNDING)
        }) {
            var cell = cell(value);
            assertThat(voter.inside(OWN, cell))
                    .as(value)
                    .isInstanceOfSatisfying(
                            Action.Restore.class,
                            restore -> assertThat(restore.expected()).isEqualTo(cell));
        }
        assertThat(voter.inside(OWN, cell(entry(OWN, ClusterEntry.State.FORMED))))
                .isEqualTo(new Action.Keep());
    }

    @Test
    void k4AMemberStopsWhenTheKeyNamesAnotherCluster() {
        assertThat(voter.inside(OWN, cell(entry(OTHER, ClusterEntry.State.FORMED))))
                .isInstanceOfSatisfying(
                        Action.Stop.class,
                        stop -> assertThat(stop.reason())
                                .contains("belongs to cluster " + OWN, "names cluster " + OTHER, "data is unchanged"));
    }

    /// As it was left by rqlite, which knows no leases, or by a node that could get none.
    @Test
    void k3AKeyThatNamesThisVeryNodeHoldsNobodyUp() {
        var past = keys("", leader("n1"));
        assertThat(outside(voter, past, Optional.empty())).isEqualTo(new Action.Claim(Optional.empty()));

        // but rqlite's leader writes its key each ten seconds
        var claim = keys(entry(OWN, ClusterEntry.State.FOUNDING), leader("n1"));
        assertThat(outside(voter, claim, claimed(7, 10_000))).isEqualTo(new Action.Settle(Duration.ofSeconds(5)));
        assertThat(outside(voter, claim, claimed(7, 15_000)))
                .isEqualTo(new Action.Declare(claim.cluster().orElseThrow()));

        assertThat(outside(voter, keys(entry(OTHER, ClusterEntry.State.FORMED), leader("n1")), Optional.empty()))
                .isInstanceOfSatisfying(
                        Action.Await.class,
                        waiting -> assertThat(waiting.reason())
                                .contains("the key rqlite/cluster says {\"cluster_id\":\"" + OTHER)
                                .contains("rqlite/leader names this node itself, which has lost its data")
                                .contains("rqlited doctor -forget-cluster " + OTHER));
    }

    @Test
    void k3AnEmptyLeadersKeyHoldsNobodyUp() {
        var keys = new Keys(Optional.empty(), Optional.of(new VersionedValue("", 7)));

        assertThat(outside(voter, keys, Optional.empty())).isEqualTo(new Action.Claim(Optional.empty()));
    }

    @Test
    void k1AClaimOfWhichNothingComesIsTakenOver() {
        var keys = keys(entry(OTHER, ClusterEntry.State.FOUNDING), "");

        assertThat(voter.outside(keys, Optional.empty(), Duration.ofSeconds(29)))
                .isInstanceOf(Action.Await.class);
        assertThat(voter.outside(keys, Optional.empty(), Duration.ofSeconds(30)))
                .isEqualTo(new Action.Claim(keys.cluster()));
        assertThat(learner.outside(keys, Optional.empty(), Duration.ofSeconds(30)))
                .isInstanceOf(Action.Await.class);
    }

    private static RegistryRules rules(boolean votes) {
        return new RegistryRules(new Peer("n1", "http://n1:4001", "n1:4002", votes), FOUNDING, "rqlite");
    }

    private static Action outside(RegistryRules rules, Keys keys, Optional<RegistryRules.Claimed> claimed) {
        return rules.outside(keys, claimed, Duration.ZERO);
    }

    private static Optional<RegistryRules.Claimed> claimed(long version, long millis) {
        return Optional.of(new RegistryRules.Claimed(version, Duration.ofMillis(millis)));
    }

    private static Keys keys(String cluster, String leader) {
        return new Keys(cell(cluster), cell(leader));
    }

    private static Optional<VersionedValue> cell(String value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(new VersionedValue(value, 7));
    }

    private static String entry(UUID cluster, ClusterEntry.State state) {
        return new ClusterEntry(cluster, "n9", new UUID(5, 5), state).text();
    }

    private static String leader(String id) {
        return new LeaderEntry(id, "http://" + id + ":4001", id + ":4002").text();
    }
}
