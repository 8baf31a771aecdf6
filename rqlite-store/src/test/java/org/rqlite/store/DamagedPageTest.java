// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Backup;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Verification.Report;
import org.rqlite.api.Verification.State;

/// A node whose database file is damaged while it runs finds that out, tells the others, and heals. Content that SQLite
/// calls corrupt on every node ends no node.
class DamagedPageTest {
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final int PAGE = 4096;
    private static final String SCAN = "SELECT sum(y) FROM t";

    @TempDir
    Path folder;

    /// The hashes do not cover the index `i`.
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"false, t", "false, i", "true, t"})
    void aVerificationFindsIt(boolean onLeader, String object) throws IOException {
        try (var cluster = cluster(3)) {
            var leader = cluster.awaitLeader();
            var damaged = onLeader ? leader : other(cluster, leader);
            damage(damaged, object);

            var report = verify(other(cluster, damaged));

            assertThat(report.state()).as("%s", report).isEqualTo(State.DAMAGED);
            assertThat(report.damaged()).containsExactly(damaged.id);
            heals(cluster, damaged);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadFindsIt(boolean onLeader) throws IOException {
        try (var cluster = cluster(3)) {
            var leader = cluster.awaitLeader();
            var damaged = onLeader ? leader : other(cluster, leader);
            damage(damaged, "t");

            assertThat(damaged.local(SCAN).toString()).contains("malformed");

            heals(cluster, damaged);
        }
    }

    @Tag("full")
    @Test
    void aDraftFindsIt() throws IOException {
        try (var cluster = cluster(3)) {
            var leader = cluster.awaitLeader();
            damage(leader, "t");

            assertThatThrownBy(() -> leader.execute("INSERT INTO w " + SCAN))
                    .hasMessageContainingAll("malformed", "nothing was written");

            heals(cluster, leader);
        }
    }

    @Tag("full")
    @Test
    void aWriteOfTheLogFindsIt() throws IOException {
        try (var cluster = cluster(3)) {
            var leader = cluster.awaitLeader();
            var follower = other(cluster, leader);
            follower.close(); // empties the cache of its writer
            follower.open();
            cluster.awaitEverywhere("SELECT count(*) FROM w", "row 0");
            damage(follower, "t");

            leader.execute("INSERT INTO w " + SCAN);

            awaitEnd(follower);
            follower.open();
            cluster.awaitEverywhere("SELECT max(x) FROM w", "row 3000");
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"WAL_FILE", "VACUUMED_FILE", "SQL_TEXT", "integrity_check"})
    void aLoneNodeRebuildsItsDatabaseFromTheLog(String finder) throws IOException {
        try (var cluster = cluster(1)) {
            var node = cluster.awaitLeader();
            damage(node, "t");

            switch (finder) {
                case "integrity_check" -> node.local("PRAGMA integrity_check");
                default ->
                    assertThatThrownBy(() -> backUp(node, Backup.Form.valueOf(finder)))
                            .isInstanceOf(DatabaseException.class);
            }

            awaitEnd(node);
            node.open();
            cluster.awaitEverywhere(SCAN, "row 3000");
        }
    }

    @Test
    void aLoneNodeWithoutItsWholeLogKeepsTheDamagedFile() throws IOException {
        try (var cluster = cluster(1)) {
            var node = cluster.awaitLeader();
            damage(node, "t");
            node.local(SCAN);
            awaitEnd(node);
            var before = Files.readAllBytes(node.folder.resolve("db/db.sqlite"));
            try (var files = Files.walk(node.folder.resolve("raft"))) { // as if the snapshot had covered them
                for (var file : files.toList()) {
                    if (file.getFileName().toString().startsWith("log_")) Files.delete(file);
                }
            }

            assertThatThrownBy(node::open).hasMessageContaining("rqlited recover");

            assertThat(node.folder.resolve("db/db.sqlite")).hasBinaryContent(before);
        }
    }

    @Tag("full")
    @Test
    void aDamagedPageInTheWalIsRepairedByARestart() throws IOException {
        try (var cluster = cluster(1)) {
            var node = cluster.awaitLeader();
            node.execute("UPDATE t SET y = 2 WHERE rowid = 1");
            var wal = node.folder.resolve("db/db.sqlite-wal");
            DatabaseFiles.overwrite(wal, Files.size(wal) - PAGE, new int[PAGE]); // the page of the last frame

            assertThat(node.local(SCAN).toString()).contains("malformed");

            awaitEnd(node);
            node.open();
            cluster.awaitEverywhere(SCAN, "row 3001");
        }
    }

    @Tag("full")
    @Test
    void aDamagedSchemaDoesNotFailEveryStart() throws IOException {
        try (var cluster = cluster(1)) {
            var node = cluster.awaitLeader();
            node.close();
            overwrite(node, 100, PAGE - 100);

            assertThatThrownBy(node::open).hasMessageContaining("malformed");

            node.open();
            cluster.awaitEverywhere(SCAN, "row 3000");
        }
    }

    /// A load does not compare indexes with their tables.
    @Test
    void contentThatSqliteCallsCorruptEndsNoNode(@TempDir Path elsewhere) {
        var file = DatabaseFiles.make(
                elsewhere.resolve("inconsistent.sqlite"),
                "CREATE TABLE w(x)",
                "CREATE TABLE p(a, b)",
                "INSERT INTO p(rowid, a, b) VALUES(1, 1, 1), (2, 2, 2)",
                "CREATE TABLE q(a, b)",
                "INSERT INTO q(rowid, a, b) VALUES(8, 8, 8), (9, 9, 9)",
                "CREATE INDEX wrong ON q(a)",
                "PRAGMA writable_schema = ON",
                "UPDATE sqlite_schema SET tbl_name = 'p', sql = 'CREATE INDEX wrong ON p(a)' WHERE name = 'wrong'");
        try (var cluster = cluster(1)) {
            var node = cluster.awaitLeader();
            node.store().services().loads().load(DatabaseFiles.source(file), WAIT);
            node.execute("CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES('one'); DELETE FROM f_content");
            var dangling = "SELECT b FROM p WHERE a = 8";

            assertThat(List.of(
                            node.local("SELECT * FROM f('one')"),
                            node.local(dangling),
                            node.query(ConsistencyLevel.STRONG, dangling),
                            node.execute("INSERT INTO w " + dangling),
                            node.execute("BEGIN; INSERT INTO w VALUES(1); DELETE FROM p WHERE rowid = 1; COMMIT"),
                            node.execute("DELETE FROM p WHERE rowid = 2")))
                    .allSatisfy(result -> assertThat(result.toString()).containsPattern("malformed|missing row"));

            assertThat(verify(node).state()).isEqualTo(State.EQUAL);
            node.crash();
            node.open();
            cluster.awaitLeader().execute("REINDEX wrong", "DELETE FROM p WHERE rowid = 2");
            assertThat(node.local("SELECT (SELECT count(*) FROM w) || sum(b) FROM p"))
                    .endsWith("row 01");
        }
    }

    private StoreCluster cluster(int size) {
        var cluster = StoreCluster.formed(folder, size);
        cluster.awaitLeader()
                .execute(
                        "CREATE TABLE t(x, y); CREATE INDEX i ON t(x); CREATE TABLE w(x)",
                        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000)"
                                + " INSERT INTO t SELECT i, 1 FROM n");
        cluster.awaitEverywhere(SCAN, "row 3000");
        for (var node : cluster.nodes()) backUp(node, Backup.Form.WAL_FILE); // moves the rows into the main file
        return cluster;
    }

    private static void damage(ClusterNode node, String object) throws IOException {
        var row = node.local("SELECT max(pageno) FROM dbstat WHERE name = '" + object + "'");
        overwrite(node, (Long.parseLong(row.getLast().substring("row ".length())) - 1) * PAGE, PAGE);
        node.execute("INSERT INTO w VALUES(1)"); // makes the readers drop their caches
        StoreCluster.eventually(
                () -> assertThat(node.local("SELECT count(*) FROM w")).endsWith("row 1"));
    }

    /// Writes zeros as a failing disk does, without changing the time of the file.
    private static void overwrite(ClusterNode node, long offset, int length) throws IOException {
        var file = node.folder.resolve("db/db.sqlite");
        var time = Files.getLastModifiedTime(file);
        DatabaseFiles.overwrite(file, offset, new int[length]);
        Files.setLastModifiedTime(file, time);
    }

    private static void heals(StoreCluster cluster, ClusterNode damaged) {
        awaitEnd(damaged);
        damaged.open();
        cluster.awaitEverywhere(SCAN, "row 3000");
        VerificationTest.awaitShownEverywhere(cluster, "damaged", damaged.id);
        assertThat(damaged.local("PRAGMA integrity_check")).endsWith("row ok");
        StoreCluster.eventually(() -> assertThat(verify(damaged).state()).isEqualTo(State.EQUAL));
    }

    private static void awaitEnd(ClusterNode node) {
        StoreCluster.eventually(() -> assertThat(node.halts).first().asString().startsWith("CORRUPT"));
        node.crash();
        node.halts.clear();
    }

    private static ClusterNode other(StoreCluster cluster, ClusterNode than) {
        return cluster.running().filter(node -> node != than).findFirst().orElseThrow();
    }

    private static void backUp(ClusterNode node, Backup.Form form) {
        node.store().services().backups().backUp(new Backup(form, List.of(), false, WAIT), (_, _, _) -> {});
    }

    private static Report verify(ClusterNode node) {
        return node.store().services().verification().verify(WAIT);
    }
}
