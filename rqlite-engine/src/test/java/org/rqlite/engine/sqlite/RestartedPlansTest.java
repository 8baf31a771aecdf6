// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that restarts chooses the same plans as one that runs on: where a plan decides which rows are meant, both
/// change the same ones (I2).
class RestartedPlansTest {
    private static final String ROWS =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d) INSERT INTO %s SELECT %s FROM n";

    @TempDir
    Path temp;

    @Test
    void noMomentIsFrozenIntoAKeptPlan() throws IOException {
        var due =
                "DELETE FROM job WHERE rowid IN (SELECT rowid FROM job WHERE due <= datetime('now') AND state = 'open' LIMIT 5)";
        var later = TestEngine.TIME + Duration.ofDays(3000).toMillis();

        check(
                List.of(
                        "CREATE TABLE job(due, state, pad)",
                        "CREATE INDEX job_due ON job(due)",
                        "CREATE INDEX job_state ON job(state)",
                        ROWS.formatted(
                                4000,
                                "job",
                                "datetime('2023-11-01', '+' || (4000 - i) || ' days'), CASE WHEN i % 40 = 0 THEN 'open' ELSE 'done' END, hex(zeroblob(40))"),
                        "ANALYZE",
                        due),
                engine -> engine.executeAt(later, due),
                "SELECT rowid FROM job WHERE state = 'open'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ANALYZE",
                "ANALYZE big",
                "PRAGMA optimize",
                "DROP INDEX big_k; CREATE INDEX big_k ON big(k)",
                "ALTER TABLE big RENAME TO grown",
                "BEGIN; ANALYZE; ROLLBACK",
                "SAVEPOINT s; ANALYZE; ROLLBACK TO s; RELEASE s",
            })
    void noStatisticsAreRememberedThatAreGone(String change) throws IOException {
        var copy = "INSERT INTO joined SELECT big.v, other.v FROM other, big WHERE big.k = other.k";

        check(
                List.of(
                        "CREATE TABLE big(k, v)",
                        "CREATE TABLE other(k, v)",
                        "CREATE TABLE joined(a, b)",
                        "CREATE INDEX big_k ON big(k)",
                        "CREATE INDEX other_k ON other(k)",
                        ROWS.formatted(100, "big", "i, i"),
                        ROWS.formatted(6000, "other", "i, i"),
                        "ANALYZE",
                        "DELETE FROM big",
                        change,
                        change.contains("RENAME") ? "ALTER TABLE grown RENAME TO big" : "SELECT 1",
                        ROWS.formatted(60, "big", "61 - i, i")),
                engine -> engine.execute(copy),
                "SELECT a || ' ' || b FROM joined ORDER BY rowid");
    }

    /// Compares a node that ran all the time with one that restarted before the last step.
    private void check(List<String> before, Consumer<TestEngine> last, String rows) throws IOException {
        var folder = temp.resolve("restarted");
        assertThat(folder.toFile().mkdir()).isTrue();
        assertThat(temp.resolve("running").toFile().mkdir()).isTrue();
        try (var running = TestEngine.open(temp.resolve("running"))) {
            var restarted = TestEngine.open(folder);
            for (var sql : before) assertThat(restarted.execute(sql)).isEqualTo(running.execute(sql));
            restarted = TestEngine.restarted(restarted, folder);
            try (var again = restarted) {
                last.accept(again);
                last.accept(running);
                assertThat(again.rows(rows)).isNotEmpty().isEqualTo(running.rows(rows));
            }
        }
    }
}
