// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// Backups of a cluster, as a client gets them.
class BackupIT {
    private static final Duration HOLD_MAX = Duration.ofSeconds(75); // 30 s for a write, as much for the patience of it
    private static final int MEGABYTES = 40;

    @TempDir
    Path folder;

    /// Four clients write through all nodes; what is saved is what was applied first, nothing acknowledged is missing.
    @Test
    void aFileIsOneStateOfADatabaseThatIsBeingWritten() {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).withFrequentSnapshots())) {
            var inserts = Inserts.start(cluster, 4, 2000);
            inserts.awaitMore(100);
            var saved = 0;
            for (var node : cluster.nodes()) {
                for (var form : List.of("?fmt=binary", "?fmt=delete", "?vacuum")) {
                    var before = inserts.acknowledgedKeys();

                    var file = new BackupClient(node).save(form, folder.resolve(node.id() + saved++));

                    assertThat(BackupClient.query(file, "PRAGMA integrity_check"))
                            .containsExactly("ok");
                    var keys = BackupClient.query(file, "SELECT key FROM inserted ORDER BY rowid");
                    assertThat(keys)
                            .as(node + form)
                            .containsAll(before.stream().map(key -> "" + key).toList());
                    var now = cluster.leader().query("SELECT key FROM inserted ORDER BY rowid", ReadLevel.LINEARIZABLE);
                    assertThat(now.stream().limit(keys.size()).map(List::getFirst))
                            .isEqualTo(keys);
                }
            }
            inserts.awaitMore(20);
            inserts.stopAndCheck();
        }
    }

    @Tag("full")
    @Test
    void aClientThatStandsStillOrHangsUpHoldsSnapshotsForABoundedTime() throws IOException {
        try (var cluster = TestCluster.start(ClusterSpec.of(3))) {
            var leader = cluster.leader();
            var follower = cluster.followers().getFirst();
            leader.execute("CREATE TABLE large (x)");
            for (var i = 0; i < MEGABYTES; i++) leader.execute("INSERT INTO large VALUES(randomblob(1000000))");

            try (var _ = new BackupClient(follower).begin("");
                    var _ = new BackupClient(leader).begin("?fmt=sql");
                    var _ = new BackupClient(leader).begin("?vacuum")) {
                leader.execute("INSERT INTO large VALUES(1)");
                assertThat(snapshot(leader, "1s")).isEqualTo(500);

                awaitSnapshot(leader);
            }
            for (var form : List.of("", "?fmt=sql", "?vacuum")) {
                new BackupClient(follower).begin(form).close();
                new BackupClient(leader).begin(form).close();
            }
            leader.execute("INSERT INTO large VALUES(2)");
            awaitSnapshot(leader);

            for (var node : List.of(leader, follower))
                Eventually.passes(() -> assertThat(left(node)).isEmpty());
        }
    }

    private static void awaitSnapshot(TestNode node) {
        Eventually.await(HOLD_MAX, node::told, () -> snapshot(node, "2s") != 500);
    }

    private static int snapshot(TestNode node, String timeout) {
        var client = node.client();
        return client.ask(client.post("/snapshot?timeout=" + timeout, ""))
                .orElseThrow()
                .statusCode();
    }

    private static List<String> left(TestNode node) {
        try (var files = Files.list(node.data().resolve("tmp"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("backup"))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
