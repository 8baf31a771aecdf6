// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.rqlite.testkit.Eventually;

/// Clusters that form by a real Consul and a real etcd, whatever happens to nodes and store (K1-K4).
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RegistryClusterContract {
    private static final Duration KEY_MAX = Duration.ofSeconds(30);

    private RegistryMode mode;
    private Scenario scenario; // formed once, whole before each test

    /// A store of its own, not known to any node yet.
    abstract RegistryMode start();

    @BeforeAll
    void form() {
        mode = start();
        scenario = new Scenario(mode);
        System.out.printf(
                "%s: ready after ms formed=%d%n",
                mode.mode(), scenario.allAtOnce().toMillis());
    }

    @AfterAll
    void close() {
        if (scenario != null) scenario.close();
        if (mode != null) mode.close();
    }

    @BeforeEach
    void mend() {
        scenario.cluster().mend();
        leaderIsRegistered(mode, scenario);
    }

    @Test
    void comesBackFromAMoveAndALostDiskK1() {
        var moved = scenario.moveAll();
        leaderIsRegistered(mode, scenario);
        var wiped = scenario.wipeOne(2);
        System.out.printf("%s: ready after ms moved=%d wiped=%d%n", mode.mode(), moved.toMillis(), wiped.toMillis());
    }

    @Test
    void formsInAnyOrderAndTheKeyFollowsTheLeaderK2() {
        var seed = Long.getLong("rqlite.seed", System.nanoTime());
        try (var store = start();
                var fresh = new Scenario(store)) {
            var late = fresh.apart(Duration.ofSeconds(5), Duration.ofSeconds(20), seed);
            leaderIsRegistered(store, fresh);

            var cluster = fresh.cluster();
            var old = cluster.leader();
            cluster.crash(old);
            cluster.awaitLeaderOtherThan(old);
            var elected = System.nanoTime();
            Eventually.await(
                    Duration.ofSeconds(5),
                    () -> "the key names the new leader, seed=" + seed + " " + store.get("leader"),
                    // whoever leads now: a busy machine may have had another elected
                    () -> cluster.leaderNow()
                            .filter(leader -> store.names(leader.number()))
                            .isPresent());
            System.out.printf(
                    "%s: ready after ms late=%d; key current after ms=%d seed=%d%n",
                    store.mode(), late.toMillis(), (System.nanoTime() - elected) / 1_000_000, seed);
            cluster.restart(old);
            fresh.whole();
        }
    }

    @Test
    void keysThatAPersonTookAwayOrSpoiledComeBackK3() {
        var cluster = mode.get("cluster").orElseThrow();
        for (var key : List.of("cluster", "leader")) {
            mode.delete(key);
            comesBack(mode, key);
            mode.put(key, "rubbish");
            comesBack(mode, key);
        }
        assertThat(mode.get("cluster").orElseThrow()).contains(idIn(cluster)).contains("formed");
        leaderIsRegistered(mode, scenario);
        scenario.whole();
    }

    @Test
    void aClusterThatIsDownIsNotFoundedAgainByAnEmptyNodeK1() {
        var before = mode.get("cluster").orElseThrow();
        var cluster = scenario.cluster();
        cluster.nodes().forEach(cluster::crash);
        Eventually.await(
                KEY_MAX,
                () -> "the dead leader's key goes away",
                () -> mode.get("leader").isEmpty());

        var first = cluster.node(3);
        cluster.wipe(first);
        var said = first.log().length();
        first.launch();
        Eventually.await(
                KEY_MAX,
                () -> "it says what it waits for" + first.told(),
                () -> first.log().substring(said).contains("has no leader now"));
        assertThat(mode.get("cluster")).contains(before);
        assertThat(first.ready()).isFalse();

        cluster.node(1).launch();
        cluster.node(2).launch();
        scenario.whole();
        assertThat(mode.get("cluster")).contains(before);
    }

    private static void leaderIsRegistered(RegistryMode mode, Scenario scenario) {
        Eventually.await(
                KEY_MAX,
                () -> "the key names the leader: " + mode.get("leader"),
                () -> mode.names(scenario.cluster().leader().number()));
        assertThat(mode.get("cluster").orElseThrow()).contains("\"state\":\"formed\"");
    }

    private static void comesBack(RegistryMode mode, String key) {
        Eventually.await(
                KEY_MAX,
                () -> key + " is as it was: " + mode.get(key),
                () -> mode.get(key).filter(value -> value.startsWith("{")).isPresent());
    }

    private static String idIn(String entry) {
        return entry.replaceFirst(".*\"cluster_id\":\"([^\"]*)\".*", "$1");
    }
}
