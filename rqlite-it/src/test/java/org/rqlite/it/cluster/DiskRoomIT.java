// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// Disks that have little room left: what would fill one is refused before all nodes have to do it.
class DiskRoomIT {
    private static final long MEGABYTE = 1 << 20;
    private static final String ROWS =
            "(WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i <= %d) SELECT i FROM n)";

    @Tag("full")
    @Test
    void aVacuumThatAFollowerHasNoRoomForIsRefusedAndAllLive() {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).onSmallDisks(256).withFrequentSnapshots())) {
            var leader = cluster.leader();
            fill(leader, 50);
            var tight = cluster.followers().getFirst();
            leave(tight, 70);

            Eventually.passes(() -> {
                var refused = execute(cluster.followers().getLast(), "VACUUM");
                assertThat(refused.statusCode()).isEqualTo(413);
                assertThat(refused.body())
                        .matches("VACUUM may temporarily need 1\\d{8} bytes of disk space on each node, but node "
                                + tight.id() + " has [67]\\d{7}\\s*");
            });
            assertThat(execute(leader, "CREATE INDEX large ON t(x)").statusCode())
                    .isEqualTo(413);
            leader.execute("CREATE TABLE small (x)");
            leader.execute("CREATE INDEX i ON small(x)");
            leader.execute("INSERT INTO small VALUES (1)");

            cluster.freeDisk(tight);
            Eventually.passes(
                    () -> assertThat(execute(leader, "VACUUM").statusCode()).isEqualTo(200));
            assertThat(cluster.nodes()).allMatch(TestNode::alive);
            var _ = cluster.checkSameEverywhere();
        }
    }

    @Test
    void whatMakesTheDatabaseLargerWaitsUntilEachVoterHasItsReserve() {
        var spec = ClusterSpec.of(3).onSmallDisks(256).withFrequentSnapshots().with("-disk-reserve", "67108864");
        try (var cluster = TestCluster.start(spec)) {
            var leader = cluster.leader();
            fill(leader, 10);
            var tight = cluster.followers().getFirst();
            leave(tight, 50);

            for (var asked : cluster.nodes()) {
                Eventually.passes(() -> {
                    var refused = execute(asked, "INSERT INTO t VALUES (99, 'more')");
                    assertThat(refused.statusCode()).isEqualTo(503);
                    assertThat(refused.body())
                            .startsWith("the disk of node " + tight.id() + " is nearly full, ")
                            .contains(" bytes are free and 67108864 are kept in reserve");
                });
            }
            leader.execute("DELETE FROM t WHERE i > 5"); // what was written before the leader knew, too
            leader.execute("VACUUM");
            assertThat(tight.query("SELECT count(*) FROM t", ReadLevel.LINEARIZABLE))
                    .isEqualTo(List.of(List.of("10")));

            cluster.freeDisk(tight);
            Eventually.passes(() -> leader.execute("INSERT INTO t VALUES (0, 'more')"));
            assertThat(cluster.nodes()).allMatch(TestNode::alive);
            assertThat(leader.log())
                    .containsOnlyOnce("a disk is nearly full, the database cannot grow node=" + tight.id())
                    .containsOnlyOnce("the disks have enough free space again, the database can grow");
        }
    }

    @Tag("full")
    @Test
    void aReadThatWouldFillTheDiskFailsAlone() {
        try (var cluster = TestCluster.start(ClusterSpec.of(1).onSmallDisks(128))) {
            var node = cluster.leader();
            node.execute("CREATE TABLE t (i, x)");
            var sort = "SELECT count(*) FROM (SELECT DISTINCT hex(zeroblob(500)) || i FROM " + ROWS.formatted(200_000)
                    + ")";

            for (var level : List.of(ReadLevel.NONE, ReadLevel.STRONG)) {
                assertThat(node.client().read(level, sort).toString())
                        .as("%s", level)
                        .contains("database or disk is full");
            }

            node.execute("INSERT INTO t VALUES (1, 'room')");
            assertThat(node.query("SELECT DISTINCT x FROM t", ReadLevel.STRONG)).isEqualTo(List.of(List.of("room")));
        }
    }

    @Tag("full")
    @Test
    void aReadThatTakesWhatTheLogNeedsIsStopped() {
        var spec = ClusterSpec.of(1).onSmallDisks(512).with("-disk-reserve", "268435456");
        try (var cluster = TestCluster.start(spec)) {
            var node = cluster.leader();

            var answer = node.client()
                    .read(
                            ReadLevel.NONE,
                            "SELECT count(*) FROM (SELECT DISTINCT hex(zeroblob(500)) || i FROM "
                                    + ROWS.formatted(900_000) + ")");

            assertThat(answer.toString()).contains("stopped: the disk is nearly full, and this query was filling it");
            Eventually.passes(() -> node.execute("CREATE TABLE t (x)"));
        }
    }

    private static void fill(TestNode leader, int megabytes) {
        leader.execute("CREATE TABLE t (i, x)");
        for (var done = 0; done < megabytes; done += 5) {
            leader.execute("INSERT INTO t SELECT i, hex(randomblob(500)) FROM " + ROWS.formatted(5000 - 1));
        }
    }

    private static HttpResponse<String> execute(TestNode node, String sql) {
        var client = node.client();
        return client.ask(client.post("/db/execute", "[\"" + sql + "\"]")).orElseThrow();
    }

    /// Takes room from a node's disk until so much is left.
    private static void leave(TestNode node, int megabytes) {
        var disk = node.data().getParent();
        try (var out = Files.newOutputStream(ballast(disk))) {
            while (Files.getFileStore(disk).getUsableSpace() > megabytes * MEGABYTE) out.write(new byte[1 << 19]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path ballast(Path disk) {
        return disk.resolve("ballast"); // as a full disk has it, so that it is given back likewise
    }
}
