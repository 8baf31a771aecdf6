// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// A cluster that has started empty, because its backups were out of reach, and can reach them later.
@Tag("full")
class FailedRestoreIT {
    private static final String SUSPENDED = "automatic backups are suspended";

    @TempDir
    Path home;

    @Test
    void s15TheOnlyBackupStaysAlsoAfterARestartUntilTheOperatorResumes() throws IOException {
        var backup = home.resolve("mount/db");
        var file =
                Rqlited.settings(home, "'interval': '100ms', 'continue_on_failure': true, " + Rqlited.inFile(backup));
        try (var cluster = Rqlited.launch(1, "-auto-restore", file, "-auto-backup", file)) {
            cluster.awaitReady();
            var node = cluster.node(1);
            Files.createDirectory(backup.getParent());
            Files.writeString(backup, "all the data");

            node.execute("CREATE TABLE t AS SELECT 1");
            awaitSuspended(node);
            assertThat(node.terminate()).isZero();
            node.launchWith("-auto-backup", Rqlited.settings(home, "'interval': '100ms', " + Rqlited.inFile(backup)));
            node.awaitReady();
            var advice = awaitSuspended(node);
            assertThat(backup).hasContent("all the data");

            var id = advice.replaceFirst(".*rqlited backup resume -config FILE (\\S+) .*", "$1");
            assertThat(Rqlited.backup("resume", Map.of(), "-config", file, id).status())
                    .isZero();
            Eventually.passes(
                    () -> assertThat(Rqlited.backups(node, "uploaded")).isPositive());
        }
    }

    @Test
    void s15NoLaterLeaderPrunesAndAnEmptiedLocationIsUsedAgain() throws IOException {
        var folder = home.resolve("mount");
        var file = Rqlited.settings(
                home,
                "'interval': '100ms', 'timestamp': true, 'keep': 1, 'continue_on_failure': true, "
                        + Rqlited.inFile(folder.resolve("db")));
        try (var cluster = Rqlited.launch(3, "-auto-restore", file, "-auto-backup", file)) {
            cluster.awaitReady();
            var old = Files.writeString(Files.createDirectory(folder).resolve("20200101000000_db"), "all the data");
            Eventually.passes(() -> cluster.leader().execute("CREATE TABLE IF NOT EXISTS t AS SELECT 1"));
            var first = cluster.leader();

            first.crash();
            cluster.awaitLeaderOtherThan(first);
            Eventually.passes(() -> assertThat(Rqlited.status(cluster.leader(), "auto_backups", "last_error"))
                    .contains(SUSPENDED));
            assertThat(folder.toFile().list()).containsExactly("20200101000000_db");

            Files.move(old, home.resolve("saved"));
            Eventually.passes(() -> assertThat(folder).isDirectoryContaining("glob:**_db.sha256"));
            Eventually.passes(() -> cluster.leader().execute("INSERT INTO t VALUES(2)"));
            Eventually.passes(() -> assertThat(cluster.leader().log()).contains("deleted old backups"));
        }
    }

    private static String awaitSuspended(TestNode node) {
        Eventually.await(() -> Rqlited.backups(node, "failed") + Rqlited.backups(node, "uploaded") > 0);
        var error = Rqlited.status(node, "auto_backups", "last_error");
        assertThat(error).contains(SUSPENDED);
        return error;
    }
}
