// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rqlite.store.StoreCluster.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.store.wiring.Crashes;
import org.rqlite.testkit.Eventually;

/// Stores whose halt returns, as that of an embedded node does.
@Timeout(180)
class HaltTest {
    @TempDir
    Path folder;

    @Test
    void aStoreThatHasHaltedServesNobodyAndOpensAgainAfterItIsAbandoned() {
        try (var cluster = StoreCluster.of(folder, 1)) {
            var node = cluster.node(1);
            node.open().store().formation().foundAlone();
            node.execute("CREATE TABLE t (x)", "INSERT INTO t VALUES (1)");
            var earlier = node.store().services().database();

            Crashes.killWatch(node.store());

            eventually(() -> assertThat(node.halts).singleElement().asString().startsWith("DEFECT thread raft-watch"));
            assertThatThrownBy(() -> node.local("SELECT 1")).isInstanceOf(NotOpenException.class);
            for (var level : ConsistencyLevel.values()) {
                var read = TestNode.request(Request.Kind.QUERY, ReadPolicy.of(level), "SELECT * FROM t");
                assertThatThrownBy(() -> earlier.run(read, new Collected())).isInstanceOf(DatabaseException.class);
            }
            var write = TestNode.request(Request.Kind.EXECUTE, ReadPolicy.of(ConsistencyLevel.WEAK), "DELETE FROM t");
            assertThatThrownBy(() -> earlier.run(write, new Collected())).isInstanceOf(DatabaseException.class);

            node.crash();
            node.halts.clear();
            node.open();
            cluster.awaitLeader();
            assertThat(node.local("SELECT x FROM t")).endsWith("row 1");
        }
    }

    @Test
    void aFollowerThatHasHaltedCountsForNoMajority() {
        try (var cluster = StoreCluster.formed(folder, 2)) {
            var leader = cluster.awaitLeader();
            leader.execute("CREATE TABLE t (x)");
            var follower = cluster.node(3 - leader.number);

            Crashes.killWatch(follower.store());

            eventually(() -> assertThat(follower.halts).hasSize(1));
            eventually(() -> assertThat(leader.leads()).isFalse());
            Eventually.throughout(Duration.ofSeconds(2), "it gets no vote", () -> !leader.leads());
            follower.halts.clear();
        }
    }

    @Test
    void aStoreWhoseLogFailsCanBeAbandonedAndOpenedAgain() throws IOException {
        try (var cluster = StoreCluster.of(folder, 1)) {
            var node = cluster.node(1);
            node.configured = config -> config.with(new StoreConfig.Host(64 << 20, true)); // segments of 8 MB
            node.open().store().formation().foundAlone();
            node.execute("CREATE TABLE t (x)", "INSERT INTO t VALUES (1)");
            var log = node.folder.resolve("raft/" + node.cluster().orElseThrow() + "/current");
            var away = Files.move(log, log.resolveSibling("away")); // the next segment cannot be begun
            var large = "SELECT length('" + "x".repeat(900_000) + "')";

            assertThatThrownBy(() -> {
                        for (var i = 0; i < 20; i++) node.execute(large);
                    })
                    .isInstanceOf(DatabaseException.class);

            eventually(() -> assertThat(node.halts).hasSize(1));
            node.crash();
            node.halts.clear();
            Files.move(away, log);
            node.open();
            cluster.awaitLeader();
            assertThat(node.local("SELECT x FROM t")).isEqualTo(List.of("columns x", "row 1"));
        }
    }
}
