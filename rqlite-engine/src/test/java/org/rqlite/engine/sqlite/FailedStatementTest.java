// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.sql.SqlScript;

/// A statement that fails leaves what it leaves in plain SQLite in auto-commit mode, wherever it runs (S18).
class FailedStatementTest {
    private static final String STRICT =
            "CREATE TABLE t(id INTEGER PRIMARY KEY, a INT) STRICT; INSERT INTO t(a) VALUES(100), (101)";
    private static final String JSON = "CREATE TABLE t(a); CREATE TABLE s(j); INSERT INTO s VALUES('[1]'), ('bad')";
    private static final String CONTENT =
            "SELECT (SELECT group_concat(sql) FROM sqlite_schema) || ifnull((SELECT group_concat(a) FROM t), '')";
    private static final String HIGHEST = Long.toString(Long.MAX_VALUE);
    private static final String COUNTED =
            "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, a UNIQUE); INSERT INTO t VALUES(1, 1)";

    @TempDir
    Path folder;

    record Case(String schema, String write) {}

    static Stream<Case> cases() {
        return Stream.of(
                new Case(STRICT, "UPDATE t SET a = a * 1.5"),
                new Case(STRICT, "UPDATE OR FAIL t SET a = a * 1.5 RETURNING a"),
                new Case(STRICT, "INSERT INTO t(a) VALUES(1), ('x')"),
                new Case(STRICT, "REPLACE INTO t VALUES(1, 1), ('x', 2)"),
                new Case(STRICT, "INSERT OR FAIL INTO t VALUES(3, 3), (1, 1)"),
                new Case(STRICT, "ALTER TABLE t ADD b INT DEFAULT 0 CHECK (b > 0)"),
                new Case(JSON, "INSERT INTO t SELECT value FROM s, json_each(j)"),
                new Case(JSON, "CREATE TABLE u AS SELECT value FROM s, json_each(j)"),
                new Case(
                        JSON
                                + "; CREATE TRIGGER g BEFORE INSERT ON s BEGIN INSERT INTO t VALUES(1); SELECT RAISE(FAIL, 'no'); END",
                        "INSERT INTO s VALUES(1)"),
                new Case(
                        "PRAGMA recursive_triggers = ON; CREATE TABLE t(a UNIQUE); CREATE TRIGGER g AFTER INSERT ON t BEGIN INSERT INTO t VALUES(4); END",
                        "REPLACE INTO t VALUES(5)"),
                new Case(
                        "PRAGMA foreign_keys = ON; CREATE TABLE t(a PRIMARY KEY, b REFERENCES t)",
                        "INSERT OR FAIL INTO t VALUES(1, 7), (1, 1)"),
                new Case(
                        "CREATE VIRTUAL TABLE t USING fts5(a); INSERT INTO t VALUES('x'), ('y')",
                        "UPDATE t SET rowid = 2 WHERE rowid = 1"),
                new Case(
                        "CREATE VIRTUAL TABLE t USING fts4(a); INSERT INTO t VALUES('x'), ('y')",
                        "UPDATE t SET docid = 2 WHERE docid = 1"),
                new Case(
                        "CREATE VIRTUAL TABLE t USING fts4(a); INSERT INTO t VALUES('x'), ('y')",
                        "UPDATE t SET docid = 'z' WHERE docid = 1"),
                new Case(
                        "CREATE VIRTUAL TABLE t USING fts4(a); INSERT INTO t VALUES('x'), ('y')",
                        "REPLACE INTO t(docid, a, __langid) VALUES(1, 'z', -1)"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void s18InAGroupAloneAndWithinTransactions(Case given) {
        try (var db = TestEngine.open(folder);
                var plain = LowLevelSqlite.inMemory()) {
            db.execute(given.schema());
            SqlScript.split(given.schema()).statements().forEach(statement -> plain.run(statement.text()));
            var write = given.write();
            List<Supplier<StatementResult>> ways = List.of(
                    () -> db.execute(write).getFirst(),
                    () -> db.execute(write).getFirst(), // the text is now known to fail
                    () -> db.execute("BEGIN", write, "COMMIT").get(1),
                    () -> {
                        var transaction = new TestTransaction(db);
                        var result = transaction.run(write);
                        var seen = transaction.rows(CONTENT);
                        transaction.commit();
                        assertThat(db.rows(CONTENT)).isEqualTo(seen);
                        return result;
                    });

            for (var way : ways) {
                var result = way.get();

                assertThatThrownBy(() -> plain.run(write))
                        .isInstanceOfSatisfying(
                                SqliteException.class,
                                e -> assertThat(result).isEqualTo(new Failed(e.code(), e.getMessage())));
                assertThat(db.rows(CONTENT))
                        .isEqualTo(SavedTable.rows(plain, CONTENT).getFirst());
            }
        }
    }

    @Test
    void s5AnEntryOfLevel4KeepsTheRowsThatItLeft() {
        try (var db = TestEngine.atLevel(4, folder)) {
            db.execute(STRICT, "UPDATE t SET a = a * 1.5");

            assertThat(db.rows("SELECT a FROM t")).containsExactly("150", "101");
        }
    }

    @Test
    void s5AtLevel4AnyExhaustedSequenceExplainsAFullDatabase() {
        try (var db = TestEngine.atLevel(4, folder)) {
            db.execute(COUNTED, "INSERT INTO sqlite_sequence VALUES('other', " + HIGHEST + ")");

            assertThat(db.execute("INSERT OR IGNORE INTO t VALUES(" + HIGHEST + ", 1), (NULL, 2)"))
                    .containsExactly(new Failed(13, "database or disk is full"));
        }
    }

    @Test
    void theHighestRowidIsRefusedInATableThatIsNamedLikeOurs() {
        try (var db = TestEngine.open(folder)) {
            db.execute("CREATE TABLE main.rqlite_counters(a)");

            assertThat(db.execute("INSERT INTO main.rqlite_counters(rowid) VALUES(" + HIGHEST + "), (NULL)"))
                    .containsExactly(Writer.HIGHEST_ROWID);
        }
    }

    @Test
    void aWriteWhoseReturnedRowsAreTooLargeIsUndone() {
        try (var db = TestEngine.open(folder)) {
            var results = db.execute(STRICT, "DELETE FROM t RETURNING zeroblob(34000000)");

            assertThat(results.getLast()).isEqualTo(new Failed(0, WrittenRows.tooLarge()));
            assertThat(db.rows("SELECT a FROM t")).containsExactly("100", "101");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {COUNTED, "CREATE TABLE t(a); INSERT INTO t VALUES(1)"})
    void theRowAfterTheHighestRowidLeavesNoTrace(String schema) {
        try (var db = TestEngine.open(folder)) {
            db.execute(schema);

            assertThat(db.execute("INSERT INTO t(rowid) VALUES(" + HIGHEST + "), (NULL)"))
                    .containsExactly(Writer.HIGHEST_ROWID);
            assertThat(db.rows("SELECT rowid FROM t")).containsExactly("1");
            assertThat(db.engine.connectionState().lastInsertId()).isOne();
        }
    }

    @Test
    void theHighestRowidIsRefusedInAVirtualTableThatStoresNoRows() {
        try (var db = TestEngine.open(folder)) {
            db.execute("CREATE VIRTUAL TABLE t USING fts5(a, content='', columnsize=0)");

            assertThat(db.execute("INSERT INTO t(rowid, a) VALUES(" + HIGHEST + ", 'x')"))
                    .containsExactly(Writer.HIGHEST_ROWID);
            assertThat(db.rows("SELECT rowid FROM t('x')")).isEmpty();
        }
    }

    @Test
    void s19ASequenceThatIsUsedUpWithinATransactionIsNoFullDisk() {
        try (var db = TestEngine.open(folder)) {
            db.execute(COUNTED);

            var results = db.transaction("UPDATE sqlite_sequence SET seq = " + HIGHEST, "INSERT INTO t(a) VALUES(2)");

            assertThat(results.getLast()).isEqualTo(new Failed(13, "database or disk is full"));
            assertThat(db.execute("INSERT INTO t(a) VALUES(2)")).containsExactly(TestEngine.executed(2, 1));
        }
    }
}
