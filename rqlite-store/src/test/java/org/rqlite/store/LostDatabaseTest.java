// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.Formation;
import org.rqlite.api.Statement;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.NewcomerMark;
import org.rqlite.store.raft.RaftConfig;

/// A member whose database is gone while its log begins after the first entry: the log alone cannot make it anew (S11).
@Tag("full")
class LostDatabaseTest {
    private static final Statement ROW = Statement.of("INSERT INTO t VALUES(1)");
    private static final Statement LARGE_ROW = LargeEntry.insert("t", 1);
    private static final int WRITES_MAX = 400;

    @TempDir
    static Path folder;

    private static StoreCluster cluster;
    private static long acknowledged; // rows

    @BeforeAll
    static void purgeTheLogOfAll() throws IOException {
        cluster = StoreCluster.of(folder, 3);
        var often = new StoreConfig.Snapshots(Duration.ofMillis(200), 20, 1 << 30);
        cluster.nodes().forEach(node -> node.configured = config -> config.with(often));
        cluster.form(cluster.nodes());
        cluster.awaitMembers(3);
        cluster.awaitLeader().execute("CREATE TABLE t(x)");
        for (var writes = 0; writes < WRITES_MAX && !allPurged(); writes++) {
            StoreCluster.eventually(() -> insert(LARGE_ROW)); // once more if the leader changes meanwhile
        }
        assertThat(allPurged()).as("all have purged entries").isTrue();
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @Test
    void isFetchedFromAnotherMemberAndLogAndVoteAreLeftAloneS11() throws IOException {
        var lost = follower();
        var cluster = lost.cluster().orElseThrow();
        lost.crash();
        var raft = RaftConfig.logFolder(lost.folder.resolve("raft"), cluster);
        var before = sizes(raft);
        Files.delete(lost.folder.resolve("db").resolve("db.sqlite"));

        lost.open();

        assertThat(sizes(raft)).containsAllEntriesOf(before);
        comesBack(lost);
    }

    @Test
    void isFetchedWithTheMarkersLostTooS11() throws IOException {
        var lost = follower();
        lost.crash();
        deleteAll(lost.folder.resolve("db"));

        lost.open();

        comesBack(lost);
    }

    @Test
    void isFetchedIfAnotherProgramWroteIntoItWhileTheNodeWasDownS11() throws IOException {
        var lost = follower();
        lost.crash();
        DatabaseFiles.make(lost.folder.resolve("db/db.sqlite"), "INSERT INTO t VALUES('from outside')");

        lost.open();

        comesBack(lost);
    }

    @Test
    void waitsForAMemberThatIsNotUpYetS11() throws Exception {
        var lost = follower();
        for (var node : cluster.nodes()) node.crash();
        deleteAll(lost.folder.resolve("db"));

        var opening = Thread.ofVirtual().start(lost::open);
        for (var node : cluster.nodes()) if (node != lost) node.open();

        opening.join(StoreCluster.LONG);
        comesBack(lost);
    }

    @Test
    void withNobodyToAskTheNodeDoesNotStartAndNothingIsChangedS11() throws IOException {
        var alone = cluster.add();
        alone.open();
        alone.store().formation().foundAlone();
        alone.execute("CREATE TABLE t(x)", "INSERT INTO t VALUES(1)");
        var raft = RaftConfig.logFolder(
                alone.folder.resolve("raft"), alone.cluster().orElseThrow());
        alone.close();
        deleteAll(alone.folder.resolve("db"));
        deleteSegments(raft); // as if the snapshot had covered them
        var before = sizes(raft);

        assertThatThrownBy(alone::open)
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("there is no database in")
                .hasMessageContaining("rqlited recover -from FILE");

        assertThat(sizes(raft)).isEqualTo(before);
        cluster.nodes().remove(alone);
    }

    /// Its leader has told it where its log begins, and Ratis has written that down.
    @Test
    void aNewcomerThatWasKilledBeforeItsFirstEntryHasLostNothingS11() throws IOException {
        var newcomer = cluster.add("newcomer", "newcomer");
        newcomer.open();
        assertThat(newcomer.store().formation().join(cluster.awaitLeader().address(), Duration.ofSeconds(60)))
                .isInstanceOf(Formation.JoinOutcome.Joined.class);
        var raft = RaftConfig.logFolder(
                newcomer.folder.resolve("raft"), newcomer.cluster().orElseThrow());
        var mark = new NewcomerMark(new LogFolder(raft));
        newcomer.crash();
        // as if that had been a moment earlier
        deleteAll(newcomer.folder.resolve("db"));
        deleteSegments(raft);
        mark.set();

        newcomer.open();

        comesBack(newcomer);
        StoreCluster.eventually(
                () -> { // a snapshot may have brought it all so far
                    insert(ROW);
                    assertThat(new LogFolder(raft).firstIndex()).isPresent();
                });
        newcomer.crash();
        newcomer.open();
        assertThat(mark.isSet()).as("has had entries").isFalse();
        cluster.awaitLeader().store().services().cluster().remove(newcomer.id, Duration.ofSeconds(60));
        newcomer.crash();
        cluster.nodes().remove(newcomer);
    }

    private static ClusterNode follower() {
        var leader = cluster.awaitLeader();
        return cluster.running().filter(node -> node != leader).findFirst().orElseThrow();
    }

    /// It has all that the leader has, a new row among it.
    private static void comesBack(ClusterNode node) throws IOException {
        StoreCluster.eventually(() -> insert(ROW));
        var count = "SELECT count(*) FROM t";
        // counted anew for each look: a write whose outcome nobody was told may still arrive
        StoreCluster.eventually(() -> {
            var rows = cluster.awaitLeader().query(ConsistencyLevel.STRONG, count);
            assertThat(Long.parseLong(rows.getLast().substring("row ".length())))
                    .isGreaterThanOrEqualTo(acknowledged);
            assertThat(cluster.running())
                    .contains(node)
                    .allSatisfy(one -> assertThat(one.local(count)).as(one.id).isEqualTo(rows));
        });
        assertThat(node.halts).isEmpty();
        for (var one : cluster.running().toList()) { // also after handing the file out
            assertThat(FileLocks.on(one.folder.resolve("db/db.sqlite")))
                    .as(one.id)
                    .isNotEmpty();
        }
    }

    private static void insert(Statement row) {
        cluster.awaitLeader().execute(row);
        acknowledged++;
    }

    private static boolean allPurged() throws IOException {
        for (var node : cluster.nodes()) {
            var raft = RaftConfig.logFolder(
                    node.folder.resolve("raft"), node.cluster().orElseThrow());
            if (new LogFolder(raft).firstIndex().orElse(0) == 0) return false;
        }
        return true;
    }

    private static Map<String, Long> sizes(Path folder) throws IOException {
        var sizes = new TreeMap<String, Long>();
        try (var files = Files.list(folder)) {
            for (var file : files.toList()) sizes.put(file.getFileName().toString(), Files.size(file));
        }
        return sizes;
    }

    private static void deleteSegments(Path raft) throws IOException {
        try (var segments = Files.newDirectoryStream(raft, "log_*")) {
            for (var segment : segments) Files.delete(segment);
        }
    }

    private static void deleteAll(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }
}
