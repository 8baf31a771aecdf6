// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;

/// Which writes enter the log without a draft (S16).
class SmallWritesTest {
    private static TestEngine db;

    @BeforeAll
    static void open(@TempDir Path folder) {
        db = TestEngine.open(folder);
        db.execute(
                "CREATE TABLE Plain(id INTEGER PRIMARY KEY AUTOINCREMENT, name VARCHAR(9) UNIQUE, a, b)",
                "CREATE UNIQUE INDEX partial ON plain(a) WHERE b",
                "CREATE UNIQUE INDEX computed ON plain(b, lower(a))",
                "CREATE TABLE pair(a, b, c DEFAULT (hex(randomblob(16))), PRIMARY KEY(a, b)) WITHOUT ROWID",
                "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
                "CREATE TABLE child(p REFERENCES Parent ON DELETE CASCADE, q REFERENCES replacing ON DELETE SET NULL)",
                "CREATE TABLE replacing(id INTEGER PRIMARY KEY ON CONFLICT REPLACE)",
                "CREATE TABLE triggered(x)",
                "CREATE TRIGGER after AFTER INSERT ON TRIGGERED BEGIN SELECT 1; END",
                "CREATE TABLE padded(n, x AS (zeroblob(n)) STORED)",
                "CREATE TABLE copied(a, b AS (max(a, a, a, a, a)), c AS (min(a, a, a, a, a)))",
                "CREATE VIEW seen AS SELECT * FROM plain",
                "CREATE VIRTUAL TABLE notes USING fts5(body)");
        learn(db);
    }

    @AfterAll
    static void close() {
        db.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO plain(name) VALUES(?)",
                "insert or ignore into \"PLAIN\" values(1, 'a||b', datetime('now'), randomblob(16))",
                "INSERT INTO plain(a) VALUES(1), (2)",
                "INSERT OR IGNORE INTO parent VALUES(1), (2)",
                "INSERT INTO plain DEFAULT VALUES RETURNING id",
                "REPLACE INTO plain(id) VALUES(:id)",
                "INSERT INTO plain(id, a) VALUES(?1, ?2) ON CONFLICT(id) DO UPDATE SET a = ?2",
                "INSERT INTO parent VALUES(1)",
                "UPDATE plain SET a = a + 1 WHERE id = ?",
                "UPDATE OR IGNORE plain SET a = ? WHERE b > 0 AND name = 'x' RETURNING a",
                "DELETE FROM plain WHERE rowid = 7",
                "DELETE FROM pair WHERE b = ? AND a = ? AND (c = 1 OR c = 2)",
                "BEGIN; INSERT INTO pair(a, b) VALUES(1, 2); COMMIT"
            })
    void aWriteOfListedRowsNeedsNoDraft(String sql) {
        assertThat(needed(db, sql).getAsBoolean()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO plain(a) SELECT a FROM plain",
                "INSERT INTO plain(a) VALUES((SELECT count(*) FROM plain, plain))",
                "INSERT INTO plain(a) VALUES(1 IN seen)",
                "WITH c AS (VALUES(1)) INSERT INTO plain(a) VALUES(1)",
                "INSERT INTO plain(a) VALUES(zeroblob(100))",
                "INSERT INTO plain(a) VALUES(zeroblob(1e9))",
                "INSERT INTO plain(a) VALUES(\"randomblob\"(?))",
                "INSERT INTO plain(a) VALUES(printf('%.*c', 99999999, 'x'))",
                "INSERT INTO plain(a) VALUES(?1), (?1), (?1)",
                "INSERT INTO plain(a) VALUES(hex(hex(quote(hex(1)))))",
                "UPDATE plain SET a = max(b, b, b, b, b, b, b, b, b) WHERE id = 1",
                "INSERT OR IGNORE INTO plain(id) VALUES(?), (NULL)",
                "INSERT OR IGNORE INTO plain(id) VALUES(?) UNION ALL VALUES(NULL)",
                "INSERT INTO copied VALUES(?)",
                "INSERT INTO temp.plain(a) VALUES(1)",
                "INSERT INTO triggered VALUES(1)",
                "INSERT INTO padded VALUES(1)",
                "INSERT INTO seen(a) VALUES(1)",
                "INSERT INTO notes VALUES('a')",
                "INSERT INTO replacing VALUES(1)",
                "INSERT INTO missing VALUES(1)",
                "REPLACE INTO parent VALUES(1)",
                "DELETE FROM parent WHERE id = 1",
                "DELETE FROM plain",
                "DELETE FROM plain WHERE a = 1",
                "DELETE FROM plain WHERE b = 1",
                "DELETE FROM plain WHERE id = id",
                "DELETE FROM plain WHERE id = 1 - 1 + id",
                "DELETE FROM plain WHERE NOT id = 1",
                "DELETE FROM plain WHERE a OR b AND id = 1",
                "DELETE FROM plain WHERE a BETWEEN 0 AND id = 1",
                "DELETE FROM pair WHERE a = 1",
                "UPDATE plain SET a = a || a WHERE id = 1",
                "UPDATE plain SET a = b AND id = 1",
                "UPDATE plain SET a = 1 FROM pair WHERE id = 1",
                "INSERT INTO plain(a) VALUES(1); DROP TABLE pair",
                "SELECT 1",
                "INSERT",
                "UPDATE OR"
            })
    void anyOtherStatementNeedsOne(String sql) {
        assertThat(needed(db, sql).getAsBoolean()).isTrue();
    }

    @Test
    void aWaitingWriteNeedsADraftOnceTheSchemaHasChanged(@TempDir Path folder) {
        try (var own = TestEngine.open(folder)) {
            own.execute("CREATE TABLE t(x)");
            learn(own);
            var needed = needed(own, "INSERT INTO t VALUES(1)");
            own.execute("INSERT INTO t VALUES(0)");
            assertThat(needed.getAsBoolean()).isFalse();

            own.execute("CREATE TRIGGER after AFTER INSERT ON t BEGIN SELECT 1; END");

            assertThat(needed.getAsBoolean()).isTrue();
        }
    }

    private static BooleanSupplier needed(TestEngine engine, String sql) {
        return engine.engine.drafts().needed(List.of(Statement.of(sql)));
    }

    // the first draft under a schema reads it
    private static void learn(TestEngine engine) {
        var request = TestEngine.logged(Request.Kind.EXECUTE, false, "SELECT 1");
        var never = Duration.ofHours(1);
        engine.engine.drafts().run(List.of(new DraftRequest(request, never, never, 1L << 40, Optional::empty)));
    }
}
