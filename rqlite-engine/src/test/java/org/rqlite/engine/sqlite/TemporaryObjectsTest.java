// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.engine.sqlite.TestEngine.executed;
import static org.rqlite.engine.sqlite.TestEngine.failed;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Temporary objects live as long as their request, so that each node has the same (I2).
class TemporaryObjectsTest {
    private static final String BACKUP = "CREATE TEMPORARY TABLE backup AS SELECT * FROM t";

    @TempDir
    Path folder;

    private TestEngine engine;

    @BeforeEach
    void open() {
        engine = TestEngine.open(folder);
        engine.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v)", "INSERT INTO t VALUES(7, 'a'), (8, 'b')");
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void aMigrationKeepsRowsInOne() {
        engine.execute(
                BACKUP,
                "DROP TABLE t",
                "CREATE TABLE t(id INTEGER PRIMARY KEY, v TEXT, w)",
                "INSERT INTO t(id, v) SELECT id, v FROM backup",
                "DROP TABLE backup");

        assertThat(engine.rows("SELECT id, v FROM t")).containsExactly("7|a", "8|b");
    }

    @Test
    void i2NothingOfThemIsLeftForTheNextRequest() {
        engine.execute(BACKUP, "CREATE TEMP VIEW seen AS SELECT * FROM backup", "nonsense");
        engine.transaction(BACKUP, "CREATE TEMP TRIGGER r AFTER INSERT ON t BEGIN DELETE FROM t; END");
        engine.transaction(BACKUP, "nonsense");
        engine.execute("BEGIN; CREATE TABLE temp.backup(a); INSERT INTO backup VALUES(1)");

        assertThat(engine.execute("INSERT INTO backup VALUES(1)")).containsExactly(failed(1, "no such table: backup"));
        assertThat(engine.execute("INSERT INTO t VALUES(9, 'c')")).containsExactly(executed(9, 1));
        assertThat(engine.execute("INSERT INTO t(v) VALUES(last_insert_rowid())"))
                .containsExactly(executed(10, 1));
        assertThat(engine.rows("SELECT v FROM t")).containsExactly("a", "b", "c", "9");
    }

    @Test
    void oneThatHidesATableGivesItBack() {
        assertThat(engine.execute("CREATE TEMP TABLE t(id, v)", "INSERT INTO t VALUES(1, 'x')", "DELETE FROM t")
                        .getLast())
                .isEqualTo(executed(1, 1));

        assertThat(engine.rows("SELECT count(*) FROM t")).containsExactly("2");
        assertThat(engine.execute("DELETE FROM t")).containsExactly(executed(1, 2));
    }

    @Test
    void aTableNamedDbstatIsATable() {
        assertThat(engine.execute("INSERT INTO t(v) SELECT name FROM dbstat"))
                .singleElement()
                .asString()
                .contains("dbstat is not supported in writes");

        engine.execute("CREATE TABLE dbstat(name)", "INSERT INTO dbstat VALUES('mine')");
        engine.execute("CREATE VIEW own AS SELECT name FROM dbstat");
        engine.execute("INSERT INTO t(v) SELECT name FROM dbstat");
        assertThat(engine.rows("SELECT v FROM t WHERE id = 9")).containsExactly("mine");

        engine.execute("DROP TABLE dbstat");
        assertThat(engine.execute("INSERT INTO t(v) SELECT name FROM own"))
                .containsExactly(failed(1, "unsafe use of virtual table \"dbstat\""));
    }
}
