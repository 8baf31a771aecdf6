// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;
import org.rqlite.it.doctor.Doctor;

/// One member of a cluster of three comes back with damaged files, and nobody writes meanwhile.
class DamagedMemberIT {
    private static final int ROWS = 30;

    @Test
    void aMemberWithAGarbledLogHealsFromTheOthersEvenWithoutJoinS1() throws IOException {
        try (var cluster = withRows()) {
            var node = cluster.followers().getFirst();
            node.crash();
            garbleLog(node);
            node.flags(List.of());

            cluster.restart(node);

            Rows.await(ROWS, cluster.nodes());
            assertThat(node.log()).contains("is damaged at byte", "moved to " + node.data() + "/replaced-1");
            assertThat(node.data().resolve("rejoin")).doesNotExist();
            assertThat(node.log()).as("expected events get one line").doesNotContain("Exception", "\tat ");
        }
    }

    @Tag("full")
    @Test
    void aMemberThatHasLostItsIdentityOrItsLogHealsS1() throws IOException {
        try (var cluster = withRows()) {
            var node = cluster.leader();
            node.crash();
            Files.writeString(node.data().resolve("node.json"), "");
            cluster.restart(node);
            Rows.await(ROWS, List.of(node));

            node.terminate();
            TestNode.delete(node.data().resolve("raft"));
            Doctor.beside(node).asked(List.of(node.data().toString())).hasWarning("data-folder", "the log is missing");
            cluster.restart(node);

            Rows.write(node, ROWS + 1, ROWS + 1);
            Rows.await(ROWS + 1, cluster.nodes());
        }
    }

    @Tag("full")
    @Test
    void withoutALeaderADamagedMemberKeepsItsFilesAndIsToldToJoin() throws IOException {
        try (var cluster = withRows()) {
            var node = cluster.node(1);
            cluster.nodes().forEach(TestNode::crash);
            garbleLog(node);
            node.flags(List.of("-bootstrap-expect-timeout", "2s"));

            Doctor.beside(node).asked(List.of(node.data().toString())).hasError("data-folder", "is damaged at byte");
            assertThat(node.launch().awaitExit()).isEqualTo(1);

            assertThat(node.log())
                    .contains("the other members have no leader", "start it with -join ", "do not load a backup");
            assertThat(node.data().resolve("replaced-1")).doesNotExist();
        }
    }

    @Tag("full")
    @Test
    void aFollowerWhoseLogWasCutShortCatchesUp() throws IOException {
        try (var cluster = withRows()) {
            var node = cluster.followers().getFirst();
            node.crash();
            var bytes = Files.readAllBytes(segment(node));
            Files.write(segment(node), Arrays.copyOf(bytes, middleRow(bytes)));

            cluster.restart(node);

            Rows.await(ROWS, List.of(node));
        }
    }

    private static TestCluster withRows() {
        var cluster = TestCluster.start(3);
        try {
            Rows.write(cluster.leader(), 1, ROWS);
            Rows.await(ROWS, cluster.nodes());
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private static void garbleLog(TestNode node) throws IOException {
        var bytes = Files.readAllBytes(segment(node));
        bytes[middleRow(bytes)] ^= 1;
        Files.write(segment(node), bytes);
    }

    private static int middleRow(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1).indexOf("row 15.");
    }

    /// The segment that holds the middle row; a change of leader may have begun another one.
    private static Path segment(TestNode node) throws IOException {
        try (var files = Files.walk(node.data().resolve("raft"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (middleRow(Files.readAllBytes(file)) >= 0) return file;
            }
        }
        throw new AssertionError("no segment holds the row");
    }
}
