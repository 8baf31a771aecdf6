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
    private List<FormingNode> three;
    private String list;
    private String[] flags;

    @BeforeAll
    void form(@TempDir Path folder) {
        home = folder;
        three = FormingNode.three(home);
        list = three.stream().map(FormingNode::raft).collect(Collectors.joining(","));
        flags = new String[] {"-bootstrap-expect", "3", "-join", list};
        launchAll();
    }

    @AfterAll
    void stop() {
        three.forEach(FormingNode::close);
    }

    /// In a method of its own, so that it hides no failure.
    @AfterEach
    void sendGuestsAway() {
        var members = three.getFirst().get("/nodes?nonvoters");
        for (var guest : List.of("4", "5", "replica")) {
            if (members.contains("\"" + guest + "\":{")) leader().remove(guest);
        }
    }

    private void launchAll() {
        three.forEach(node -> node.launch(flags));
        three.forEach(FormingNode::awaitReady);
    }

    @Test
    void anyNodeTakesWritesAndSaysWhoServedThem() {
        var leader = leader();

        three.getFirst().post("/db/execute", "[\"CREATE TABLE t (a INTEGER)\"]");
        for (var node : three) {
            var written = node.post("/db/execute", "[\"INSERT INTO t VALUES (" + node.id() + ")\"]");
            assertThat(written.body()).contains("\"rows_affected\":1");
            assertThat(written.headers().firstValue("X-Rqlite-Served-By"))
                    .contains(node == leader ? node.api() : leader.raft());
        }

        for (var node : three) {
            assertThat(node.get("/db/query?level=linearizable&q=SELECT%20count(*),%20sum(a)%20FROM%20t"))
                    .contains("[[3,6]]");
        }
    }

    @Test
    void aClientThatAsksForItIsSentToTheLeader() {
        var leader = leader();
        var follower = followerOf(leader);

        var answer = follower.post("/db/execute?redirect", "[\"CREATE TABLE sent (a INTEGER)\"]");

        assertThat(answer.statusCode()).isEqualTo(301);
        assertThat(answer.headers().firstValue("Location")).contains("http://" + leader.api() + "/db/execute?redirect");
        assertThat(leader.post("/db/execute?redirect", "[\"CREATE TABLE sent (a INTEGER)\"]")
                        .statusCode())
                .isEqualTo(200);
        assertThat(follower.get("/leader")).contains("\"id\":\"" + leader.id() + "\"");
    }

    @Test
    void theSameCommandLineAgainIsHarmless() {
        var cluster = three.getFirst().get("/status?key=store.cluster_id");
        three.getFirst().post("/db/execute", "[\"CREATE TABLE kept (a INTEGER)\",\"INSERT INTO kept VALUES (7)\"]");

        three.getLast().kill();
        three.getLast().launch(flags).awaitReady();
        three.forEach(node -> assertThat(node.terminate()).isZero());
        launchAll();

        for (var node : three) {
            assertThat(node.get("/status?key=store.cluster_id")).isEqualTo(cluster);
            assertThat(node.get("/db/query?level=linearizable&q=SELECT%20a%20FROM%20kept"))
                    .contains("[[7]]");
        }
    }

    @Test
    void aLaterNodeWithTheSameCommandLineJoins() {
        try (var fourth = new FormingNode("4", home)) {
            fourth.launch(flags).awaitReady().awaitLog("succeeded directly joining cluster via node at");

            assertThat(fourth.log()).contains(" as VOTER\n");
            assertThat(fourth.get("/nodes")).contains("\"4\":{").doesNotContain("\"reachable\":false");
        }
    }

    @Test
    void aReadReplicaJoinsAndIsShownOnDemandOnly() {
        three.getFirst().post("/db/execute", "[\"CREATE TABLE read (a INTEGER)\",\"INSERT INTO read VALUES (7)\"]");

        try (var replica = new FormingNode("replica", home)) {
            replica.launch("-raft-non-voter", "-join", list).awaitReady().awaitLog("successfully joined cluster at ");

            assertThat(replica.get("/nodes")).doesNotContain("replica");
            assertThat(replica.get("/nodes?nonvoters"))
                    .containsPattern("\"id\":\"replica\"[^}]*\"voter\":false,\"reachable\":true");
            Eventually.await(
                    Duration.ofSeconds(20),
                    () -> "the row on the replica",
                    () -> replica.get("/db/query?level=none&q=SELECT%20a%20FROM%20read")
                            .contains("[[7]]"));
        }
    }

    @Test
    void aNodeLeavesItsClusterWhenItIsToldTo() {
        try (var fifth = new FormingNode("5", home)) {
            fifth.launch("-raft-cluster-remove-shutdown", "-join", list).awaitReady();

            assertThat(fifth.terminate()).isZero();

            assertThat(fifth.log()).contains("removed this node successfully from cluster before shutdown");
            assertThat(three.getFirst().get("/nodes")).doesNotContain("\"5\":{");
            assertThat(fifth.launch("-join", list).awaitReady().get("/nodes")).contains("\"5\":{");
        }
    }

    @Test
    void aLeaderHandsOverBeforeItStops() {
        var leader = leader();
        var other = followerOf(leader);
        other.post("/db/execute", "[\"CREATE TABLE handed (a INTEGER)\"]");

        assertThat(leader.terminate()).isZero();

        assertThat(leader.log()).contains("stepping down as Leader before shutdown");
        assertThat(other.post("/db/execute?timeout=2s", "[\"INSERT INTO handed VALUES (1)\"]")
                        .body())
                .contains("\"rows_affected\":1");
        leader.launch(flags).awaitReady();
    }

    private FormingNode leader() {
        var id = three.getFirst().leader();
        return three.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    private FormingNode followerOf(FormingNode leader) {
        return three.stream().filter(node -> node != leader).findFirst().orElseThrow();
    }
}
