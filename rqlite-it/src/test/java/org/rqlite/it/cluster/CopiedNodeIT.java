// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.doctor.Doctor;
import org.rqlite.testkit.Eventually;

/// Copies of the members' data directories, started at other addresses, never take a member's place (S23).
class CopiedNodeIT {
    private static final Duration STALL_AND_START = Duration.ofMinutes(2);
    private static final int START_FAILED = 1;
    private static final int OTHER_CLUSTER = 15;

    @TempDir
    Path folder;

    private List<TestNode> originals = List.of();
    private List<TestNode> copies = List.of();
    private int rows;

    @AfterEach
    void end() {
        originals.forEach(TestNode::close);
        copies.forEach(TestNode::close);
    }

    @Test
    void s23ACopyDoesNotStartBesideItsMemberNorLaterWhileThatIsDown() {
        formAndCopy();
        var original = originals.getFirst();
        var copy = copies.getFirst();

        assertThat(copy.launch().awaitExit()).isEqualTo(START_FAILED);
        assertThat(copy.log()).contains("is a copy, and its node was found running at " + original.raft());
        assertThat(original.terminate()).isZero();
        assertThat(copy.launch().awaitExit()).isEqualTo(START_FAILED);

        original.start();
        assertServes(originals);
    }

    @Tag("full")
    @Test
    void s23TheMessageOfTheCopiesLeadsToAClusterOfTheirOwn() throws Exception {
        formAndCopy();
        copies.forEach(TestNode::launch);
        for (var copy : copies) assertThat(copy.awaitExit()).isEqualTo(START_FAILED);
        var first = copies.getFirst();
        assertThat(first.log()).contains("run \"rqlited recover " + first.data() + "\" on one node");
        assertThat(Doctor.behind().printed(List.of(first.data().toString())).text())
                .contains("is a copy");

        LostMajorityIT.recover(first);
        copies.subList(1, 3).forEach(TestNode::wipe);
        copies.forEach(TestNode::launch);
        copies.forEach(TestNode::awaitReady);
        copies.getLast().execute("INSERT INTO t VALUES ('staging')");

        assertThat(first.query("SELECT a FROM t", ReadLevel.LINEARIZABLE))
                .containsExactly(List.of("production"), List.of("staging"));
        assertServes(originals);
    }

    @Tag("full")
    @Test
    void s23CopiesOfAPausedClusterStopWhenItGoesOn() {
        formAndCopy();
        originals.forEach(TestNode::pause);
        copies.forEach(TestNode::launch);
        for (var copy : copies) Eventually.await(STALL_AND_START, copy::told, copy::ready);
        assertThat(copies.getFirst().log())
                .contains("waiting for an answer from " + originals.getFirst().raft());

        originals.forEach(TestNode::resume);

        for (var copy : copies) assertThat(copy.awaitExit()).as(copy.told()).isEqualTo(OTHER_CLUSTER);
        assertServes(originals);
    }

    @Tag("full")
    @Test
    void s23ACopyThatStoodInForAPausedMemberGivesItsPlaceBack() {
        formAndCopy();
        var original = originals.getLast();
        var copy = copies.getLast();
        restart(original);
        original.pause();
        copy.launch();
        Eventually.await(STALL_AND_START, copy::told, copy::ready);
        assertServes(List.of(originals.get(0), originals.get(1), copy));

        original.resume();

        assertThat(copy.awaitExit()).as(copy.told()).isEqualTo(OTHER_CLUSTER);
        assertServes(originals);
    }

    @Tag("full")
    @Test
    void s23TheDirectoryThatAMoveHasLeftBehindDoesNotTakeTheMemberBack() {
        formAndCopy();
        var left = originals.getLast();
        var moved = copies.getLast();
        assertThat(left.terminate()).isZero();
        moved.wipe();
        copy(left, moved);
        moved.start();
        var members = List.of(originals.get(0), originals.get(1), moved);
        assertServes(members);

        assertThat(left.launch().awaitExit()).as(left.told()).isEqualTo(OTHER_CLUSTER);

        assertThat(left.log()).contains("its node was found running at " + moved.raft());
        assertServes(members);
    }

    @Tag("full")
    @Test
    void s23AnOldMachineThatStartsAgainDoesNotStopTheClusterThatHasMoved() {
        formAndCopy();
        originals.forEach(TestNode::crash);
        var moved = copies.getFirst();
        moved.launch().awaitLog("failed to join").crash(); // its start counter is ahead of the old machine's
        copies.forEach(TestNode::launch);
        copies.forEach(TestNode::awaitReady);

        originals.getFirst().launch();

        moved.awaitLog(
                "another process runs as node 1 at " + originals.getFirst().raft());
        assertServes(copies);
    }

