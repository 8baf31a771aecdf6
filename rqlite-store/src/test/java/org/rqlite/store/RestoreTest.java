// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.Readiness;
import org.rqlite.api.RefusedException;
import org.rqlite.store.wiring.Restore;

/// The first database of a cluster.
@Tag("full")
class RestoreTest {
    private static final String TABLES = "SELECT group_concat(name) FROM sqlite_schema";

    @TempDir
    Path folder;

    @Test
    void s15ALeaderThatIsToRestoreServesNothingBefore() {
        try (var cluster = StoreCluster.formed(folder.resolve("c"), 1)) {
            var node = restoring(cluster, cluster.node(1));
            var restore = node.store().restore();
            awaitTurn(node, Restore.Turn.LOAD);

            assertThat(node.store().services().cluster().readiness(false, StoreCluster.LONG))
                    .isEqualTo(new Readiness.StoreNotReady());
            assertThat(node.store().services().cluster().leader()).isEmpty();
            assertThatThrownBy(() -> node.execute("CREATE TABLE early(x)")).isInstanceOf(NotReadyException.class);
            assertThatThrownBy(() -> node.query(ConsistencyLevel.LINEARIZABLE, TABLES))
                    .isInstanceOf(NotReadyException.class);
            var backup = backup();
            assertThatThrownBy(() -> node.store().services().loads().boot(backup))
                    .isInstanceOf(NotReadyException.class);

            restore.load(backup);
            restore.end();

            assertThat(node.query(ConsistencyLevel.WEAK, TABLES)).endsWith("row restored");
            awaitTurn(restoring(cluster, node), Restore.Turn.HAS_DATA);
        }
    }

    @Test
    void s15TablesThatWereDroppedDoNotComeBack() {
        try (var cluster = StoreCluster.formed(folder.resolve("c"), 1)) {
            var node = cluster.awaitLeader();
            assertThat(node.store().holdings().isBlank()).isTrue();
            node.execute("CREATE TABLE t(x)", "DROP TABLE t");

            restoring(cluster, node); // all of it is in the log alone
            cluster.awaitMembers(1);

            awaitTurn(node, Restore.Turn.HAS_DATA);
            assertThat(node.store().holdings().isBlank()).isFalse();
        }
    }

    @Test
    void s15WhatAnotherLeaderAcknowledgedDuringTheDownloadStays() {
        try (var cluster = StoreCluster.formed(folder.resolve("c"), 3)) {
            var other = cluster.node(2);
            var node = restoring(cluster, cluster.node(1));
            lead(other);
            awaitTurn(node, Restore.Turn.SERVED_EMPTY);
            lead(node);
            awaitTurn(node, Restore.Turn.LOAD);
            StoreCluster.eventually(() -> {
                lead(node);
                assertThat(other.store().restore().turn()).isEqualTo(Restore.Turn.WAIT);
            });
            var backup = backup();

            StoreCluster.eventually(() -> assertThatThrownBy(
                            () -> node.store().restore().load(sink -> {
                                backup.copyTo(sink);
                                lead(other);
                                other.execute("CREATE TABLE IF NOT EXISTS acknowledged(x)");
                                lead(node);
                            }))
                    .isInstanceOf(RefusedException.class));

            cluster.awaitEverywhere(TABLES, "row acknowledged");
            awaitTurn(node, Restore.Turn.HAS_DATA);
        }
    }

    private static ClusterNode restoring(StoreCluster cluster, ClusterNode node) {
        node.crash();
        node.configured = config -> config.with(new StoreConfig.Forming(true, 0, List.of(), true));
        return node.boot(cluster.addresses());
    }

    private static void lead(ClusterNode node) {
        StoreCluster.eventually(() -> {
            if (!leads(node)) node.store().services().cluster().stepDown(Optional.of(node.id), Duration.ofSeconds(5));
            assertThat(leads(node)).isTrue();
        });
    }

    /// A node that is to restore names no leader, not even itself.
    private static boolean leads(ClusterNode node) {
        return node.store().formation().verifyLeadership(Duration.ofSeconds(5));
    }

    private static void awaitTurn(ClusterNode node, Restore.Turn turn) {
        StoreCluster.eventually(() -> assertThat(node.store().restore().turn()).isEqualTo(turn));
    }

    private DatabaseSource backup() {
        return DatabaseFiles.source(DatabaseFiles.make(folder.resolve("backup"), "CREATE TABLE restored(x)"));
    }
}
