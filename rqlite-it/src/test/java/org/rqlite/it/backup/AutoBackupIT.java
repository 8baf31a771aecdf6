// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.doctor.Doctor;
import org.rqlite.testkit.Eventually;

/// One node that backs up into a directory.
class AutoBackupIT {
    private static final String AGE = "rqlite_auto_backup_age_seconds";

    @TempDir
    Path home;

    @Test
    void onlyWhatTheStorageLacksIsUploaded() throws IOException {
        var backup = Files.writeString(home.resolve("db.gz"), "of a cluster that has lost its disks");
        try (var cluster = Rqlited.launch(
                1, "-auto-backup", Rqlited.settings(home, "'interval': '100ms', " + Rqlited.inFile(backup)))) {
            cluster.awaitReady();
            var node = cluster.node(1);
            Eventually.passes(
                    () -> assertThat(Rqlited.backups(node, "unchanged")).isPositive());
            assertThat(backup).hasContent("of a cluster that has lost its disks");

            node.execute("CREATE TABLE t AS SELECT 1 AS x");
            Eventually.passes(
                    () -> assertThat(Rqlited.backups(node, "uploaded")).isEqualTo(1));
            node.execute("DELETE FROM t WHERE x = 2");
            Eventually.passes(
                    () -> assertThat(Rqlited.backups(node, "same_sum")).isPositive());
            assertThat(Rqlited.backups(node, "uploaded")).isEqualTo(1);

            Files.delete(backup);
            Eventually.passes(
                    () -> assertThat(Rqlited.backups(node, "uploaded")).isEqualTo(2));
            var sum = Rqlited.status(node, "auto_backups", "last_upload_sum");
            assertThat(node.terminate()).isZero();
            assertThat(home.resolve("db.gz.sha256")).hasContent(sum + "  db.gz");

            cluster.restart(node);
            Eventually.passes(
                    () -> assertThat(Rqlited.backups(node, "same_sum")).isPositive());
            assertThat(Rqlited.backups(node, "uploaded")).isZero();
        }
    }

    @Test
    void aFailureShowsUntilItIsMendedAndOldBackupsGo() throws IOException {
        var folder = Files.createFile(home.resolve("backups"));
        var file = Rqlited.settings(
                home, "'interval': '100ms', 'timestamp': true, 'keep': 2, " + Rqlited.inFile(folder.resolve("db")));
        try (var cluster = Rqlited.launch(1, "-auto-backup", file)) {
            cluster.awaitReady();
            var node = cluster.node(1);
            node.execute("CREATE TABLE t(x)");
            Eventually.passes(() -> assertThat(node.log()).contains("[uploader] ", "failed to upload to " + folder));
            assertThat(Rqlited.status(node, "auto_backups", "last_error")).isEqualTo(folder + " is no directory");
            assertThat(Rqlited.metric(node, AGE)).isInfinite();

            Files.delete(folder);

            for (var count : List.of(1.0, 2.0, 3.0)) {
                Eventually.passes(
                        () -> assertThat(Rqlited.backups(node, "uploaded")).isEqualTo(count));
                node.execute("INSERT INTO t VALUES(1)");
            }
            assertThat(Rqlited.status(node, "auto_backups", "last_error")).isEmpty();
            assertThat(Rqlited.metric(node, AGE)).isBetween(0.0, 60.0);
            assertThat(node.terminate()).isZero();
            assertThat(folder.toFile().list())
                    .hasSize(5)
                    .filteredOn(name -> name.matches("\\d{14}_db"))
                    .hasSize(2);
            assertThat(Rqlited.verify("-config", file).said()).contains(" 3  t");
        }
    }

    @Test
    void wrongSettingsStopTheStartAndTheDoctorNamesThem() throws IOException {
        var file = Rqlited.settings(home, "'intervall': '1m', " + Rqlited.inFile(home.resolve("db")));
        try (var cluster = Rqlited.launch(1, "-auto-backup", file)) {
            var node = cluster.node(1);

            assertThat(node.awaitExit()).isEqualTo(1);
            assertThat(node.log()).contains("failed to parse auto-backup file " + file, "did you mean interval?");
            assertThat(node.data()).doesNotExist();
            var restore = Rqlited.settings(home, Rqlited.inFile(home.resolve("db")));
            assertThat(Doctor.HERE
                            .printed(List.of(
                                    "-http-addr",
                                    node.api(),
                                    "-raft-addr",
                                    node.raft(),
                                    "-auto-backup",
                                    file,
                                    "-auto-restore",
                                    restore,
                                    node.data().toString()))
                            .text())
                    .contains("did you mean interval?", "no backup yet at " + home);
        }
    }
}
