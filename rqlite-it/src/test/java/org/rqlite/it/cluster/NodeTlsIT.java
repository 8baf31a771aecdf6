// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.rqlite.it.doctor.Doctor;
import org.rqlite.security.Tls;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Tier;

/// Everything that crosses the node-to-node port, with users and each transport.
class NodeTlsIT {
    static final List<String> TRANSPORTS = Tier.cases("MUTUAL", "TLS", "PLAIN");

    @TempDir
    Path folder;

    @ParameterizedTest
    @FieldSource("TRANSPORTS")
    void aClusterLivesItsWholeLife(Locks.Transport transport) throws IOException {
        var locks = Locks.make(folder);
        try (var cluster = TestCluster.start(
                ClusterSpec.of(3).withFrequentSnapshots().with(locks.auth()).with(locks.between(transport)))) {
            Eventually.passes(() -> cluster.followers().getFirst().execute("CREATE TABLE IF NOT EXISTS t (a)"));
            cluster.cutPower(cluster.nodes());

            // the restart has closed a segment of the log, which can be purged now
            Eventually.passes(() -> {
                var follower = cluster.followers().getFirst();
                for (var row = 0; row < 20; row++) follower.execute("INSERT INTO t VALUES (1)");
                assertThat(cluster.nodes()).allMatch(node -> node.status().firstInLog() > 2);
            });
            var wiped = cluster.followers().getFirst();
            cluster.crash(wiped);
            cluster.wipe(wiped);
            cluster.restart(wiped);
            var _ = cluster.checkSameEverywhere();
            Eventually.passes(() -> assertThat(wiped.client().told("GET /db/backup?fmt=sql", ""))
                    .contains("CREATE TABLE"));
            assertThat(wiped.client().told("GET /status?key=mux.tls", ""))
                    .contains(transport == Locks.Transport.PLAIN ? "disabled" : "enabled");
            assertThat(wiped.log().contains("anyone who can connect to it"))
                    .isEqualTo(transport != Locks.Transport.MUTUAL);

            var gone = cluster.leader();
            var asked = cluster.node(gone.number() % 3 + 1);
            Eventually.passes(() -> assertThat(asked.client()
                            .as("remove", Locks.PASSWORD)
                            .told("DELETE /remove", "{\"id\":\"" + gone.id() + "\"}"))
                    .isEqualTo("200 "));
            Eventually.passes(() -> assertThat(asked.status().members()).isEqualTo(2));
        }
    }

    @Tag("full")
    @Test
    void aStrangerGetsNothingAndBothSidesSayWhy() throws IOException {
        var locks = Locks.make(folder);
        try (var cluster = TestCluster.create(ClusterSpec.of(2))) {
            var node = cluster.node(1);
            var other = cluster.node(2);
            var join = List.of("-join", node.raft(), "-join-attempts", "99", "-join-interval", "200ms");
            node.flags(locks.between(Locks.Transport.MUTUAL));
            cluster.restart(node);
            var foreign = Authority.make(folder, "foreign");

            for (var stranger : List.of(
                    new Stranger(
                            List.of(), "requires TLS, but this node connects without TLS", "it speaks without TLS"),
                    new Stranger(
                            locks.presenting(locks.ca().issue("web", Locks.HOSTS))
                                    .between(Locks.Transport.TLS),
                            "refuses this node's certificate",
                            "lacks the common name node"),
                    new Stranger(
                            locks.presenting(foreign.issue("node", Locks.HOSTS)).between(Locks.Transport.TLS),
                            "refuses this node's certificate",
                            "by CN=foreign has no valid chain"),
                    new Stranger(
                            Locks.all(locks.between(Locks.Transport.TLS), List.of("-node-verify-server-name", "else")),
                            "No subject alternative DNS name matching else",
                            "TLS handshake failed"))) {
                var before = other.log().length();
                var logged = node.log().length();
                other.flags(Locks.all(join, stranger.flags));
                other.launch();
                Eventually.passes(
                        () -> assertThat(other.log().substring(before)).contains(stranger.hears));
                Eventually.passes(() -> assertThat(node.log().substring(logged)).contains(stranger.logged));
                other.crash();
            }
            assertThat(node.status().members()).isEqualTo(1);

            var here = Locks.all(join, List.of("-http-addr", other.api(), "-raft-addr", other.raft()));
            var data = List.of(folder.resolve("data").toString());
            Doctor.HERE
                    .asked(Locks.all(here, locks.between(Locks.Transport.MUTUAL), data))
                    .hasOk("join", "presents CN=node for [localhost");
            Doctor.HERE
                    .asked(Locks.all(
                            here, new Locks(foreign, locks.node(), locks.users()).between(Locks.Transport.TLS), data))
                    .hasError("join", "by CN=ca has no valid chain");
        }
    }

    private record Stranger(List<String> flags, String hears, String logged) {}

    @Tag("full")
    @Test
    void connectionsThatNeverFinishAHandshakeAreCutAndKeepNobodyOutI10() throws IOException {
        var locks = Locks.make(folder);
        var sockets = new ArrayList<Socket>();
        try (var cluster = TestCluster.create(ClusterSpec.of(2))) {
            var node = cluster.node(1);
            var port = Integer.parseInt(node.raft().replaceFirst(".*:", ""));
            node.flags(locks.between(Locks.Transport.MUTUAL));
            node.launch("-Xmx64m");
            node.awaitReady();
            try (var bare = Locks.trusting(locks.ca().own().certificate())
                    .getSocketFactory()
                    .createSocket("127.0.0.1", port)) {
                assertThatThrownBy(() -> bare.getInputStream().read()).isInstanceOf(IOException.class);
            }

            for (var count = 0; count < 600; count++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
                if (count % 2 == 0)
                    sockets.getLast().getOutputStream().write(new byte[] {Tls.HANDSHAKE, 3, 3, 0x40, 0});
            }
            cluster.node(2)
                    .flags(Locks.all(
                            locks.between(Locks.Transport.MUTUAL),
                            List.of("-join", node.place().advertised())));
            cluster.restart(cluster.node(2));

            for (var socket : sockets)
                assertThat(bytesUntilClosed(socket)).as("alerts at most").isLessThan(15);
            assertThat(node.log().lines()).hasSizeLessThan(50);
        } finally {
            for (var socket : sockets) socket.close();
        }
    }

    private static int bytesUntilClosed(Socket socket) throws IOException {
        socket.setSoTimeout(30_000);
        try {
            return socket.getInputStream().readAllBytes().length;
        } catch (SocketException _) { // closed before it was read
            return 0;
        }
    }
}
