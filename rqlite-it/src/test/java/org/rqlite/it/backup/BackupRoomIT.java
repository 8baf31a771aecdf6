// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.LoadFile;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.it.fault.SmallDisk;
import org.rqlite.testkit.Eventually;

/// Backups of a database of 20 MB on a disk that is nearly full.
@Tag("full")
class BackupRoomIT {
    private static final int KEPT_MEGABYTES = 8 + 16; // the reserve, and the margin before it
    private static final String NO_ROOM = "not enough disk space for the backup";

    @TempDir
    Path home;

    @BeforeEach
    void requireSmallDisks() {
        SmallDisk.require(home);
    }

    @Test
    void aBackupWithoutRoomIsSkippedAndOneThatNeedsNoneIsMade() throws IOException {
        try (var cluster = filled(1)) {
            var node = cluster.node(1);
            leave(node, 2);

            assertThat(node.client()
                            .told("GET /db/backup?vacuum", "")
                            .lines()
                            .findFirst()
                            .orElseThrow())
                    .startsWith("500 " + NO_ROOM);
            for (var query : List.of("", "?compress", "?fmt=sql")) {
                try (var backup = download(node, query)) {
                    assertThat(backup.transferTo(OutputStream.nullOutputStream()))
                            .isGreaterThan(19 << 20);
                }
            }
        }
    }

    @Test
    void aDirectoryOnTheDataDiskGetsNoBackupUntilThereIsRoom() throws IOException {
        try (var cluster = filled(1)) {
            var node = cluster.node(1);
            var backup = disk(node).resolve("backups/db");
            assertThat(node.terminate()).isZero();
            leave(node, 24); // for the copy in the data directory, but not for a second one
            var settings = Rqlited.settings(home, "'interval': '100ms', " + Rqlited.inFile(backup));
            node.launchWith("-disk-reserve", "8388608", "-auto-backup", settings)
                    .awaitReady();

            Eventually.passes(() -> assertThat(node.log()).containsAnyOf(NO_ROOM, "completed auto upload"));
            assertThat(Rqlited.status(node, "auto_backups", "last_error")).contains(NO_ROOM, "is on the same disk");
            assertThat(backup.getParent()).isEmptyDirectory();
            node.execute("INSERT INTO t(x) VALUES(1)");

            Files.delete(disk(node).resolve("ballast"));
            Eventually.passes(() -> assertThat(backup).exists());
            assertThat(node.log()).doesNotContain("a disk is nearly full");
        }
    }

    @Test
    void theCopyForAClientThatReadsNothingGoesWhenTheDiskFills() throws IOException {
        try (var cluster = filled(1);
                var backup = download(cluster.node(1), "?vacuum")) {
            var node = cluster.node(1);

            leave(node, -2);

            Eventually.passes(
                    Duration.ofSeconds(20),
                    () -> assertThat(spareMegabytes(node)).isGreaterThan(10));
            assertThatThrownBy(backup::readAllBytes).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aDownloadEndsWhenTheWalThatItHoldsBackFillsTheDisk() throws IOException {
        try (var cluster = filled(1);
                var backup = download(cluster.node(1), "")) {
            cluster.node(1).execute("INSERT INTO t(x) VALUES(randomblob(6000000))");

            leave(cluster.node(1), -2);

            assertThatThrownBy(backup::readAllBytes).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aNodeWithoutALeaderMakesNoCopyForWhichItHasNoRoom() throws IOException {
        try (var cluster = filled(2)) {
            var node = cluster.leader();
            node.execute("INSERT INTO t(x) VALUES(1)");
            cluster.nodes().forEach(TestNode::crash);
            node.launch();
            Eventually.passes(() ->
                    assertThat(node.client().status("/db/backup?noleader")).isEqualTo(200));

            leave(node, 2);

            assertThat(node.client()
                            .told("GET /db/backup?noleader", "")
                            .lines()
                            .findFirst()
                            .orElseThrow())
                    .startsWith("500 " + NO_ROOM);
        }
    }

    private TestCluster filled(int size) {
        var cluster = TestCluster.start(ClusterSpec.of(size).onSmallDisks(256).with("-disk-reserve", "8388608"));
        var leader = cluster.leader();
        assertThat(LoadFile.make(home.resolve("db"), "t", 20).post(leader.api(), "/db/load"))
                .startsWith("200");
        assertThat(leader.client().status("/db/backup")).isEqualTo(200); // after a snapshot the free space stays
        return cluster;
    }

    private static InputStream download(TestNode node, String query) throws IOException {
        return URI.create("http://" + node.api() + "/db/backup" + query).toURL().openStream();
    }

    private static Path disk(TestNode node) {
        return node.data().getParent();
    }

    private static long spareMegabytes(TestNode node) {
        return (disk(node).toFile().getUsableSpace() >> 20) - KEPT_MEGABYTES;
    }

    /// Fills the disk until backups have so much room.
    private static void leave(TestNode node, int megabytes) throws IOException {
        try (var ballast = Files.newOutputStream(disk(node).resolve("ballast"))) {
            for (var left = spareMegabytes(node) - megabytes; left > 0; left--) ballast.write(new byte[1 << 20]);
        }
    }
}
