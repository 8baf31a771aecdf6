// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each mistake that people make with clusters has a line in the log that says what is wrong and what to do.
class ClusterMistakesIT {
    private static final String DIFFERS = "node %d at %s is started with -bootstrap-expect=%d, this node with"
            + " -bootstrap-expect=%d: start all with the same value";

    private static TestNode founder; // a cluster of one, which turns away the nodes of all tests

    @TempDir
    Path home;

    private List<TestNode> three;

    @BeforeAll
    static void found(@TempDir Path folder) {
        founder = new TestNode("1", folder).start();
    }

    @AfterAll
    static void end() {
        founder.close();
    }

    @BeforeEach
    void place() {
        three = TestNode.three(home);
    }

    @AfterEach
    void stop() {
        three.forEach(TestNode::close);
    }

    @Tag("full")
    @Test
    void onlyThisNodeInTheList() {
        var node = three.getFirst();

        node.launchWith("-bootstrap-expect", "3", "-join", node.raft())
                .awaitLog("-join names only this node, [" + node.raft() + "]: it contacts no other node");
    }

    @Tag("full")
    @Test
    void noListAtAllFoundsNoClusterOfOne() {
        var node = three.getFirst().launchWith("-bootstrap-expect", "3");

        assertThat(node.awaitExit()).isEqualTo(1);
        assertThat(node.log())
                .contains("clustering failure: -bootstrap-expect 3 without -join or -disco-mode would make a cluster of"
                        + " this node alone: give every node the same -join list of all 3, or leave the flag out");
        node.launchWith().awaitReady(); // nothing was founded, and so it still can be
    }

    @Tag("full")
    @Test
    void twoFoundersWithOneId() {
        try (var twin = new TestNode("1", home.resolve("twin"))) {
            var list = three.getFirst().raft() + "," + twin.raft();
            three.getFirst().launchWith("-bootstrap-expect", "2", "-join", list);

            twin.launchWith("-bootstrap-expect", "2", "-join", list)
                    .awaitLog("node id 1 is also the id of the node at "
                            + three.getFirst().raft() + ": give each node its own -node-id");
        }
    }

    @Tag("full")
    @Test
    void anAddressThatResolvesToNothing() {
        three.getFirst()
                .launchWith("-bootstrap-expect", "2", "-join", "no-such-host.invalid:4002")
                .awaitLog("cannot resolve no-such-host.invalid: no such host, check the name and this machine's DNS");
    }

    @Test
    void aNodeToNodePortWrittenAsAUrl() {
        three.get(1)
                .launchWith("-join", "http://" + founder.raft())
                .awaitLog("http://" + founder.raft() + " is a node-to-node port, not an HTTP API: write it as "
                        + founder.raft() + ", or name the HTTP port");
    }

    @Tag("full")
    @Test
    void anHttpPortWrittenAsANodeToNodePortWorksAndIsNoted() {
        var first = three.getFirst().start();

        three.get(1)
                .launchWith("-join", first.api())
                .awaitReady()
                .awaitLog(first.api() + " is the HTTP API of the node at " + first.raft());
        first.awaitLog("node with ID 2, at " + three.get(1).raft() + ", joined successfully as voter, voters=[1 2]");
    }

    @Tag("full")
    @Test
    void theOnlyNodeOfAClusterJoinsNoOther() {
        var node = three.get(1);
        node.start().terminate();

        node.launchWith("-join", founder.raft());

        assertThat(node.awaitExit()).isEqualTo(1);
        assertThat(node.log())
                .contains("clustering failure: node is the only node in a single-node cluster, joining other clusters"
                        + " not supported: start it without -join");
    }

    @Tag("full")
    @Test
    void aLearnerWithNobodyToLearnFrom() {
        var node = three.getFirst().launchWith("-raft-non-voter");

        assertThat(node.awaitExit()).isEqualTo(1);
        assertThat(node.log())
                .contains("clustering failure: cannot create a new non-voting node without joining it to an existing"
                        + " cluster");
    }

    @Tag("full")
    @Test
    void nobodyToJoin() {
        var node = three.getFirst()
                .launchWith("-join", three.get(1).raft(), "-join-attempts", "2", "-join-interval", "1s");

        assertThat(node.awaitExit()).isEqualTo(1);
        assertThat(node.log())
                .contains("failed to join cluster at [" + three.get(1).raft() + "], sleeping 1s before retry")
                .contains("failed to join cluster at [" + three.get(1).raft() + "], after 2 attempt(s)")
                .contains("clustering failure: failed to join cluster: failed to join cluster");
    }

    @Test
    void differingNumbersOfFounders() {
        var list = three.getFirst().raft() + "," + three.get(1).raft();
        three.get(0).launchWith("-bootstrap-expect", "3", "-join", list);

        three.get(1).launchWith("-bootstrap-expect", "2", "-join", list);

        three.get(1).awaitLog(DIFFERS.formatted(1, three.get(0).raft(), 3, 2));
        three.get(0).awaitLog(DIFFERS.formatted(2, three.get(1).raft(), 2, 3));
    }

    @Test
    void differingForeignKeysAtAFounding() {
        var list = three.get(0).raft() + "," + three.get(1).raft();
        three.get(0).launchWith("-bootstrap-expect", "2", "-join", list);

        three.get(1)
                .launchWith("-fk", "-bootstrap-expect", "2", "-join", list)
                .awaitLog("the cluster has -fk=false, node 2 is started with -fk=true: start it with -fk=false");
    }

    @Test
    void aNodeIdThatIsTaken() {
        try (var twin = new TestNode("1", home.resolve("twin"))) {

            twin.launchWith("-join", founder.raft()).awaitLog("failed to join via node at " + founder.raft() + ": ");

            assertThat(twin.log()).contains("node id 1 is also the id of the node at " + founder.raft());
        }
    }

    @Tag("full")
    @Test
    void aMemberOfAnotherCluster() {
        var other = three.get(1).start();
        three.get(2).launchWith("-join", other.raft()).awaitReady();
        three.get(2).terminate();

        three.get(2)
                .launchWith("-join", founder.raft())
                .awaitLog("failed to join via node at " + founder.raft() + ": ");
        assertThat(three.get(2).log()).contains("already member of another cluster: this node belongs to ");
    }
}
