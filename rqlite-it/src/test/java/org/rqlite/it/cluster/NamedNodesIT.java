// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.disco.testkit.DnsServer;
import org.rqlite.disco.testkit.Zone;
import org.rqlite.it.TestNode;
import org.rqlite.it.fault.Family;
import org.rqlite.it.fault.NetworkNamespaces;
import org.rqlite.testkit.Eventually;

/// Nodes that know each other by names, while the DNS server fails or the names move.
@Tag("full")
class NamedNodesIT {
    private static final int DNS_PORT = 53;

    private TestCluster cluster;
    private NetworkNamespaces network;
    private Optional<DnsServer> dns = Optional.empty();

    @TempDir
    Path folder;

    @BeforeEach
    void start() {
        cluster = TestCluster.create(ClusterSpec.of(3).inNamespaces(Family.NAMES));
        network = (NetworkNamespaces) cluster.network();
        network.namesFrom(network.hostAddress(), Zone.ORIGIN);
        serveNames();
        cluster.nodes().forEach(TestNode::launch);
        cluster.awaitReady();
        cluster.leader().execute("CREATE TABLE t (a)");
    }

    @AfterEach
    void close() {
        if (cluster != null) cluster.close();
        stopDns();
    }

    @Test
    void aNewLeaderTakesWritesWhileDnsRefuses() {
        stopDns();

        survivorsTakeWritesAndNameDnsOnce();
    }

    @Test
    void aNewLeaderTakesWritesWhileDnsHangs() throws IOException {
        stopDns();

        try (var _ = new DatagramSocket(DNS_PORT, InetAddress.ofLiteral(network.hostAddress()))) {
            survivorsTakeWritesAndNameDnsOnce();
        }
    }

    /// The former leader has had a connection to the old address, and saw it end while the name still led there.
    @Test
    @Tag("alone")
    void aNewLeaderSendsEntriesToWhereANameHasMoved() {
        var former = cluster.leader();
        var heir = cluster.followers().getFirst();
        var moved = cluster.followers().getLast();
        handOver(heir);
        assertThat(moved.terminate()).isZero();
        network.moveSilently(moved.number());
        serveNames();
        cluster.restart(moved);

        handOver(former);
        former.execute("INSERT INTO t VALUES (1)");

        Eventually.passes(
                Duration.ofSeconds(3),
                () -> assertThat(moved.query("SELECT a FROM t", ReadLevel.NONE)).isEqualTo(List.of(List.of("1"))));
        assertThat(former.role()).isEqualTo("Leader");
    }

    private void survivorsTakeWritesAndNameDnsOnce() {
        var survivors = cluster.followers();

        cluster.crash(cluster.leader());

        for (var node : survivors) Eventually.passes(() -> node.execute("INSERT INTO t VALUES (1)"));
        var leader = cluster.awaitLeaderAmong(survivors);
        var follower =
                survivors.stream().filter(node -> node != leader).findAny().orElseThrow();
        var warning = "DNS does not resolve " + name(follower);
        leader.awaitLog(warning);
        handOver(follower);
        for (var node : survivors) Eventually.passes(() -> node.execute("INSERT INTO t VALUES (2)"));
        assertThat(leader.log()).containsOnlyOnce(warning);
    }

    private static void handOver(TestNode heir) {
        Eventually.passes(() -> {
            var _ = heir.client().send("/leader?wait", "{\"id\":\"" + heir.id() + "\"}");
            assertThat(heir.role()).isEqualTo("Leader");
        });
    }

    private void serveNames() {
        stopDns();
        var zone = new Zone(cluster.nodes().stream()
                .<Zone.Entry>map(node -> new Zone.Host(
                        name(node), network.addresses(node.number()).getLast()))
                .toList());
        dns = Optional.of(
                DnsServer.start(DnsServer.Kind.DNSMASQ, List.of(), network.hostAddress(), DNS_PORT, folder, zone));
    }

    private void stopDns() {
        dns.ifPresent(DnsServer::close);
        dns = Optional.empty();
    }

    private static String name(TestNode node) {
        return "node" + node.number();
    }
}
