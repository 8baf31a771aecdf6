// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.Verification.Difference;
import org.rqlite.api.Verification.Report;
import org.rqlite.api.Verification.State;
import org.rqlite.api.metrics.Sample;
import org.rqlite.store.disk.ForgedDatabase;

/// Databases that differ although each is sound by itself.
@Tag("full")
class VerificationTest {
    private static final Duration WAIT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void equalNodesAreEqualThroughAnyNode() {
        try (var cluster = cluster(3)) {
            for (var node : cluster.nodes()) {
                var report = verify(node);

                assertThat(report.state()).as("%s", report).isEqualTo(State.EQUAL);
                assertThat(report.rows()).isGreaterThan(1000);
                assertThat(report.silent()).isEmpty();
            }
        }
    }

    @Test
    void aFollowerThatDiffersEndsAndComesBackEqualWhileClientsWrite() throws Exception {
        try (var cluster = cluster(3)) {
            var different = cluster.nodes().stream()
                    .filter(node -> !node.leads())
                    .findFirst()
                    .orElseThrow();
            var written = new AtomicInteger();
            var writing = new AtomicBoolean(true);
            var writer = Thread.ofVirtual().start(() -> write(cluster, different, writing, written));
            forge(different);

            var report = verify(cluster.awaitLeader());

            assertThat(report.state()).as("%s", report).isEqualTo(State.DIFFERENT);
            assertThat(report.differences()).containsExactly(new Difference("t", "", "", List.of(different.id)));
            StoreCluster.eventually(() -> assertThat(different.halts)
                    .singleElement()
                    .asString()
                    .startsWith("DIFFERENT the database of this node"));
            different.crash();
            different.halts.clear();
            different.open();
            writing.set(false);
            writer.join();
            cluster.awaitEverywhere("SELECT count(*) FROM w", "row " + written.get());
            assertThat(verify(cluster.awaitLeader()).state()).isEqualTo(State.EQUAL);
            assertThat(different.local("SELECT x FROM t WHERE rowid = 500")).endsWith("row 500");
            assertThat(different.folder.resolve("differing.sqlite")).exists();
            assertThat(different.openings).singleElement().asString().contains("differs from those of the majority");
            assertThat(different.halts).isEmpty();
        }
    }

    @Test
    void aLeaderThatDiffersHandsOverFirst() throws Exception {
        try (var cluster = cluster(3)) {
            var different = cluster.awaitLeader();
            forge(different);
            lead(cluster, different);

            var report = verify(different);

            assertThat(report.state()).as("%s", report).isEqualTo(State.DIFFERENT);
            var next = cluster.awaitLeaderOtherThan(different);
            StoreCluster.eventually(() -> assertThat(different.halts).hasSize(1));
            different.crash();
            different.halts.clear();
            different.open();
            awaitShownEverywhere(cluster, "different", different.id);
            assertThat(verify(next).began()).isAfter(report.began());
            StoreCluster.eventually(() -> assertThat(verify(next).state()).isEqualTo(State.EQUAL));
        }
    }

    @Test
    void aClientOfAFollowerLearnsThatTheLeaderDiffers() throws Exception {
        try (var cluster = cluster(3)) {
            var different = cluster.awaitLeader();
            forge(different);
            lead(cluster, different);
            var follower = cluster.running().filter(node -> node != different).findFirst();

            var report = verify(follower.orElseThrow());

            assertThat(report.differences()).containsExactly(new Difference("t", "", "", List.of(different.id)));
            StoreCluster.eventually(() ->
                    assertThat(different.halts).singleElement().asString().contains("DIFFERENT", "tables=[\"t\"]"));
            different.crash();
            different.halts.clear();
        }
    }

    @Test
    void aMemberThatDoesNotAnswerIsNotCalledEqual() {
        try (var cluster = cluster(3)) {
            var leader = cluster.awaitLeader();
            var down =
                    cluster.running().filter(node -> node != leader).findFirst().orElseThrow();
            down.crash();

            var report = verify(leader);

            assertThat(report.state()).isEqualTo(State.INCOMPLETE);
            assertThat(report.silent()).containsExactly(down.id);
        }
    }

    @Test
    void withoutAMajorityNobodyIsHealed() throws Exception {
        try (var cluster = cluster(2)) {
            var follower = cluster.nodes().stream()
                    .filter(node -> !node.leads())
                    .findFirst()
                    .orElseThrow();
            forge(follower);

            var report = verify(cluster.awaitLeader());

            assertThat(report.state()).as("%s", report).isEqualTo(State.UNDECIDED);
            assertThat(report.differences()).hasSize(1);
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.halts).isEmpty());
        }
    }

    /// Waits until every node has the result in its answer, its status and its metric.
    static void awaitShownEverywhere(StoreCluster cluster, String state, String culprit) {
        StoreCluster.eventually(() -> assertThat(cluster.nodes()).allSatisfy(node -> {
            var last = node.store().services().verification().last().map(Report::section);
            var status = (Diagnostic.Section) node.store().report();
            assertThat(last).get().asString().contains(state, culprit);
            assertThat(status.facts().get("verification")).asString().contains(state, culprit);
            assertThat(node.metrics().samples())
                    .filteredOn(sample -> sample.metric().name().equals("rqlite_verifications_total")
                            && sample.metric().label().orElseThrow().value().equals(state))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Sample.Total.class,
                            total -> assertThat(total.value()).isPositive());
        }));
    }

    private static void lead(StoreCluster cluster, ClusterNode node) {
        StoreCluster.eventually(() -> {
            if (!node.leads())
                cluster.awaitLeader().store().services().cluster().stepDown(Optional.of(node.id), WAIT);
            assertThat(cluster.awaitLeader()).isSameAs(node);
        });
    }

    private StoreCluster cluster(int size) {
        var cluster = StoreCluster.formed(folder, size);
        cluster.awaitLeader()
                .execute(
                        "CREATE TABLE t(x)",
                        "CREATE TABLE w(x)",
                        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)"
                                + " INSERT INTO t SELECT i FROM n");
        cluster.awaitEverywhere("SELECT count(*) FROM t", "row 1000");
        return cluster;
    }

    private static void forge(ClusterNode node) throws IOException {
        node.close();
        DatabaseFiles.make(node.folder.resolve("db/db.sqlite"), "UPDATE t SET x = -1 WHERE rowid = 500");
        ForgedDatabase.renewChecksum(node.folder);
        node.open();
        StoreCluster.eventually(() ->
                assertThat(node.local("SELECT x FROM t WHERE rowid = 500")).endsWith("row -1"));
        StoreCluster.eventually(
                () -> assertThat(node.store().services().cluster().leader()).isPresent());
    }

    private static Report verify(ClusterNode node) {
        return node.store().services().verification().verify(WAIT);
    }

    private static void write(StoreCluster cluster, ClusterNode but, AtomicBoolean writing, AtomicInteger written) {
        var node =
                cluster.nodes().stream().filter(one -> one != but).findFirst().orElseThrow();
        while (writing.get()) {
            try {
                var answer = node.execute("INSERT INTO w VALUES(" + written.get() + ")");
                if (answer.stream().noneMatch(line -> line.startsWith("failed"))) written.incrementAndGet();
            } catch (DatabaseException _) { // refused, for lack of a leader
            }
        }
    }
}
