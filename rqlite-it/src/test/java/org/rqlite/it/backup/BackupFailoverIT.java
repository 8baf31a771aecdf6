// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.LoadFile;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Answer;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.testkit.Eventually;

/// Clusters of three and a real MinIO, with leaders that die at the worst moment.
class BackupFailoverIT {
    private static Minio minio;

    @TempDir
    Path home;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        minio = Minio.start(folder);
    }

    @AfterAll
    static void stop() {
        if (minio != null) minio.close();
    }

    @Tag("full")
    @Test
    void aLeaderKilledDuringAnUploadLeavesTheLastBackupUsableAndTheNextOneComplete() throws IOException {
        var direct = Rqlited.settings(home, Rqlited.inBucket(minio.endpoint(), "killed"));
        try (var dam = new Dam(minio.port());
                var cluster = Rqlited.launch(
                        3,
                        "-auto-backup",
                        Rqlited.settings(home, "'interval': '300ms', " + Rqlited.inBucket(dam.endpoint(), "killed")))) {
            cluster.awaitReady();
            write(cluster, "CREATE TABLE IF NOT EXISTS first AS SELECT 1");
            Eventually.passes(() -> assertThat(logs(cluster)).contains("completed auto upload"));
            dam.holdAfter(9 << 20); // one part is stored, the second is on its way
            write(cluster, "CREATE TABLE IF NOT EXISTS second AS SELECT randomblob(12000000)");
            dam.awaitHolding();

            cluster.leader().crash();

            assertThat(minio.unfinishedUploads("killed")).isPositive();
            assertThat(Rqlited.verify("-config", direct).said())
                    .contains("sha256       ok", "quick_check  ok", "1  first")
                    .doesNotContain("second");

            dam.open();

            Eventually.passes(() -> assertThat(logs(cluster)).containsPattern("completed auto upload of \\d{8} bytes"));
            assertThat(Rqlited.verify("-config", direct).said())
                    .contains("sha256       ok", "quick_check  ok", "1  first", "1  second");
            Eventually.passes(
                    () -> assertThat(minio.unfinishedUploads("killed")).isZero());
            assertThat(logs(cluster) + cluster.leader().client().body("/status"))
                    .doesNotContain(Minio.SECRET);
            Eventually.passes(() -> assertOnlyTheLeaderLooks(cluster));
        }
    }

    private static void assertOnlyTheLeaderLooks(TestCluster cluster) {
        var follower =
                cluster.followers().stream().filter(TestNode::alive).findAny().orElseThrow();
        var before = Rqlited.backups(follower, "unchanged");
        var turns = Rqlited.backups(cluster.leader(), "unchanged");
        Eventually.passes(
                () -> assertThat(Rqlited.backups(cluster.leader(), "unchanged")).isGreaterThan(turns + 2));
        assertThat(Rqlited.backups(follower, "unchanged")).isEqualTo(before);
    }

    @Test
    void s15ARestoreOutlivesItsLeaderAndIsNotRepeated() throws IOException {
        minio.client()
                .putObject(
                        request -> request.bucket(Minio.BUCKET).key("db"),
                        LoadFile.make(home.resolve("db"), "t", 3).file());
        try (var dam = new Dam(minio.port())) {
            dam.holdAfter(1 << 20);
            var file = Rqlited.settings(
                    home, "'timeout': '5m', 'interval': '1h', " + Rqlited.inBucket(dam.endpoint(), "db"));
            try (var cluster = Rqlited.launch(3, "-auto-restore", file, "-auto-backup", file)) {
                dam.awaitHolding();
                var first = cluster.leader();
                assertThat(cluster.followers().getFirst().client().write("CREATE TABLE early(x)"))
                        .isNotInstanceOf(Answer.Done.class);
                assertThat(cluster.nodes()).noneMatch(TestNode::ready);

                first.crash();
                dam.open();
                cluster.awaitReady();

                cluster.nodes().stream().filter(TestNode::alive).forEach(node -> assertRows(node, "300"));
                write(cluster, "DELETE FROM t WHERE i > 7");
                cluster.restart(first);
                Eventually.passes(() -> assertRows(first, "7"));
                assertThat(Rqlited.status(first, "auto_restore", "state")).isEqualTo("skipped");

                // the leader last, when it has no majority any more
                cluster.followers().forEach(TestNode::terminate);
                var last = cluster.nodes().stream()
                        .filter(TestNode::alive)
                        .findAny()
                        .orElseThrow();
                Eventually.passes(() -> assertThat(last.ready()).isFalse());
                assertThat(last.terminate()).isZero();
                assertThat(Rqlited.verify("-config", file).said())
                        .contains("sha256       ok", " 7  t")
                        .doesNotContain("early");
            }
        }
    }

    private static void assertRows(TestNode node, String count) {
        assertThat(node.query("SELECT count(*) FROM t", ReadLevel.NONE)).containsExactly(List.of(count));
    }

    private static void write(TestCluster cluster, String sql) {
        Eventually.passes(() -> cluster.leader().execute(sql));
    }

    private static String logs(TestCluster cluster) {
        return cluster.nodes().stream().map(TestNode::logWithCommandLines).collect(Collectors.joining());
    }
}
