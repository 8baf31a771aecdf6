// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.engine.log.ConnectionState;

/// After `PRAGMA case_sensitive_like`, SQLite calls a schema corrupt that has `LIKE` in an index or a generated column.
class IndexedLikeTest {
    private static final String ON = "PRAGMA case_sensitive_like = ON";
    private static final String OFF = "PRAGMA case_sensitive_like = OFF";
    private static final String INDEX = "CREATE UNIQUE INDEX i ON t(a) WHERE a NOT LIKE 'x%'";
    private static final String MATCHES = "SELECT 'a' LIKE 'A'";

    @TempDir
    Path folder;

    @Test
    void aLoadedFileWithSuchASchemaDoesNotEndTheNode() {
        try (var plain = LowLevelSqlite.readWrite(folder.resolve("db.sqlite"))) {
            plain.run("CREATE TABLE t(a, b AS (like('b%', a)))");
            plain.run("CREATE INDEX i ON t(a) WHERE a LIKE 'a%'");
            plain.run("CREATE VIRTUAL TABLE f USING fts5(a)");
        }
        try (var engine = TestEngine.atLevel(4, folder)) {
            assertThat(engine.execute("INSERT INTO t VALUES('A')", "ANALYZE", "ALTER TABLE t ADD c", "VACUUM"))
                    .noneMatch(Failed.class::isInstance);
            assertThat(engine.execute("PRAGMA case_sensitive_like = ON", "CREATE INDEX j ON t(a) WHERE a NOT LIKE c"))
                    .allSatisfy(result -> assertThat(result.toString()).contains("Failed", "LIKE"));
            assertThat(engine.rows("PRAGMA integrity_check")).containsExactly("ok");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {INDEX, "CREATE INDEX i ON t(a LIKE -1)", "CREATE TABLE u(end, b AS ('x' LIKE end))"})
    void likeMayBeIndexedAndThenKeepsTheSettingOff(String definition) {
        try (var engine = TestEngine.open(folder)) {
            assertThat(engine.execute("CREATE TABLE t(a)", OFF, definition, OFF, "ANALYZE"))
                    .noneMatch(Failed.class::isInstance);

            assertThat(engine.execute("BEGIN; DROP TABLE t; DROP TABLE IF EXISTS u", ON, "ROLLBACK")
                            .get(1))
                    .isInstanceOf(Failed.class);
            assertThat(engine.execute("INSERT INTO t VALUES(1)", "VACUUM")).noneMatch(Failed.class::isInstance);
        }
    }

    @Test
    void writerDrafterReadersAndPinsFollowTheSettingOnAndOff() {
        try (var engine = TestEngine.open(folder)) {
            engine.execute("CREATE TABLE t(a)", "INSERT INTO t VALUES(1), (2)", ON);
            assertThat(answers(engine)).containsOnly("0");
            assertThat(engine.execute(INDEX).getFirst()).isInstanceOf(Failed.class);

            engine.execute(OFF);

            assertThat(engine.execute(INDEX)).containsExactly(TestEngine.executed(2, 2));
            assertThat(answers(engine)).containsOnly("1");
            assertThat(engine.rows("PRAGMA integrity_check")).containsExactly("ok");
        }
    }

    @ParameterizedTest
    @CsvSource({"4, false", "5, true"})
    void anIndexThatWouldSwitchTheSettingOffAtARestartIsRefused(int level, boolean refused) {
        try (var engine = TestEngine.atLevel(level, folder)) {
            var results =
                    engine.execute(ON, "CREATE TABLE t(a, like)", "CREATE INDEX i ON t(a) WHERE a GLOB like AND 1");

            assertThat(results.getLast() instanceof Failed).isEqualTo(refused);
            assertThat(answers(engine)).containsOnly("0");
        }
    }

    @Test
    void s5TheIndexIsRefusedUntilLevel5() {
        try (var engine = TestEngine.atLevel(4, folder)) {
            assertThat(engine.execute("CREATE TABLE t(a)", INDEX).getLast()).isInstanceOf(Failed.class);

            engine.engine.raise(5);

            assertThat(engine.execute(INDEX)).noneMatch(Failed.class::isInstance);
        }
    }

    @Test
    void suchASchemaSwitchesOffTheSettingOfAnEarlierLevel() {
        try (var plain = LowLevelSqlite.readWrite(folder.resolve("db.sqlite"))) {
            plain.run("CREATE TABLE t(a)");
            plain.run(INDEX);
        }
        try (var engine = TestEngine.open(folder, new ConnectionState(false, false, true), 512)) {
            assertThat(engine.execute("INSERT INTO t VALUES('X'), ('X')", "ANALYZE"))
                    .noneMatch(Failed.class::isInstance);
            assertThat(answers(engine)).containsOnly("1");
        }
    }

    private static List<String> answers(TestEngine engine) {

        return Stream.of(
                        TestTransaction.pinned(engine, MATCHES, 0),
                        engine.query(MATCHES).getFirst(),
                        engine.request(MATCHES).getFirst(),
                        new TestTransaction(engine).run(MATCHES))
                .map(result -> TestEngine.lines((Selected) result).getFirst())
                .toList();
    }

    @Test
    void aTableOrColumnMayBeNamedLike() {
        try (var engine = TestEngine.open(folder)) {
            assertThat(engine.execute(
                            "CREATE TABLE like(like, b AS (like + 1), c CHECK (c LIKE 'a%'))",
                            "CREATE INDEX i ON like(like DESC, b) WHERE like IS NOT NULL AND like > 0",
                            "PRAGMA case_sensitive_like = ON"))
                    .noneMatch(Failed.class::isInstance);
        }
    }
}
