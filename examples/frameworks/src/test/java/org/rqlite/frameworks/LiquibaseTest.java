// SPDX-License-Identifier: Apache-2.0
package org.rqlite.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Liquibase keeps state in its process, so each instance is a process.
class LiquibaseTest {
    private static final String CHANGES = """
            --liquibase formatted sql
            --changeset test:1
            CREATE TABLE IF NOT EXISTS runs(version);
            INSERT INTO runs VALUES('1');
            --changeset test:2
            INSERT INTO runs WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c WHERE x < 10000000) SELECT min(x) + 1 FROM c;
            """;

    @TempDir
    Path folder;

    /// One instance. It connects, and migrates when its standard input ends.
    static final class Instance {
        private Instance() {}

        public static void main(String[] arguments) throws Exception {
            var connection = DriverManager.getConnection(arguments[0]);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            var changes = new DirectoryResourceAccessor(Path.of(arguments[1]));
            try (var liquibase = new Liquibase("changes.sql", changes, new JdbcConnection(connection))) {
                System.out.println("ready");
                System.in.readAllBytes();
                liquibase.update();
            }
        }
    }

    @Test
    void twoInstancesThatMigrateAtOnceApplyEachChangeOnce() throws IOException, InterruptedException, SQLException {
        Cluster.clear();
        // Liquibase creates its own tables before it has a lock
        Files.writeString(folder.resolve("changes.sql"), CHANGES.substring(0, CHANGES.indexOf("--changeset")));
        migrate(List.of(start()));
        Files.writeString(folder.resolve("changes.sql"), CHANGES);

        migrate(List.of(start(), start()));

        assertThat(Cluster.run("SELECT version FROM runs")).containsExactly("1", "2");
        assertThat(Cluster.run("SELECT id FROM DATABASECHANGELOG")).containsExactly("1", "2");
    }

    private void migrate(List<Process> instances) throws IOException, InterruptedException {
        try {
            for (var instance : instances)
                assertThat(instance.inputReader().lines().anyMatch("ready"::equals))
                        .isTrue();

            for (var instance : instances) instance.getOutputStream().close();

            for (var instance : instances) {
                assertThat(instance.waitFor(3, TimeUnit.MINUTES)).isTrue();
                assertThat(instance.exitValue())
                        .as(Files.readString(folder.resolve("log")))
                        .isZero();
            }
        } finally {
            instances.forEach(Process::destroyForcibly);
        }
    }

    private Process start() throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        java,
                        "-Dliquibase.analytics.enabled=false",
                        "-Dliquibase.changeLogLockPollRate=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Instance.class.getName(),
                        Cluster.URL,
                        folder.toString())
                .redirectError(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }
}
