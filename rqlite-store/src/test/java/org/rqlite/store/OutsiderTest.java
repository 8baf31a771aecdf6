// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Backup.Form;
import org.rqlite.api.SnapshotResult;

/// Other programs that open the database file of a running node.
class OutsiderTest {
    private static final String COUNT = "SELECT count(*) FROM t";

    @TempDir
    Path folder;

    @Test
    void nothingThatANodeDoesCostsSqliteItsLocksI5() throws Exception {
        try (var node = TestNode.started(folder.resolve("data"))) {
            node.execute("CREATE TABLE t(x)", "INSERT INTO t VALUES(1)");
            keepsItsLocks(node, "the first start");

            assertThat(node.store.services().cluster().takeSnapshot(TestNode.LONG))
                    .isNotEqualTo(SnapshotResult.NOT_YET);
            keepsItsLocks(node, "the first snapshot");
            node.execute("INSERT INTO t VALUES(2)");
            assertThat(node.store.services().cluster().takeSnapshot(TestNode.LONG))
                    .isNotEqualTo(SnapshotResult.NOT_YET);
            keepsItsLocks(node, "a later snapshot");

            for (var form : Form.values()) {
                node.execute("INSERT INTO t VALUES(3)");
                BackupFile.save(node.store.services().backups(), BackupFile.of(form), folder.resolve("backup-" + form));
                keepsItsLocks(node, "a backup as " + form);
            }

            var file = DatabaseFiles.make(folder.resolve("other.sqlite"), "CREATE TABLE t(x)");
            node.store.services().loads().load(DatabaseFiles.source(file), TestNode.LONG);
            keepsItsLocks(node, "a load");
            node.execute("INSERT INTO t VALUES(4)");
            assertThat(node.store.services().cluster().takeSnapshot(TestNode.LONG))
                    .isNotEqualTo(SnapshotResult.NOT_YET);
            keepsItsLocks(node, "a snapshot after it");

            node.restart();
            keepsItsLocks(node, "a restart");
        }
    }

    @Test
    void whoHoldsUpSnapshotsIsNamedOnceAndTheNodeGoesOn() throws Exception {
        try (var log = new TakenLog("org.rqlite.store.disk.OutsideReaders");
                var node = TestNode.started(folder.resolve("data"))) {
            node.execute("CREATE TABLE t(x)", "INSERT INTO t VALUES(1)");
            var outsider = Outsider.reading(node.folder.resolve("db/db.sqlite"), COUNT);
            assertThat(outsider.inputReader().readLine()).isEqualTo("1");

            for (var i = 0; i < 3; i++) {
                node.execute("INSERT INTO t VALUES(2)");
                assertThat(node.store.services().cluster().takeSnapshot(Duration.ofSeconds(1)))
                        .isEqualTo(SnapshotResult.NOT_YET);
            }

            assertThat(log.about("another program is reading the database file"))
                    .singleElement()
                    .asString()
                    .contains("process " + outsider.pid() + " (java)");
            outsider.getOutputStream().close();
            assertThat(outsider.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(node.store.services().cluster().takeSnapshot(TestNode.LONG))
                    .isEqualTo(SnapshotResult.TAKEN);
            keepsItsLocks(node, "the outsider has gone");
        }
    }

    private static void keepsItsLocks(TestNode node, String after) throws IOException {
        for (var name : new String[] {"db.sqlite", "db.sqlite-shm"}) {
            assertThat(FileLocks.on(node.folder.resolve("db").resolve(name)))
                    .as(name + " after " + after)
                    .isNotEmpty();
        }
    }
}
