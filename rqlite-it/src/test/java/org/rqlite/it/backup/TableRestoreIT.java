// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.LoadFile;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.Locks;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.it.fault.Command;

/// `rqlited backup list` and `rqlited backup restore`.
class TableRestoreIT {
    private static final String ODD = "we\"ird'; --";
    private static final String SCHEMA = """
            CREATE TABLE parent(id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT UNIQUE, big AS (upper(name)) STORED);
            CREATE TABLE child(parent REFERENCES parent ON DELETE CASCADE);
            CREATE TABLE audit(what);
            INSERT INTO parent(id, name) VALUES(1, 'a'), (5, 'b'), (9, 'gone'); DELETE FROM parent WHERE id = 9;
            INSERT INTO child VALUES(1), (5);
            CREATE INDEX by_big ON parent(big) -- a comment
            ;
            CREATE TRIGGER noted AFTER INSERT ON PARENT BEGIN INSERT INTO audit VALUES(new.name); END;
            CREATE VIEW names AS SELECT name FROM parent;
            CREATE TABLE "we""ird'; --"(rowid, "a b", half AS (1));
            INSERT INTO "we""ird'; --"(_rowid_, rowid, "a b") VALUES(-3, 0.1 + 0.2, 9e999), (7, -0.0, 5e-324),
                (8, CAST(x'ff00c3' AS TEXT), CAST(x'c328' AS TEXT)), (20, x'', ''), (21, NULL, -9223372036854775808),
                (22, '1', 'ü😀''' || char(13, 10)), (23, 1.0, 1.7976931348623157e308), (24, 'x''00''', -9e999);
            CREATE TABLE pairs(a TEXT, b ANY CHECK (b <> 0), PRIMARY KEY(a DESC)) WITHOUT ROWID, STRICT;
            PRAGMA ignore_check_constraints = ON; INSERT INTO pairs VALUES('x', '07'), ('y', 0);
            CREATE VIRTUAL TABLE notes USING fts5(title, content);
            INSERT INTO notes(rowid, title, content) VALUES(42, 'one', 'hello world');
            INSERT INTO notes(notes, rank) VALUES('rank', 'bm25(10.0, 5.0)');
            CREATE VIRTUAL TABLE old USING fts4(body, languageid=lang);
            INSERT INTO old(docid, body, lang) VALUES(3, 'hallo', 2);
            CREATE VIRTUAL TABLE boxes USING rtree(id, low, high, +label); INSERT INTO boxes VALUES(4, 0.1, 0.7, 'box');
            CREATE VIRTUAL TABLE search USING fts5(name, content='parent', content_rowid='id');
            INSERT INTO search(search) VALUES('rebuild');
            CREATE VIRTUAL TABLE blind USING fts5(x, content='');
            """;

    @TempDir
    Path home;

    @Test
    void tablesComeBackExactlyAndOtherTablesStay() throws Exception {
        var backup = database("backup", SCHEMA);
        try (var cluster = TestCluster.start(ClusterSpec.of(1).with("-fk"))) {
            var node = cluster.node(1);
            assertThat(new LoadFile(backup).post(node.api(), "/db/load")).startsWith("200");
            for (var table : List.of("\"we\"\"ird'; --\"", "notes", "boxes")) node.execute("DROP TABLE " + table);
            node.execute("DELETE FROM pairs; DELETE FROM old; UPDATE parent SET name = 'changed' WHERE id = 1");
            node.execute("INSERT INTO parent(id, name) VALUES(30, 'later')");
            var tables = List.of("search", "Parent", "parent", ODD, "pairs", "notes", "old", "boxes");

            var refused = restore(node, backup, List.of("notes", "pairs"));
            assertThat(refused.said()).contains("already exists: give -replace", "no table was changed");
            assertThat(refused.status()).isEqualTo(1);
            assertThat(node.client().query("SELECT name FROM sqlite_schema WHERE name = 'notes'"))
                    .isEmpty();
            var ended = restore(node, backup, tables, "-replace");

            assertThat(ended.said()).contains("restored     parent, 2 rows", "restored     " + ODD + ", 8 rows");
            assertThat(ended.status()).isZero();
            var now = home.resolve("now");
            try (var in = URI.create("http://" + node.api() + "/db/backup?fmt=delete")
                    .toURL()
                    .openStream()) {
                Files.copy(in, now);
            }
            for (var sql : List.of(
                    "SELECT type, name, tbl_name, replace(sql, ' -- a comment' || char(10), '') FROM sqlite_schema ORDER BY name",
                    "SELECT * FROM parent",
                    "SELECT * FROM child",
                    "SELECT * FROM names",
                    "SELECT _rowid_, * FROM \"we\"\"ird'; --\"",
                    "SELECT * FROM pairs",
                    "SELECT rowid, *, rank FROM notes('hello')",
                    "SELECT * FROM notes_config",
                    "SELECT docid, * FROM old WHERE old MATCH 'hallo' AND lang = 2",
                    "SELECT * FROM boxes WHERE low < 0.5",
                    "SELECT rowid FROM search('a')",
                    "PRAGMA integrity_check")) {
                assertThat(rows(now, sql)).as(sql).isNotEmpty().isEqualTo(rows(backup, sql));
            }
            node.execute("INSERT INTO parent(name) VALUES('next')");
            assertThat(node.client().query("SELECT group_concat(what), (SELECT max(id) FROM parent) FROM audit"))
                    .containsExactly(List.of("later,next", "31"));
            assertThat(node.client().query("SELECT count(*) FROM sqlite_sequence"))
                    .containsExactly(List.of("1"));
            assertThat(node.client().write("INSERT INTO child VALUES(77)").toString())
                    .contains("FOREIGN KEY");
        }
    }

