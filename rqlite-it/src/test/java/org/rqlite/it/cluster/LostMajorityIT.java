// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// Two of three nodes lose their disks: nobody can lead any more, each says so, and the survivor hands out what it has.
@Tag("full")
class LostMajorityIT {
    @TempDir
    Path folder;

    static void recover(TestNode node) throws Exception {
        var command =
                List.of(TestNode.launcher().toString(), "recover", node.data().toString());
        var process = new ProcessBuilder(command).inheritIO().start();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).isZero();
    }

    @Test
    void eachNodeNamesTheLossAndTheSurvivorGivesAllItsData() throws Exception {
        try (var cluster = TestCluster.start(3)) {
            var survivor = cluster.node(1);
            survivor.execute("CREATE TABLE t (a INTEGER PRIMARY KEY, b)");
            for (var row = 1; row <= 20; row++) survivor.execute("INSERT INTO t VALUES (?, ?)", row, "row " + row);
            cluster.nodes().forEach(TestNode::crash);
            cluster.wipe(cluster.node(2));
            cluster.wipe(cluster.node(3));

            cluster.nodes().forEach(TestNode::launch);

            for (var node : cluster.nodes()) {
                Eventually.passes(() -> assertThat(node.readiness())
                        .contains(
                                "2 of 3 voters came back with empty disks, [n2, n3]",
                                "node n1 at ",
                                "/db/backup?noleader"));
                Eventually.passes(() -> assertThat(node.log()).contains("2 of 3 voters came back with empty disks"));
            }
            for (var form : List.of("", "&vacuum")) {
                var file = new BackupClient(survivor).save("?noleader" + form, folder.resolve("backup" + form));
                assertThat(BackupClient.query(file, "SELECT count(*) || max(b) FROM t"))
                        .containsExactly("20row 9");
            }
            var text = new BackupClient(survivor).get("?noleader&fmt=sql");
            assertThat(new String(text.body(), StandardCharsets.UTF_8)).contains("'row 20'");

            cluster.nodes().forEach(TestNode::crash);
            recover(survivor);
            cluster.wipe(cluster.node(2));
            cluster.wipe(cluster.node(3));
            cluster.nodes().forEach(TestNode::launch);
            cluster.awaitReady();
            for (var node : cluster.nodes()) {
                assertThat(node.query("SELECT count(*), max(b) FROM t", ReadLevel.LINEARIZABLE))
                        .isEqualTo(List.of(List.of("20", "row 9")));
            }
        }
    }
}
