// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.engine.sqlite.TestEngine.executed;
import static org.rqlite.engine.sqlite.TestEngine.failed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.api.Value;
import org.rqlite.engine.log.EntryCodec;

/// Virtual tables keep changes in memory. None is lost when the writer reads the schema anew within a transaction.
class VirtualTablesTest {
    /// Each makes the writer read the schema anew, once there are statistics.
    private static final List<String> RESETS = List.of(
            "ANALYZE",
            "ANALYZE plain",
            "PRAGMA optimize",
            "CREATE TABLE IF NOT EXISTS plain(a)",
            "DROP TABLE IF EXISTS missing",
            "CREATE TABLE other(a); ALTER TABLE other ADD COLUMN b; CREATE INDEX other_b ON other(b); DROP TABLE other",
            "SAVEPOINT s; ANALYZE; ROLLBACK TO s; RELEASE s");

    enum Kind {
        FTS3("fts3(a, b)"),
        FTS4("fts4(a, b)"),
        FTS4_CONTENTLESS("fts4(a, b, content='')"),
        FTS4_EXTERNAL("fts4(a, b, content='texts')"),
        FTS5("fts5(a, b)"),
        FTS5_CONTENTLESS("fts5(a, b, content='')"),
        FTS5_CONTENTLESS_DELETE("fts5(a, b, content='', contentless_delete=1)"),
        FTS5_EXTERNAL("fts5(a, b, content='texts')"),
        RTREE("rtree(id, a, b)");

        private final String module;

        Kind(String module) {
            this.module = module;
        }
    }

    @TempDir
    Path folder;

    private final List<String> kept = new ArrayList<>(); // the ids that the index must find
    private TestEngine engine;
    private Kind kind;
    private int lastId;

    @AfterEach
    void close() {
        engine.close();
    }

    @ParameterizedTest
    @EnumSource
    void keepsAllRowsOfATransaction(Kind tested) {
        open(tested, EntryCodec.VERSION);
        for (var reset : RESETS) {
            succeeds(engine.transaction(insert(), reset, insert()));
            succeeds(engine.execute("BEGIN", insert(), reset, insert(), "COMMIT"));
            succeeds(engine.execute(String.join("; ", "BEGIN", insert(), reset, insert(), reset, "COMMIT")));
            succeeds(engine.execute(insert(), reset, insert()));

            assertSound(reset);
        }
    }

    @ParameterizedTest
    @EnumSource
    void keepsNothingThatWasRolledBack(Kind tested) {
        open(tested, EntryCodec.VERSION);
        for (var reset : RESETS) {
            succeeds(engine.transaction(
                    insert(), "SAVEPOINT u", undone(), reset, undone(), "ROLLBACK TO u", insert(), reset));
            succeeds(engine.execute("BEGIN", undone(), reset, undone(), "ROLLBACK", insert()));
            assertThat(engine.transaction(undone(), reset, undone(), "CREATE TABLE plain(a)"))
                    .endsWith(failed(1, "table plain already exists"));
            assertThat(engine.execute("BEGIN", undone(), reset, undone()).getLast())
                    .isInstanceOf(Failed.class);
            succeeds(engine.execute(insert()));

            assertSound(reset);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDeferredForeignKeyIsCheckedOnlyAtTheCommit(Kind tested) {
        open(tested, EntryCodec.VERSION);
        var key = 0;
        for (var reset : RESETS) {
            var orphan = "INSERT INTO child VALUES(" + ++key + ")";
            assertThat(engine.transaction(orphan, undone(), reset, undone()))
                    .containsExactly(failed(-1, "FOREIGN KEY constraint failed"));
            succeeds(engine.transaction(orphan, insert(), reset, insert(), "INSERT INTO parent VALUES(" + key + ")"));

            assertSound(reset);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theRowsThatTheIndexWritesAreNotCounted(Kind tested) throws IOException {
        open(tested, EntryCodec.VERSION);
        for (var reset : RESETS) {
            String[] texts = {
                undone(),
                "INSERT INTO plain(rowid) VALUES(1001), (1002)",
                reset,
                "DELETE FROM plain WHERE rowid = 1 RETURNING last_insert_rowid(), changes()",
                "CREATE TABLE plain(a)" // fails, so that the request can be repeated
            };

            var results = engine.transaction(texts);

            assertThat(results.get(2)).as(reset).isEqualTo(executed(1002, 2));
            assertThat(((Selected) results.get(3)).rows().getFirst()).as(reset).startsWith(new Value.Int(1002));
            // changes() is SQLite's own number, which statistics and indexes change too, but alike on every node
            engine = TestEngine.restarted(engine, folder);
            assertThat(engine.transaction(texts)).as(reset).isEqualTo(results);
        }
    }

    /// Entries of the earlier levels keep their effect (S5), so the damage that they did has to be repaired.
    @Test
    void anIndexThatWasDamagedAtAnEarlierLevelCanBeRebuilt() {
        open(Kind.FTS5, 3);
        succeeds(engine.transaction(insert(), "ANALYZE", insert()));
        engine.engine.raise(EntryCodec.VERSION);
        assertThat(engine.rows("PRAGMA integrity_check"))
                .containsExactly("malformed inverted index for FTS5 table main.v");

        succeeds(engine.execute("INSERT INTO v(v) VALUES('rebuild')"));

        assertSound("rebuild");
    }

    private void open(Kind tested, int level) {
        kind = tested;
        engine = TestEngine.atLevel(level, folder);
        succeeds(engine.execute(
                "PRAGMA foreign_keys = ON",
                "CREATE TABLE texts(a, b)",
                "CREATE TABLE plain(a UNIQUE); INSERT INTO plain VALUES(1), (2)",
                "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
                "CREATE TABLE child(p REFERENCES parent DEFERRABLE INITIALLY DEFERRED)",
                "CREATE VIRTUAL TABLE v USING " + kind.module,
                insert(),
                "ANALYZE"));
    }

    private String insert() {
        var sql = undone();
        kept.add(Integer.toString(lastId));
        return sql;
    }

    /// An insert that is going to be rolled back.
    private String undone() {
        var values = ", a, b) VALUES(" + ++lastId + ", 0, " + lastId + ")";
        return "INSERT INTO texts(rowid" + values + "; INSERT INTO v(" + (kind == Kind.RTREE ? "id" : "rowid") + values;
    }

    private void assertSound(String reset) {
        var search = kind == Kind.RTREE ? "a <= 0" : "v MATCH '0'";
        assertThat(engine.rows("SELECT rowid FROM v WHERE " + search + " ORDER BY 1"))
                .as(reset)
                .isEqualTo(kept);
        assertThat(engine.rows("PRAGMA integrity_check")).as(reset).containsExactly("ok");
        // the pragma does not compare an index with external content
        if (kind == Kind.FTS5_EXTERNAL) succeeds(engine.execute("INSERT INTO v(v, rank) VALUES('integrity-check', 1)"));
    }

    private static void succeeds(List<StatementResult> results) {
        assertThat(results).noneMatch(Failed.class::isInstance);
    }
}
