// SPDX-License-Identifier: Apache-2.0
package org.rqlite.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlywayTest {
    private static final String HISTORY = "SELECT version FROM flyway_schema_history ORDER BY installed_rank";

    @TempDir
    Path scripts;

    /// Stays silent until the other instance has run it too, for which it must lose its reservation.
    static final class V2__Meet extends BaseJavaMigration {
        private final CountDownLatch both;

        V2__Meet(CountDownLatch both) {
            this.both = both;
        }

        @Override
        public void migrate(Context context) throws SQLException, InterruptedException {
            try (var statement = context.getConnection().createStatement()) {
                statement.execute("INSERT INTO runs VALUES('2')");
            }
            both.countDown();
            assertThat(both.await(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    @BeforeEach
    void writeTheFirstScript() throws SQLException, IOException {
        Cluster.clear();
        Files.writeString(
                scripts.resolve("V1__create.sql"),
                "CREATE TABLE IF NOT EXISTS runs(version);\nINSERT INTO runs VALUES('1');");
    }

    @Test
    void aMigrationThatFailsLeavesNothingBehind() throws SQLException, IOException {
        Files.writeString(
                scripts.resolve("V2__fail.sql"),
                "ALTER TABLE runs ADD extra;\nINSERT INTO runs VALUES('2', 0);\nnonsense;");

        assertThatThrownBy(() -> flyway().load().migrate())
                .isInstanceOf(FlywayException.class)
                .hasMessageContaining("syntax error");

        assertThat(Cluster.run("SELECT name FROM pragma_table_info('runs') UNION ALL SELECT version FROM runs"))
                .containsExactly("version", "1");
        assertThat(Cluster.run(HISTORY)).containsExactly("1");
    }

    @RepeatedTest(3)
    void twoInstancesThatMigrateAtOnceApplyEachMigrationOnce() throws Exception {
        Files.writeString(scripts.resolve("V3__insert.sql"), "INSERT INTO runs VALUES('3');");
        var both = new CountDownLatch(2);
        Callable<Boolean> instance =
                () -> flyway().javaMigrations(new V2__Meet(both)).load().migrate().success;

        try (var threads = Executors.newFixedThreadPool(2)) {
            for (var ended : threads.invokeAll(List.of(instance, instance))) ended.get();
        }

        assertThat(Cluster.run("SELECT version FROM runs")).containsExactly("1", "2", "3");
        assertThat(Cluster.run(HISTORY)).containsExactly("1", "2", "3");
    }

    private FluentConfiguration flyway() {
        return Flyway.configure().dataSource(Cluster.URL, null, null).locations("filesystem:" + scripts);
    }
}