    @Tag("full")
    @Test
    void whatCannotBeRestoredIsRefusedWithItsCure() throws Exception {
        var backup = database("backup", SCHEMA);
        try (var cluster = TestCluster.start(1)) {
            Map.of(
                            "none", "the backup has no table named none",
                            "sqlite_sequence", "the backup has no table named sqlite_sequence",
                            "names", "is a view",
                            "notes_data", "name that table instead",
                            "blind", "is a contentless full-text table")
                    .forEach((table, cure) -> {
                        var ended = restore(cluster.node(1), backup, List.of("child", table));
                        assertThat(ended.said()).contains(cure);
                        assertThat(ended.status()).isEqualTo(1);
                    });
            assertThat(cluster.node(1).client().query("SELECT name FROM sqlite_schema"))
                    .isEmpty();

            assertThat(restore(cluster.node(1), backup, List.of("parent")).status())
                    .isZero();
            assertThat(cluster.node(1).client().query("SELECT * FROM sqlite_sequence"))
                    .containsExactly(List.of("parent", "9"));
        }
    }

    @Tag("full")
    @Test
    void aLargeTableGoesThroughAFollowerWithUsersAndHttpsWholeOrNotAtAll() throws Exception {
        var locks = Locks.make(home);
        LoadFile.make(home.resolve("20260101000000_db"), "t", 4);
        database("20260101000000_db", "CREATE INDEX taken ON t(length(x))");
        database("20260102000000_db", "CREATE TABLE other(x)");
        var config = Rqlited.settings(home, "'timestamp': true, " + Rqlited.inFile(home.resolve("db")));
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with(Locks.all(locks.auth(), locks.https())))) {
            var node = cluster.followers().getFirst();
            node.execute("CREATE TABLE t AS SELECT 1; CREATE TABLE other(x); CREATE INDEX taken ON other(x)");
            var state =
                    "SELECT group_concat(name), (SELECT count(*) FROM t) FROM (SELECT name FROM sqlite_schema ORDER BY 1)";
            var words = new ArrayList<>(
                    List.of("-to", "https://" + node.api(), "-table", "t", "-replace", "-config", config));

            assertFails("check -to and -ca-cert", words);
            words.addAll(List.of("-ca-cert", locks.ca().own().certificate().toString(), "-user", "query"));
            assertFails("give -user with the permission load", words);
            words.addAll(List.of("-user", "load"));
            assertFails("the backup has no table named t", words);
            words.add("20260101000000_db");
            assertFails("index taken already exists", words);
            assertThat(node.client().query(state)).containsExactly(List.of("other,t,taken", "1"));

            node.execute("DROP INDEX taken");
            assertThat(restore(words).said()).contains("restored     t, 400 rows");
            assertThat(node.client().query(state)).containsExactly(List.of("other,t,taken", "400"));
            cluster.checkVerified();
        }
    }

    @Test
    void listShowsTheBackupsAndWhichOneIsTheDefault() throws IOException {
        var config = Rqlited.settings(home, "'timestamp': true, " + Rqlited.inFile(home.resolve("db")));
        for (var name :
                List.of("20260102000000_db", "20260101120000_db", "20260101120000_db.sha256", "20260101000000_x"))
            Files.createFile(home.resolve(name));
        Files.setLastModifiedTime(Files.createFile(home.resolve("db")), FileTime.from(Instant.EPOCH));

        assertThat(Rqlited.backup("list", Map.of(), "-config", config).said().lines())
                .containsExactly(
                        "1970-01-01T00:00:00Z  db",
                        "2026-01-01T12:00:00Z  20260101120000_db",
                        "2026-01-02T00:00:00Z  20260102000000_db  (default)");
        assertThat(Rqlited.backup("list", Map.of(), home.resolve("none").toString())
                        .status())
                .isEqualTo(1);
    }

    private static void assertFails(String text, List<String> words) {
        var ended = restore(words);
        assertThat(ended.said()).contains(text).doesNotContain(Locks.PASSWORD);
        assertThat(ended.status()).isEqualTo(1);
    }

    private static Command.Ended restore(TestNode node, Path backup, List<String> tables, String... more) {
        var words = new ArrayList<>(List.of("-to", "http://" + node.api(), backup.toString()));
        for (var table : tables) words.addAll(List.of("-table", table));
        words.addAll(List.of(more));
        return restore(words);
    }

    private static Command.Ended restore(List<String> words) {
        return Rqlited.backup("restore", Map.of("RQLITE_PASSWORD", Locks.PASSWORD), words.toArray(String[]::new));
    }

    private Path database(String name, String sql) throws SQLException {
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + home.resolve(name));
                var statement = database.createStatement()) {
            statement.executeUpdate(sql);
        }
        return home.resolve(name);
    }

    /// Each value with its type, and all of its bits.
    private static List<String> rows(Path file, String sql) throws SQLException {
        var values = new ArrayList<String>();
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = database.createStatement();
                var rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                for (var column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    values.add(
                            switch (rows.getObject(column)) {
                                case null -> "null";
                                case byte[] blob -> "blob " + HexFormat.of().formatHex(blob);
                                case String text -> text + " " + HexFormat.of().formatHex(rows.getBytes(column));
                                case Object number -> number.getClass().getSimpleName() + " " + number;
                            });
                }
            }
        }
        return values;
    }
}
