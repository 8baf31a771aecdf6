// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rqlite.testkit.Eventually;

/// Three nodes, one command line: how they get into a cluster, again and again.
class ClusterFormsIT {
    @TempDir
    Path home;

    private List<TestNode> three;

    /// The forms of `-join` (A10).
    enum Form {
        NODE_TO_NODE,
        HTTP_URL,
        HTTP_BARE;

        private String target(TestNode node) {
            return switch (this) {
                case NODE_TO_NODE -> node.raft();
                case HTTP_URL -> "http://" + node.api();
                case HTTP_BARE -> node.api();
            };
        }

        private String[] flags(List<TestNode> nodes) {
            var list = nodes.stream().map(this::target).collect(Collectors.joining(","));
            return new String[] {"-bootstrap-expect", Integer.toString(nodes.size()), "-join", list};
        }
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
    @ParameterizedTest
    @EnumSource
    void threeNodesFormFromOneCommandLineA10(Form form) {
        form(form.flags(three));

        assertThat(three.get(0).client().body("/nodes"))
                .contains("\"1\":{", "\"2\":{", "\"3\":{")
                .doesNotContain("\"reachable\":false");
        for (var node : three) {
            node.awaitLog("node HTTP API available at http://" + node.api());
            assertThat(node.log())
                    .containsPattern("boot operation marked done|succeeded directly joining cluster via node at");
        }
    }

    @Test
    void nodesJoinOneThatStartedAlone() {
        three.getFirst().start();

        for (var node : three.subList(1, 3)) {
            node.launchWith("-join", "http://" + three.getFirst().api())
                    .awaitReady()
                    .awaitLog(
                            "successfully joined cluster at " + three.getFirst().raft());
        }

        assertThat(three.getLast().client().body("/nodes")).contains("\"1\":{", "\"2\":{", "\"3\":{");
        assertThat(three.getFirst().log()).contains("bootstrapping single new node");
    }

    @Test
    void httpAnswersWhileTheNodeWaitsForOthersAndSaysForWhom() {
        var node = three.getFirst().launchWith(Form.NODE_TO_NODE.flags(three));
        Eventually.await(Duration.ofSeconds(30), node::log, () -> node.client().status("/readyz?noleader") == 200);
        node.awaitLog("failed to notify all targets: [");

        assertThat(node.client().status("/readyz")).isEqualTo(503);
        assertThat(node.client().body("/readyz"))
                .startsWith("[+]node ok\n[+]leader does not exist\n")
                .contains("of 3");
        assertThat(node.client().body("/nodes")).isEqualTo("{}");
        var written = node.client().send("/db/execute", "[\"CREATE TABLE t (a INTEGER)\"]");
        assertThat(written.statusCode()).isEqualTo(503);
        assertThat(written.body()).isEqualTo("leader not found\n");
        assertThat(node.log()).doesNotContain("node HTTP API available");

        assertThat(node.terminate()).isEqualTo(1);
        assertThat(node.log()).contains("clustering failure: boot canceled");
    }

    @Test
    void givesUpWhenTheTimeIsOver() {
        var node = three.getFirst();
        node.launchWith(
                Stream.concat(Stream.of(Form.NODE_TO_NODE.flags(three)), Stream.of("-bootstrap-expect-timeout", "2s"))
                        .toArray(String[]::new));

        assertThat(node.awaitExit()).isEqualTo(1);
        assertThat(node.log()).contains("clustering failure: boot timeout");
    }

    private void form(String... flags) {
        three.forEach(node -> node.launchWith(flags));
        three.forEach(TestNode::awaitReady);
    }
}
