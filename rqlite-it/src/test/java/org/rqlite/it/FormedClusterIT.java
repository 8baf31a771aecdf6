// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.Eventually;

/// Three nodes that formed from one command line: who serves, who comes, who goes. Each test leaves the three as it
/// found them.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FormedClusterIT {
    private Path home;
    private List<TestNode> three;
    private String list;
    private String[] flags;

    @BeforeAll
    void form(@TempDir Path folder) {
        home = folder;
        three = TestNode.three(home);
        list = three.stream().map(TestNode::raft).collect(Collectors.joining(","));
        flags = new String[] {"-bootstrap-expect", "3", "-join", list};
        launchAll();
    }

    @AfterAll
    void stop() {
        three.forEach(TestNode::close);
    }

    /// In a method of its own, so that it hides no failure.
    @AfterEach
    void sendGuestsAway() {
        var members = three.getFirst().client().body("/nodes?nonvoters");
        for (var guest : List.of("4", "5", "replica")) {
            if (!members.contains("\"" + guest + "\":{")) continue;
            assertThat(leader().client().told("DELETE /remove", "{\"id\":\"" + guest + "\"}"))
                    .isEqualTo("200 ");
        }
    }

    private void launchAll() {
        three.forEach(node -> node.launchWith(flags));
        three.forEach(TestNode::awaitReady);
    }

    @Test
    void anyNodeTakesWritesAndSaysWhoServedThem() {
        var leader = leader();

        three.getFirst().client().send("/db/execute", "[\"CREATE TABLE t (a INTEGER)\"]");
        for (var node : three) {
            var written = node.client().send("/db/execute", "[\"INSERT INTO t VALUES (" + node.id() + ")\"]");
            assertThat(written.body()).contains("\"rows_affected\":1");
            assertThat(written.headers().firstValue("X-Rqlite-Served-By"))
                    .contains(node == leader ? node.api() : leader.raft());
        }

        for (var node : three) {
            assertThat(node.client().body("/db/query?level=linearizable&q=SELECT%20count(*),%20sum(a)%20FROM%20t"))
                    .contains("[[3,6]]");
        }
    }

    @Test
    void theSameCommandLineAgainIsHarmless() {
        var cluster = three.getFirst().client().body("/status?key=store.cluster_id");
        three.getFirst()
                .client()
                .send("/db/execute", "[\"CREATE TABLE kept (a INTEGER)\",\"INSERT INTO kept VALUES (7)\"]");

        three.getLast().crash();
        three.getLast().launchWith(flags).awaitReady();
        three.forEach(node -> assertThat(node.terminate()).isZero());
        launchAll();

        for (var node : three) {
            assertThat(node.client().body("/status?key=store.cluster_id")).isEqualTo(cluster);
            assertThat(node.client().body("/db/query?level=linearizable&q=SELECT%20a%20FROM%20kept"))
                    .contains("[[7]]");
        }
    }

    @Test
    void aLaterNodeWithTheSameCommandLineJoins() {
        try (var fourth = new TestNode("4", home)) {
            fourth.launchWith(flags).awaitReady().awaitLog("succeeded directly joining cluster via node at");

            assertThat(fourth.log()).contains(" as VOTER\n");
            assertThat(fourth.client().body("/nodes")).contains("\"4\":{").doesNotContain("\"reachable\":false");
        }
    }

    @Test
    void aReadReplicaJoinsAndIsShownOnDemandOnly() {
        three.getFirst()
                .client()
                .send("/db/execute", "[\"CREATE TABLE read (a INTEGER)\",\"INSERT INTO read VALUES (7)\"]");

        try (var replica = new TestNode("replica", home)) {
            replica.launchWith("-raft-non-voter", "-join", list)
                    .awaitReady()
                    .awaitLog("successfully joined cluster at ");

            assertThat(replica.client().body("/nodes")).doesNotContain("replica");
            assertThat(replica.client().body("/nodes?nonvoters"))
                    .containsPattern("\"id\":\"replica\"[^}]*\"voter\":false,\"reachable\":true");
            Eventually.await(
                    Duration.ofSeconds(20),
                    () -> "the row on the replica",
                    () -> replica.client()
                            .body("/db/query?level=none&q=SELECT%20a%20FROM%20read")
                            .contains("[[7]]"));
        }
    }

    @Test
    void aNodeLeavesItsClusterWhenItIsToldTo() {
        try (var fifth = new TestNode("5", home)) {
            fifth.launchWith("-raft-cluster-remove-shutdown", "-join", list).awaitReady();

            assertThat(fifth.terminate()).isZero();

            assertThat(fifth.log()).contains("removed this node successfully from cluster before shutdown");
            assertThat(three.getFirst().client().body("/nodes")).doesNotContain("\"5\":{");
            assertThat(fifth.launchWith("-join", list).awaitReady().client().body("/nodes"))
                    .contains("\"5\":{");
        }
    }

    @Test
    void aLeaderHandsOverBeforeItStops() {
        var leader = leader();
        var other = followerOf(leader);
        other.client().send("/db/execute", "[\"CREATE TABLE handed (a INTEGER)\"]");

        var before = leader.log().length();
        assertThat(leader.terminate()).isZero();

        assertThat(leader.log().substring(before)).contains("stepping down as Leader before shutdown");
        assertThat(other.client()
                        .send("/db/execute", "[\"INSERT INTO handed VALUES (1)\"]")
                        .body())
                .contains("\"rows_affected\":1");
        leader.launchWith(flags).awaitReady();
    }

    private TestNode leader() {
        var id = three.getFirst()
                .client()
                .body("/status?key=store.leader.node_id")
                .replace("\"", "");
        return three.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    private TestNode followerOf(TestNode leader) {
        return three.stream().filter(node -> node != leader).findFirst().orElseThrow();
    }
}
