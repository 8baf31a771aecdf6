// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.OverloadedException;
import org.rqlite.testkit.Eventually;

/// One voter of three whose disk has nothing left but its reserve.
@Tag("full")
class DiskReserveClusterTest {
    @TempDir
    Path folder;

    @Test
    void keepsTheDatabaseFromGrowingWhoeverIsAskedUntilItHasRoom() {
        try (var cluster = StoreCluster.calm(folder, 3)) {
            var leader = cluster.awaitLeader();
            var followers = cluster.running().filter(node -> node != leader).toList();
            var usual = followers.getFirst().configured;
            leader.execute("CREATE TABLE t(x)", "INSERT INTO t VALUES(1), (2)");

            followers.getFirst().close();
            followers.getFirst().configured = config -> DiskReserveTest.ALL_OF_IT.apply(usual.apply(config));
            followers.getFirst().open();
            Eventually.await(() -> new Counts(leader.metrics()).of("rqlite_disk_low") == 1);

            for (var asked : cluster.running().toList()) {
                assertThatThrownBy(() -> asked.execute("INSERT INTO t VALUES(3)"))
                        .isInstanceOf(OverloadedException.class)
                        .hasMessageStartingWith("the disk of node " + followers.getFirst().id + " is nearly full, ");
            }
            assertThat(followers.getLast().execute("DELETE FROM t WHERE x = 1"))
                    .containsExactly("executed id=2 rows=1");

            followers.getFirst().close();
            followers.getFirst().configured = usual;
            followers.getFirst().open();
            Eventually.await(() -> new Counts(leader.metrics()).of("rqlite_disk_low") == 0);
            assertThat(followers.getLast().execute("INSERT INTO t VALUES(3)")).containsExactly("executed id=3 rows=1");
        }
    }
}
