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
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.Peer;

/// Nodes without a node-to-node port, or without an HTTP API.
class AloneTest {
    @TempDir
    Path folder;

    @Test
    void takesJoinersOnceItHasAnAddressAndIsAloneAgainOnceTheyHaveLeft() {
        try (var cluster = StoreCluster.of(folder, 2)) {
            var first = foundedAlone(cluster.node(1));
            assertThat(peers(first)).containsExactly(new Peer("n1", "", "localhost:0", true));
            first.close();

            first.configured = config -> config;
            first.open();
            cluster.node(2).boot(List.of(first.address()));
            cluster.awaitMembers(2);
            cluster.awaitEverywhere("SELECT x FROM t", "row 7");
            first.store().services().cluster().remove("n2", StoreCluster.LONG);
            cluster.node(2).close();
            first.close();

            first.configured = AloneTest::alone;
            first.open().execute("INSERT INTO t VALUES (8)");
            assertThat(first.query(ConsistencyLevel.LINEARIZABLE, "SELECT sum(x) FROM t"))
                    .endsWith("row 15");
        }
    }

    @Test
    void aMemberOfAClusterWithOthersIsNotOpenedAlone() throws IOException {
        try (var cluster = StoreCluster.formed(folder, 2)) {
            var node = cluster.node(1);
            node.crash();
            var before = files(node.folder);
            node.configured = AloneTest::alone;

            assertThatThrownBy(node::open)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("belongs to a cluster with other nodes, at "
                            + cluster.node(2).address());
            assertThat(files(node.folder)).isEqualTo(before);
        }
    }

    @Test
    void theOthersLearnThatAMemberHasNoApiAnyMore() {
        try (var cluster = StoreCluster.formed(folder, 3)) {
            var node = cluster.node(1);
            node.close();
            var addresses = new StoreConfig.Addresses("127.0.0.1", node.port(), node.address(), "");
            node.configured = config -> config.with(addresses);
            node.open();

            eventually(() -> assertThat(cluster.nodes())
                    .allSatisfy(any -> assertThat(peers(any)).contains(new Peer("n1", "", node.address(), true))));
        }
    }

    @Test
    void theLimitsOfAnEmbeddedNodeFollowItsMemory() {
        try (var cluster = StoreCluster.of(folder, 1)) {
            var node = foundedAlone(cluster.node(1));

            assertThat(node.local("SELECT zeroblob(30000000)").getFirst())
                    .endsWith("up to 21 MB, a third of its memory; give it more with the setting `memory`");
        }
    }

    private static TestConfig alone(TestConfig config) {
        return config.with(StoreConfig.Addresses.alone("")).with(new StoreConfig.Host(64 << 20, true));
    }

    private static ClusterNode foundedAlone(ClusterNode node) {
        node.configured = AloneTest::alone;
        node.open().store().formation().foundAlone();
        node.execute("CREATE TABLE t (x)", "INSERT INTO t VALUES (7)");
        return node;
    }

    private static List<Peer> peers(ClusterNode node) {
        return node.store().services().cluster().nodes(Duration.ofSeconds(2)).stream()
                .map(report -> report.peer())
                .toList();
    }

    private static Map<Path, String> files(Path data) throws IOException {
        var found = new TreeMap<Path, String>();
        try (var files = Files.walk(data)) {
            for (var file : files.filter(Files::isRegularFile).toList())
                found.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
        }
        return found;
    }
}
