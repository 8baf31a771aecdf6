// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.it.TestNode;
import org.rqlite.it.doctor.Doctor;
import org.rqlite.testkit.Eventually;

/// Nodes with one list whose `-bootstrap-expect` is no majority of it form one cluster, however slow they are (I7).
@Tag("full")
class SmallExpectIT {
    private static final String WARNING = "is no majority of the ";

    private final List<TestNode> nodes = new ArrayList<>();

    @TempDir
    Path home;

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
    }

    @ParameterizedTest
    @CsvSource({"1,3,false", "1,2,true", "2,4,false"})
    void i7FoundersThatStallAreWaitedForAndThenJoined(int expect, int size, boolean byUrls) {
        list(expect, size, node -> byUrls ? "http://" + node.api() : node.raft());
        var founders = nodes.subList(0, expect);
        var later = nodes.subList(expect, 2 * expect);
        founders.forEach(TestNode::launch);
        founders.forEach(TestNode::awaitReady);
        Rows.write(founders.getFirst(), 1, 1);
        founders.forEach(TestNode::pause);

        later.forEach(TestNode::launch);

        var stalled =
                byUrls ? "http://" + nodes.getFirst().api() : nodes.getFirst().raft();
        for (var node : later) {
            node.awaitLog("waiting for an answer from " + stalled);
            assertThat(node.readiness()).contains("waiting for an answer from " + stalled, "take it off the list");
        }
        founders.forEach(TestNode::resume);
        later.forEach(TestNode::awaitReady);
        Rows.await(1, later);
        for (var node : later) assertThat(node.log()).containsOnlyOnce(WARNING + size + " listed nodes");
    }

    @Test
    void i7NodesWhoseAnswersAreSlowFoundOneCluster() {
        try (var cluster = TestCluster.create(ClusterSpec.of(3))) {
            for (var node : cluster.nodes()) {
                cluster.slow(node, Duration.ofMillis(700));
                node.launchWith("-bootstrap-expect", "1", "-join", cluster.addresses());
            }

            Eventually.await(
                    TestNode.READY_MAX,
                    cluster::told,
                    () -> cluster.nodes().stream().anyMatch(node -> node.log().contains("bootstrap successful")));
            cluster.heal();

            areOneCluster(cluster.nodes());
        }
    }

    @ParameterizedTest
    @CsvSource({"1,3", "2,5"})
    void i7NodesThatStartAtOnceFoundOneCluster(int expect, int size) {
        list(expect, size, TestNode::raft);

        nodes.forEach(TestNode::launch);

        areOneCluster(nodes);
    }

    @Test
    void aMajorityDoesNotWaitForAStalledNode() {
        list(2, 3, TestNode::raft);
        nodes.getFirst().launch().awaitLog("failed to notify all targets").pause();
        var others = nodes.subList(1, 3);

        others.forEach(TestNode::launch);

        areOneCluster(others);
        for (var node : others) assertThat(node.log()).doesNotContain(WARNING, "waiting for an answer");
    }

    @Test
    void theDoctorWarnsWithCauseAndCure() {
        var list = list(1, 3, TestNode::raft);

        Doctor.HERE
                .asked(List.of(
                        "-bootstrap-expect",
                        "1",
                        "-join",
                        list,
                        home.resolve("data").toString()))
                .hasWarning("join", "-bootstrap-expect 1 " + WARNING + "3 listed nodes");
    }

    /// Gives all nodes the same flags, and launches none.
    private String list(int expect, int size, Function<TestNode, String> entry) {
        for (var number = 1; number <= size; number++) nodes.add(new TestNode("n" + number, home));
        var list = nodes.stream().map(entry).collect(Collectors.joining(","));
        nodes.forEach(node -> node.flags(List.of("-bootstrap-expect", "" + expect, "-join", list)));
        return list;
    }

    private static void areOneCluster(List<TestNode> nodes) {
        nodes.forEach(TestNode::awaitReady);
        Eventually.passes(() -> assertThat(
                        nodes.stream().map(node -> node.status().clusterId()).distinct())
                .hasSize(1)
                .doesNotContain(""));
    }
}
