// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.Change;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.Value;
import org.rqlite.engine.log.LoggedRequest;

class CaptureTest {
    private final List<String> changes = new ArrayList<>();
    private TestEngine engine;

    @BeforeEach
    void open(@TempDir Path folder) {
        engine = TestEngine.open(folder);
        capture(ChangeModel.ALL);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private void capture(CaptureRules rules) {
        engine.engine.capture(
                rules,
                (_, change) -> changes.add(
                        switch (change) {
                            case Change.OfSchema(var sql) -> sql;
                            case Change.OfRow row ->
                                "%s %s %d>%d %s>%s%s"
                                        .formatted(
                                                row.operation(),
                                                row.table(),
                                                row.oldRowId(),
                                                row.newRowId(),
                                                texts(row.before()),
                                                texts(row.after()),
                                                row.error());
                        }));
    }

    private static List<String> texts(List<Value> values) {
        return values.stream().map(TestEngine::text).toList();
    }

    private List<String> changesOf(String... texts) {
        changes.clear();
        assertThat(engine.execute(texts)).noneMatch(Failed.class::isInstance);
        return changes;
    }

    @Test
    void aReplacedRowIsDeletedBeforeTheRowThatTakesItsPlace() {
        assertThat(changesOf(
                        "CREATE TABLE t(b UNIQUE, a REAL)",
                        "CREATE TABLE IF NOT EXISTS t(a)",
                        "INSERT INTO t VALUES('x', 1)",
                        "REPLACE INTO t VALUES('x', 2)",
                        "UPDATE t SET rowid = 7",
                        "VACUUM"))
                .containsExactly(
                        "CREATE TABLE t(b UNIQUE, a REAL)",
                        "INSERT t 0>1 []>[1.0, x]",
                        "DELETE t 1>0 [1.0, x]>[]",
                        "INSERT t 0>2 []>[2.0, x]",
                        "UPDATE t 2>7 [2.0, x]>[2.0, x]",
                        "VACUUM");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            b INT                                  | 1     | (lower(a)) WHERE b = '1'
            b TEXT                                 | 1     | (lower(a)) WHERE b = 1
            b TEXT                                 | x'00' | (lower(a), typeof(b))
            b INT                                  | 'abc' | (lower(a), b > '5', upper(b))
            b REAL                                 | 1     | (lower(a), b IN ('1', '2'), b / 2)
            b                                      | 1     | (lower(a), b = '1')
            b TEXT COLLATE NOCASE                  | 'x'   | (lower(a)) WHERE "B" = 'X'
            b COLLATE NOCASE NOT NULL DEFAULT x    | NULL  | (lower(a)) WHERE b = 'X'
            b INT NOT NULL DEFAULT '1'             | NULL  | (lower(a)) WHERE b = 1
            b INT, c TEXT AS (b + 1)               | 1     | (lower(a)) WHERE c = 2
            b INT, c AS (b = '1')                  | 1     | (c)
            b INTEGER PRIMARY KEY                  | NULL  | (lower(a)) WHERE b > 0
            b INTEGER PRIMARY KEY NOT NULL         | NULL  | (b > 0)
            b                                      | 1     | (lower(a)) WHERE rowid > 0
            """)
    void aReplacedRowIsFoundThroughAnyExpressionOfAnIndex(String columns, String value, String index) {
        changesOf(
                "CREATE TABLE t(a, " + columns + ")",
                "CREATE UNIQUE INDEX i ON t" + index,
                "CREATE UNIQUE INDEX guarded ON t(a ->> 'key') WHERE json_valid(a)",
                "REPLACE INTO t VALUES('A', " + value + ")");

        assertThat(changesOf("REPLACE INTO t VALUES('a', " + value + ")"))
                .map(change -> change.substring(0, change.indexOf(" [")))
                .containsExactly("DELETE t 1>0", "INSERT t 0>2");
    }

    @Test
    void replacedRowsAreLookedUpInTheIndex() {
        var rows = "REPLACE INTO t(a) WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 2000) SELECT i FROM n";
        changesOf(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT)",
                "CREATE UNIQUE INDEX i ON t(lower(a)) WHERE id > 5",
                rows);
        changes.clear();
        var fewerStepsThanScansTake = 4_000_000;

        engine.apply(List.of(new LoggedRequest(
                Request.Kind.EXECUTE,
                List.of(Statement.of(rows)),
                false,
                TestEngine.TIME,
                0,
                fewerStepsThanScansTake,
                Optional.empty())));

        assertThat(changes).filteredOn(change -> change.startsWith("DELETE")).hasSize(1995);
    }

    @Test
    void aTableThatIsTooComplexForTheTriggersHasRowidsAndAnErrorC4() {
        changesOf("CREATE TABLE t(a)", "CREATE UNIQUE INDEX i ON t(a" + " + 1".repeat(998) + ")");

        assertThat(changesOf("INSERT INTO t VALUES(1)"))
                .singleElement()
                .asString()
                .startsWith("INSERT t 0>1 []>[]")
                .contains("rows that REPLACE deletes are missing", "too large");
    }

    @Test
    void theCountersTellOfTheClientsRowsAlone() {
        engine.execute("CREATE TABLE t(a UNIQUE)");

        var results = engine.execute(
                "REPLACE INTO t VALUES(5), (5), (6)", "INSERT INTO t VALUES(changes() * 10 + last_insert_rowid())");

        assertThat(results).containsExactly(TestEngine.executed(3, 3), TestEngine.executed(4, 1));
        assertThat(engine.rows("SELECT max(a) FROM t")).containsExactly("33");
    }

    @Test
    void theRulesChooseTablesAndValues() {
        engine.execute("CREATE TABLE \"a\"\"1\"(\"x y\")", "CREATE TABLE b(x)", "CREATE TABLE c(x)");
        var inserts = "INSERT INTO \"a\"\"1\" VALUES(1); INSERT INTO b VALUES(2); INSERT INTO c VALUES(3)";

        capture(new CaptureRules(Set.of("^a"), Set.of("a|b")));
        assertThat(changesOf(inserts)).containsExactly("INSERT a\"1 0>1 []>[1]", "INSERT b 0>1 []>[]");

        capture(CaptureRules.NONE);
        assertThat(changesOf(inserts, "CREATE TABLE d AS SELECT name FROM sqlite_temp_schema"))
                .isEmpty();
        assertThat(engine.rows("SELECT * FROM d")).containsExactly("rqlite_counters");
    }

    @Test
    void theInnerTablesOfAVirtualTableAreLeftOut() {
        engine.execute("CREATE VIRTUAL TABLE docs USING fts5(body)", "CREATE TABLE docs_archive(body)");

        assertThat(changesOf("INSERT INTO docs VALUES('a')", "INSERT INTO docs_archive SELECT * FROM docs"))
                .containsExactly("INSERT docs_archive 0>1 []>[a]");
    }

    @ParameterizedTest
    @CsvSource({"1990, 'NULL]'", "2000, '[]>[]the table has more than 1990 columns'"})
    void aWideTableIsCaptured(int columns, String ending) {
        engine.execute(IntStream.range(0, columns)
                .mapToObj(i -> "c" + i)
                .collect(Collectors.joining(",", "CREATE TABLE t(", ")")));

        assertThat(changesOf("INSERT INTO t(c0) VALUES(1)"))
                .singleElement()
                .asString()
                .startsWith("INSERT t 0>1")
                .endsWith(ending);
    }

    @Test
    void aLargeRowHasItsRowidAndAnError() {
        engine.execute("CREATE TABLE t(a)");

        assertThat(changesOf("INSERT INTO t VALUES(zeroblob(20000000))", "INSERT INTO t VALUES(1)"))
                .containsExactly(
                        "INSERT t 0>1 []>[]the row is larger than 4 MB: read it with a query", "INSERT t 0>2 []>[1]");
        assertThat(changesOf("DELETE FROM t WHERE a = 1")).containsExactly("DELETE t 2>0 [1]>[]");
    }

    @Test
    @Tag("full")
    void aRequestThatChangesTooMuchChangesNothingC5() {
        engine.execute("CREATE TABLE t(a)");
        changes.clear();

        var results =
                engine.execute("INSERT INTO t WITH n(i) AS (VALUES(1), (2), (3)) SELECT zeroblob(100000000) FROM n");

        assertThat(results.toString()).contains("more than 256 MB", "in several requests");
        assertThat(engine.rows("SELECT count(*) FROM t")).containsExactly("0");
        assertThat(changes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT rqlite$capture_number(1, 1)                                | are reserved
            DELETE FROM 'RQLITE$capture_notes8'                               | are reserved
            INSERT INTO t SELECT name FROM temp.sqlite_master                 | while changes are captured
            INSERT INTO t SELECT name FROM sqlite_temp_schema                 | while changes are captured
            CREATE TEMP TRIGGER x AFTER INSERT ON t BEGIN DELETE FROM t; END  | while changes are captured
            CREATE TRIGGER temp.x AFTER INSERT ON t BEGIN DELETE FROM t; END  | while changes are captured
            """)
    void whatWouldSeeOrDisturbTheTriggersIsRefused(String sql, String message) {
        engine.execute("CREATE TABLE t(a)");

        assertThat(engine.execute(sql).getFirst())
                .isInstanceOf(Failed.class)
                .asString()
                .contains(message);
    }
}
