// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Request;
import org.rqlite.api.StatementResult.Failed;

/// One row of many large values is refused before it has taken their memory (S20).
class ValueLimitTest {
    private static final int COLUMNS = 400;
    private static final long BYTES = MemoryGauge.growthMax() / COLUMNS;

    private static final String MANY_VALUES = ("max(" + "b || 1, ".repeat(COLUMNS / 4)).repeat(4) + "1))))";

    private TestEngine db;

    @BeforeEach
    void open(@TempDir Path folder) {
        db = TestEngine.open(folder);
        db.execute("CREATE TABLE t(a)", "CREATE TABLE large AS SELECT zeroblob(" + BYTES + ") b");
    }

    @AfterEach
    void close() {
        db.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"b", "hex(b)", "b || 1", "printf('%.*c', SIZE, 'x')", "randomblob(SIZE)", "(SELECT b FROM large)"
            })
    void s20InADraftAndInAReadAlsoBehindAViewOrTrigger(String value) {
        var row = "SELECT " + (value.replace("SIZE", "" + BYTES) + ", ").repeat(COLUMNS) + "1 FROM large";
        refused(row, "CREATE TABLE u AS " + row);

        db.execute("CREATE VIEW v AS " + row, "CREATE TRIGGER g AFTER INSERT ON t BEGIN " + row + "; END");
        refused("SELECT * FROM v", "INSERT INTO t VALUES(1)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " LIMIT 1 OFFSET 0"})
    void s20CopiesAreCountedOverNestedViewsAndSubqueries(String againstFlattening) {
        var query = "large";
        for (var level = 1; level <= 9; level++) {
            var from = level == 1 ? "large" : "v" + (level - 1);
            db.execute("CREATE VIEW v" + level + " AS SELECT *, * FROM " + from + againstFlattening);
            if (level <= 8) query = "(SELECT *, * FROM " + query + againstFlattening + ")";
        }

        refused("SELECT * FROM V9", "CREATE TABLE u AS SELECT * FROM v9");
        refused("SELECT * FROM " + query, "CREATE TABLE u AS SELECT * FROM " + query);
    }

    @Test
    void s20TheChecksOfANewColumnAndOfIntegrityAreCounted() {

        assertThat(draft("ALTER TABLE large ADD c CHECK(" + MANY_VALUES + " NOT NULL)"))
                .isInstanceOf(Draft.OutOfMemory.class);

        db.execute(
                "CREATE TABLE wide(b)",
                "INSERT INTO wide SELECT b FROM large",
                "ALTER TABLE wide ADD c TEXT AS (" + MANY_VALUES + ")");

        refused("PRAGMA integrity_check", "ALTER TABLE wide ADD d CHECK(1)");
    }

    @Test
    void s20TheContentOfAFullTextTableIsCounted() {
        db.execute(
                "CREATE VIEW source AS SELECT rowid, " + MANY_VALUES + " body FROM large",
                "CREATE VIRTUAL TABLE words USING fts5(body, content = source)");

        refused("SELECT body FROM words", "INSERT INTO words(words) VALUES('rebuild')");
    }

    @Test
    void manySmallResultsDoNotKeepALargeValueOut() {
        db.execute("INSERT INTO t SELECT json_object('f', 1, 'g', hex(b)) FROM large");

        assertThat(db.rows("SELECT " + "json_extract(a, '$.f') + ".repeat(50) + "0 FROM t"))
                .containsExactly("50");
        assertThat(db.rows("SELECT count(a || '') FROM t WHERE a NOT IN (" + "unhex('00'), ".repeat(1000) + "0)"))
                .containsExactly("1");
    }

    @Test
    void valuesThatComeFromTheRequestDoNotKeepALargeRowOut() {
        db.execute("ALTER TABLE large ADD n");
        var cases = IntStream.range(0, COLUMNS)
                .mapToObj(i -> " WHEN rowid = " + i + " THEN json('" + i + "')")
                .collect(Collectors.joining());
        var comparisons = IntStream.range(0, COLUMNS)
                .mapToObj(i -> " OR b > '%' || " + i + " || '%'")
                .collect(Collectors.joining());

        assertThat(draft("UPDATE large SET n = CASE" + cases + " END")).isInstanceOf(Draft.Ended.class);
        assertThat(db.rows("SELECT count(*) FROM large WHERE 0" + comparisons)).containsExactly("1");
    }

    @Test
    void anOrdinarySchemaIsCheckedAndAlteredWithALargeValue() {
        var columns =
                IntStream.range(0, COLUMNS).mapToObj(i -> "c" + i + " TEXT").collect(Collectors.joining(", "));
        db.execute(
                "CREATE TABLE wide(" + columns + ", g TEXT AS (c0 || c1))",
                "INSERT INTO wide(c0) SELECT hex(b) FROM large");

        assertThat(db.rows("PRAGMA integrity_check")).containsExactly("ok");
        assertThat(draft("ALTER TABLE wide ADD d CHECK(d IN (" + "'a', ".repeat(COLUMNS) + "'b'))"))
                .isInstanceOf(Draft.Ended.class);
    }

    @Test
    void oneLargeValueFitsIntoAWideRowAndIntoALongListOfRows() {
        var columns = IntStream.range(0, COLUMNS).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
        db.execute("CREATE TABLE wide(" + columns + ")", "INSERT INTO wide(c0) SELECT b FROM large");

        assertThat(draft("UPDATE wide SET c1 = c1 || 'x' RETURNING *")).isInstanceOf(Draft.Ended.class);
        assertThat(draft("INSERT INTO t VALUES" + "(upper('a')), ".repeat(COLUMNS) + "(zeroblob(" + BYTES + "))"))
                .isInstanceOf(Draft.Ended.class);
        assertThat(draft("INSERT INTO t VALUES" + "(hex(random())), ".repeat(COLUMNS) + "(zeroblob(" + BYTES + "))"))
                .isInstanceOf(Draft.Ended.class);
    }

    private void refused(String read, String write) {
        assertThat(db.query(read).getFirst())
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.code()).isEqualTo(18));
        assertThat(draft(write))
                .isInstanceOfSatisfying(
                        Draft.OutOfMemory.class,
                        stop -> assertThat(stop.message()).contains("in each value"));
    }

    private Draft draft(String sql) {
        return db.engine
                .drafts()
                .run(List.of(TestTransaction.unlimited(TestEngine.logged(Request.Kind.EXECUTE, false, sql))));
    }
}
