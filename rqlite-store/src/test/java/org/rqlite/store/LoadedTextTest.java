// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Backup;
import org.rqlite.api.Backup.Form;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;

/// SQL texts of databases that were analysed.
class LoadedTextTest {
    private static final String STATISTICS =
            "SELECT group_concat(tbl||' '||ifnull(idx, '')||' '||stat, ', ') FROM (SELECT * FROM sqlite_stat1 ORDER BY 1, 2)";

    // as sqlite3 3.40 writes it
    private static final String DUMP = """
            PRAGMA foreign_keys=OFF;
            BEGIN TRANSACTION;
            CREATE TABLE ev(id INTEGER PRIMARY KEY AUTOINCREMENT, v, w);
            INSERT INTO ev VALUES(1,1,'a;b');
            INSERT INTO ev VALUES(2,1,'x');
            INSERT INTO ev VALUES(3,2,'it''s');
            CREATE TABLE o(x);
            INSERT INTO o VALUES(5);
            ANALYZE sqlite_schema;
            INSERT INTO sqlite_stat1 VALUES('o',NULL,'1');
            INSERT INTO sqlite_stat1 VALUES('ev','evw','3 1 1');
            INSERT INTO sqlite_stat1 VALUES('ev','evi','3 2');
            DELETE FROM sqlite_sequence;
            INSERT INTO sqlite_sequence VALUES('ev',3);
            CREATE INDEX evi ON ev(v);
            CREATE INDEX evw ON ev(w,v);
            CREATE TRIGGER tr AFTER DELETE ON ev BEGIN SELECT 1; SELECT 2; END;
            COMMIT;
            """;

    @TempDir
    Path folder;

    private TestNode node;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.started(Files.createDirectory(folder.resolve("data")));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aDumpOfSqlite3GivesTheSameRowsAndStatistics() {
        load(DUMP);

        assertHoldsTheDump();
    }

    /// The files are what `.dump` of sqlite3 3.40 writes, before and after a `VACUUM`.
    @ParameterizedTest
    @CsvSource({
        "virtual-tables,false",
        "virtual-tables,true",
        "virtual-tables-vacuumed,false",
        "virtual-tables-vacuumed,true"
    })
    void aDumpWithVirtualTablesAndAColumnNamedDbstatIsLoaded(String name, boolean inParts) throws IOException {
        var dump = Files.readString(Path.of("src/test/resources/dumps", name + ".sql"));

        if (inParts) {
            var filler = "\nCREATE TABLE IF NOT EXISTS 'f_idx'";
            var bytes = dump.replace(filler, "\nSELECT '" + "x".repeat(2 << 20) + "';" + filler)
                    .getBytes(StandardCharsets.UTF_8);
            node.store.services().loads().load(sink -> sink.piece(bytes, 0, bytes.length), TestNode.LONG);
        } else {
            load(dump);
        }

        node.execute("INSERT INTO t(a, dbstat) VALUES('hello you', 3)", "INSERT INTO r VALUES(2, 2.5, 9)");
        assertThat(node.query("SELECT count(*) FROM f('he*')")).endsWith("row 3");
        assertThat(node.query("SELECT x FROM \"my docs\" WHERE x MATCH 'there'"))
                .endsWith("row hello there");
        assertThat(node.query("SELECT count(*) FROM r WHERE a < 2.7 AND b > 2.7"))
                .endsWith("row 2");
        assertThat(node.query("SELECT sum(dbstat) FROM v")).endsWith("row 5");
        assertThat(node.query("PRAGMA integrity_check")).endsWith("row ok");
    }

    @Test
    void aDumpThatMakesTheTableOfSequencesIsLoaded() {
        load("""
                BEGIN TRANSACTION;
                PRAGMA writable_schema=ON;
                CREATE TABLE IF NOT EXISTS sqlite_sequence(name,seq);
                DELETE FROM sqlite_sequence;
                PRAGMA writable_schema=OFF;
                COMMIT;
                """);

        assertThat(node.query("SELECT group_concat(name) FROM sqlite_schema")).endsWith("row sqlite_sequence");
    }

    @Test
    void theNodesOwnTextGivesTheSameRowsAndStatistics() throws Exception {
        load(DUMP);
        var own = BackupFile.save(
                node.store.services().backups(),
                new Backup(Form.SQL_TEXT, List.of(), true, TestNode.LONG),
                folder.resolve("own.sql"));
        node.execute("DROP TABLE ev", "DROP TABLE o");

        load(Files.readString(own.path()));

        assertHoldsTheDump();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DUMP,
                "PRAGMA foreign_keys = OFF; PRAGMA case_sensitive_like = ON; INSERT INTO nowhere VALUES (1)",
                "PRAGMA foreign_keys = OFF; BEGIN; INSERT INTO nowhere VALUES (1); COMMIT"
            })
    void aTextLeavesNoSettingBehindWhateverBecomesOfIt(String text) {
        node.execute(
                "PRAGMA foreign_keys = ON",
                "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
                "CREATE TABLE child(parent REFERENCES parent(id))");

        var sink = new Collected();
        node.store.services().loads().load(TestNode.request(Request.Kind.EXECUTE, ReadPolicy.DEFAULT, text), sink);

        assertThat(sink.results).hasSize(1);
        assertThat(node.execute("INSERT INTO child VALUES (1)")).contains("failed FOREIGN KEY constraint failed");
        assertThat(node.execute("CREATE TABLE m AS SELECT 1 WHERE 'a' LIKE 'A'", "SELECT 1"))
                .isNotEmpty();
        assertThat(node.query("SELECT count(*) FROM m")).endsWith("row 1");
    }

    private void assertHoldsTheDump() {
        assertThat(node.query("SELECT group_concat(id||v||w, ' ') FROM ev")).endsWith("row 11a;b 21x 32it's");
        assertThat(node.query(STATISTICS)).endsWith("row ev evi 3 2, ev evw 3 1 1, o  1");
    }

    private void load(String text) {
        var sink = new Collected();
        node.store.services().loads().load(TestNode.request(Request.Kind.EXECUTE, ReadPolicy.DEFAULT, text), sink);
        assertThat(sink.results).noneMatch(result -> result.startsWith("failed"));
    }
}
