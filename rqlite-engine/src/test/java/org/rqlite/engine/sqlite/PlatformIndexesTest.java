// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlatformIndexesTest {
    @Test
    void aFileOfPlainSqliteIsMadeFitForTheWriter(@TempDir Path folder) throws Exception {
        var file = folder.resolve("db.sqlite");
        try (var plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = plain.createStatement()) {
            statement.execute("CREATE TABLE t(x REAL)");
            statement.execute("CREATE INDEX \"an \"\"i\" ON t(exp(x), ln(x))");
            statement.execute("CREATE INDEX usual ON t(x)");
            statement.execute(
                    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) INSERT INTO t SELECT i / 7.0 FROM n");
            statement.execute("ANALYZE");
        }

        PlatformIndexes.adapt(file, Extensions.NONE);

        try (var engine = TestEngine.open(folder)) {
            assertThat(engine.engine.platformIndexes()).isEqualTo(List.of("an \"i"));
            assertThat(engine.rows("PRAGMA integrity_check")).isEqualTo(List.of("ok"));
            assertThat(engine.rows("SELECT count(*) FROM sqlite_stat4")).isEqualTo(List.of("0"));
            assertThat(engine.rows("SELECT count(*) FROM sqlite_stat1")).isEqualTo(List.of("2"));
        }
    }
}
