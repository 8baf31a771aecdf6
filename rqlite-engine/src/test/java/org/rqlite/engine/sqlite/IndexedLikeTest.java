// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.StatementResult.Failed;

/// After `PRAGMA case_sensitive_like`, SQLite calls a schema corrupt that has `LIKE` in an index or a generated column.
class IndexedLikeTest {
    @TempDir
    Path folder;

    @Test
    void aLoadedFileWithSuchASchemaDoesNotEndTheNode() {
        try (var plain = LowLevelSqlite.readWrite(folder.resolve("db.sqlite"))) {
            plain.run("CREATE TABLE t(a, b AS (like('b%', a)))");
            plain.run("CREATE INDEX i ON t(a) WHERE a LIKE 'a%'");
            plain.run("CREATE VIRTUAL TABLE f USING fts5(a)");
        }
        try (var engine = TestEngine.open(folder)) {
            assertThat(engine.execute("INSERT INTO t VALUES('A')", "ANALYZE", "ALTER TABLE t ADD c", "VACUUM"))
                    .noneMatch(Failed.class::isInstance);
            assertThat(engine.execute("PRAGMA case_sensitive_like = ON", "CREATE INDEX j ON t(a) WHERE a NOT LIKE c"))
                    .allSatisfy(result -> assertThat(result.toString()).contains("Failed", "LIKE"));
            assertThat(engine.rows("PRAGMA integrity_check")).containsExactly("ok");
        }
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