    @Tag("full")
    @Test
    void s23ACopyThatAdvertisesTheAddressOfItsMemberStops() {
        formAndCopy();
        var original = originals.getFirst();
        var copy = copies.getFirst();
        restart(original);

        copy.launchWith("-raft-adv-addr", original.raft(), "-http-adv-addr", original.api());

        assertThat(copy.awaitExit()).as(copy.told()).isEqualTo(OTHER_CLUSTER);
        assertServes(originals);
    }

    /// Nothing tells the two copies from nodes that have moved, and their leader calls the third member for good.
    @Tag("full")
    @Test
    void s23AMemberDoesNotFollowALeaderAmongCopies() {
        formAndCopy();
        for (var original : originals) assertThat(original.terminate()).isZero();
        var staging = copies.subList(0, 2);
        staging.forEach(TestNode::launch);
        staging.forEach(TestNode::awaitReady);
        for (var round = 0; round < 4; round++) { // their term is then the highest
            var leader = staging.stream().filter(node -> node.status().leads()).findFirst();
            leader.ifPresent(node -> node.client().ask(node.client().post("/leader?wait", "")));
            staging.forEach(TestNode::awaitReady);
        }
        staging.getFirst().execute("INSERT INTO t VALUES ('staging')");

        originals.subList(0, 2).forEach(TestNode::launch);
        originals.subList(0, 2).forEach(TestNode::awaitReady);
        originals.getLast().start().awaitLog("is ignored: one of them runs on a copy");

        assertServes(originals);
        staging.getFirst()
                .awaitLog("another process runs as node 1 at "
                        + originals.getFirst().raft());
    }

    @Tag("full")
    @Test
    void theOnlyMemberOfAClusterMayBeCopied() {
        originals = List.of(new TestNode("1", folder.resolve("production")).start());
        copies = List.of(new TestNode("1", folder.resolve("staging")));
        originals.getFirst().execute("CREATE TABLE t AS SELECT 'production' AS a");
        copy(originals.getFirst(), copies.getFirst());

        assertThat(copies.getFirst().start().query("SELECT a FROM t", ReadLevel.LINEARIZABLE))
                .containsExactly(List.of("production"));
    }

    /// As disk snapshots of the running nodes, with a `-join` list of their own.
    private void formAndCopy() {
        originals = listed(TestNode.three(folder.resolve("production")));
        copies = listed(TestNode.three(folder.resolve("staging")));
        originals.forEach(TestNode::launch);
        originals.forEach(TestNode::awaitReady);
        originals.getFirst().execute("CREATE TABLE t (a)");
        assertServes(originals.subList(0, 1));
        originals.forEach(this::awaitRows);
        originals.forEach(TestNode::pause);
        for (var n = 0; n < 3; n++) copy(originals.get(n), copies.get(n));
        originals.forEach(TestNode::resume);
    }

    /// Its start counter then equals the one that its copy gets.
    private static void restart(TestNode original) {
        assertThat(original.terminate()).isZero();
        original.start();
    }

    private static List<TestNode> listed(List<TestNode> nodes) {
        var addresses = nodes.stream().map(TestNode::raft).collect(Collectors.joining(","));
        nodes.forEach(node -> node.flags(List.of("-bootstrap-expect", "3", "-join", addresses)));
        return nodes;
    }

    private static void copy(TestNode from, TestNode to) {
        try (var files = Files.walk(from.data())) {
            Files.createDirectories(to.data().getParent());
            for (var file : files.toList())
                Files.copy(file, to.data().resolve(from.data().relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Each of them takes a write, and then holds the writes of all, and no other.
    private void assertServes(List<TestNode> nodes) {
        for (var node : nodes) {
            var number = ++rows;
            // a leader may be lost at any time after a pause, and the statement may be repeated
            Eventually.passes(() -> node.execute("REPLACE INTO t (rowid, a) VALUES (?, 'production')", number));
        }
        nodes.forEach(this::awaitRows);
    }

    private void awaitRows(TestNode node) {
        Eventually.passes(() -> assertThat(node.query("SELECT a, count(*) FROM t GROUP BY a", ReadLevel.NONE))
                .as(node.told())
                .containsExactly(List.of("production", "" + rows)));
    }
}
