// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// `-auto-vacuum-int` and `-auto-optimize-int`.
@Timeout(240)
class UpkeepIT {
    private static final String FILL = "CREATE TABLE t(a, b); CREATE INDEX i ON t(a); INSERT INTO t"
            + " WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 500) SELECT i, zeroblob(%d) FROM n";

    private static Json schedule(TestNode node) {
        return Json.parse(node.client().body("/status")).at("store", "auto_vacuum");
    }

    private static void awaitUpkeep(TestNode node) {
        var sql =
                "SELECT freelist_count, count(*) FROM pragma_freelist_count, sqlite_schema WHERE name = 'sqlite_stat1'";
        Eventually.passes(
                () -> assertThat(node.query(sql, ReadLevel.LINEARIZABLE)).containsExactly(List.of("0", "1")));
    }

    @Test
    void aNewDatabaseIsLeftAloneAndAUsedOneIsVacuumedAndOptimized(@TempDir Path data) {
        try (var node = new TestNode(data, "-auto-vacuum-int=300ms", "-auto-optimize-int=300ms").start()) {
            var first = schedule(node);
            Eventually.await("a run is due", () -> !schedule(node).equals(first));
            assertThat(node.query("PRAGMA schema_version", ReadLevel.NONE)).containsExactly(List.of("0"));

            node.execute(FILL.formatted(2000) + "; DELETE FROM t WHERE a < 200");

            awaitUpkeep(node.awaitLog("database vacuumed in").awaitLog("database optimized in"));
            assertThat(node.client().body("/debug/vars"))
                    .containsPattern("\"num_auto_vacuums\": [1-9]")
                    .containsPattern("\"num_auto_optimizes\": [1-9]");
        }
    }

    @Test
    @Tag("full")
    void allNodesStayEqualAndTheScheduleSurvivesRestartsAndLeaders() {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with("-auto-vacuum-int=1h", "-auto-optimize-int=1s"))) {
            Eventually.passes(() -> assertThat(
                            cluster.nodes().stream().map(UpkeepIT::schedule).distinct())
                    .hasSize(1));
            var planned = schedule(cluster.leader());
            cluster.leader().execute(FILL.formatted(2000));

            cluster.nodes().forEach(cluster::crash);
            cluster.mend();
            var leader = cluster.leader();
            cluster.crash(leader);
            cluster.awaitLeaderOtherThan(leader);
            cluster.restart(leader);

            cluster.nodes().forEach(UpkeepIT::awaitUpkeep);
            assertThat(cluster.nodes()).extracting(UpkeepIT::schedule).containsOnly(planned);
            cluster.checkVerified();
        }
    }

    @Test
    @Tag("full")
    void aVacuumWithoutRoomIsSkippedAndALaterOneReachesAllNodes() {
        try (var cluster = TestCluster.start(ClusterSpec.of(3)
                .onSmallDisks(160)
                .withFrequentSnapshots()
                .with("-auto-vacuum-int=2s", "-disk-reserve=8000000"))) {
            var leader = cluster.leader();
            leader.execute(FILL.formatted(120_000));

            Eventually.passes(() ->
                    assertThat(cluster.leader().log()).containsPattern("the automatic VACUUM is skipped.*disk space"));
            leader.execute("DELETE FROM t WHERE a < 490; ANALYZE");

            cluster.nodes().forEach(UpkeepIT::awaitUpkeep);
            cluster.checkVerified();
        }
    }
}
