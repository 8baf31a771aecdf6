// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.it.jdbc.Jdbc.column;
import static org.rqlite.it.jdbc.Jdbc.run;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.embedded.EmbeddedNode;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.testkit.Ports;

/// Embedded nodes and servers in one cluster.
@Timeout(300)
class MixedClusterIT {
    private static final String VALUES = "SELECT a FROM t ORDER BY rowid";

    @TempDir
    Path temp;

    private EmbeddedNode.Builder builder(String id) {
        return EmbeddedNode.builder(temp.resolve(id)).nodeId(id).raftAddress("127.0.0.1:" + Ports.free());
    }

    @Test
    void aTransactionOfAnEmbeddedNodeOutlivesTheServerThatLeads() throws SQLException {
        try (var server = new TestNode("server", temp).start();
                var plain = builder("plain").join("http://" + server.api()).start();
                var serving = builder("serving")
                        .httpAddress("127.0.0.1:0")
                        .join(server.raft())
                        .start();
                var connection = plain.dataSource().getConnection()) {
            plain.awaitReady(TestNode.READY_MAX);
            serving.awaitReady(TestNode.READY_MAX);
            server.execute("CREATE TABLE t (a)");
            connection.setAutoCommit(false);
            run(connection, "INSERT INTO t VALUES ('before')");
            assertThat(plain.leaderId()).contains("server");

            server.kill();
            run(connection, "INSERT INTO t VALUES ('after')");
            connection.commit();

            var client = SqlClient.of(serving.httpUrl().orElseThrow().getAuthority());
            assertThat(client.query(VALUES, ReadLevel.LINEARIZABLE))
                    .containsExactly(List.of("before"), List.of("after"));
        }
    }

    @Test
    void aServerServesItsClientsUnderALeaderWithoutHttp() throws SQLException {
        var address = "127.0.0.1:" + Ports.free();
        try (var leader = builder("leader").raftAddress(address).start();
                var server = new TestNode("server", temp)) {
            leader.awaitReady(TestNode.READY_MAX);
            server.flags(List.of("-join", address));
            server.start();

            try (var remote = Jdbc.manual(server.api(), "");
                    var local = leader.dataSource().getConnection()) {
                run(remote, "CREATE TABLE t (a)", "INSERT INTO t VALUES ('by the driver')");
                remote.commit();
                var redirected = server.client().send("/db/execute?redirect", "[\"INSERT INTO t VALUES ('by HTTP')\"]");

                assertThat(redirected.statusCode()).as(redirected.body()).isEqualTo(200);
                assertThat(column(local, VALUES)).containsExactly("by the driver", "by HTTP");
            }
            assertThat(server.client().body("/nodes").split("\"reachable\":true", -1))
                    .hasSize(3);
        }
    }

    @Test
    void aServerOpensTheDirectoryOfALoneEmbeddedNode() throws SQLException {
        try (var node = EmbeddedNode.builder(temp.resolve("data")).nodeId("n1").start();
                var connection = node.dataSource().getConnection()) {
            run(connection, "CREATE TABLE t (a)", "INSERT INTO t VALUES ('kept')");
        }
        try (var server = new TestNode(temp.resolve("data")).start()) {
            assertThat(server.query(VALUES, ReadLevel.LINEARIZABLE)).containsExactly(List.of("kept"));
        }
    }
}
