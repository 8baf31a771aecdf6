// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;

/// `-cdc-config` on one node.
@Timeout(180)
class WebhookIT {
    @TempDir
    Path folder;

    private TestNode start(String... flags) {
        var node = new TestNode(folder.resolve("data"), flags).start();
        node.execute("CREATE TABLE t(a); CREATE TABLE other(a)");
        return node;
    }

    @Test
    void postsRqlitesJsonUntilItIsConfirmedAndRepeatsNothingAfterAStop() throws IOException {
        try (var receiver = new Receiver();
                var node = start(
                        "-cdc-config",
                        receiver.settings(
                                folder,
                                "http://me:p%40ss@",
                                ", \"service_id\": \"s\", \"table_filter\": \"^t\", \"transmit_timeout\": \"2s\""))) {
            receiver.status = () -> List.of(204, 302, 0, 202).get(receiver.refused.get());
            node.execute("INSERT INTO other VALUES(0); INSERT INTO t VALUES('one')");
            Eventually.passes(() -> assertThat(node.client().body("/debug/vars"))
                    .contains("\"num_events_tx_ok\": 1", "\"retries\": 3"));

            assertThat(receiver.bodies.getFirst().replaceAll("(index|stamp)\":\\d+", "$1\":N"))
                    .isEqualTo("""
                    {"service_id":"s","node_id":"n1","payload":[{"index":N,"commit_timestamp":N,\
                    "events":[{"op":"INSERT","table":"t","new_row_id":1,"after":{"a":"one"}}]}]}""");
            assertThat(receiver.authorization).isEqualTo("Basic bWU6cEBzcw==");
            assertThat(node.client().body("/status"))
                    .contains("\"sink\":\"http://" + receiver.address(), "\"registered\":true");
            assertThat(node.log()).doesNotContain("p%40ss");
            assertThat(node.client().status("/db/changes")).isEqualTo(409);
            assertThat(node.client().status("/db/query?position")).isEqualTo(409);

            assertThat(node.terminate()).isZero();
            node.start().execute("INSERT INTO t VALUES(zeroblob(3000000)), (zeroblob(3000000)), ('two')");
            receiver.await("two");
            assertThat(receiver.bodies).hasSize(2);
            assertThat(receiver.entries().getLast().at("events").list()).hasSize(3);
        }
    }

    @Test
    @Tag("full")
    void printsToTheStandardOutputUntilTheFlagIsTakenAway() {
        try (var node = start("-cdc-config=stdout")) {
            node.execute("INSERT INTO t VALUES('printed')");
            node.awaitLog("\"after\":{\"a\":\"printed\"}}]}]}");

            node.terminate();
            node.launchWith().awaitReady().awaitLog("capture of changes ends");

            Eventually.passes(() -> assertThat(node.data().resolve("changes")).isEmptyDirectory());
        }
    }

    @Test
    @Tag("full")
    void tellsOfABatchThatItHasGivenUpC4() throws IOException {
        try (var receiver = new Receiver();
                var node = start(
                        "-cdc-config",
                        receiver.settings(
                                folder, "http://", ", \"transmit_max_retries\": 2, \"row_ids_only\": true"))) {
            receiver.status = () -> receiver.refused.get() < 2 ? 500 : 200;
            node.execute("INSERT INTO t VALUES(1)");
            node.awaitLog("failed to send request to endpoint after 2 retries");

            node.execute("INSERT INTO t VALUES(2)");

            receiver.await("[{\"op\":\"INSERT\",\"table\":\"t\",\"new_row_id\":2}]");
            assertThat(receiver.entries()
                            .getFirst()
                            .at("events")
                            .list()
                            .getFirst()
                            .at("error")
                            .text())
                    .matches("changes \\d+ to \\d+ were dropped");
        }
    }

    @Test
    @Tag("full")
    void anEndpointThatIsDownNeitherStopsWritesNorFillsTheDiskC5() throws IOException {
        try (var receiver = new Receiver();
                var cluster = TestCluster.start(ClusterSpec.of(1)
                        .onSmallDisks(200)
                        .withFrequentSnapshots()
                        .with("-cdc-config", receiver.settings(folder, "http://", "")))) {
            receiver.status = () -> 503;
            var node = cluster.leader();
            node.execute("CREATE TABLE t(a); INSERT INTO t VALUES(0)");
            for (var i = 0; i < 300; i++) node.execute("UPDATE t SET a = zeroblob(500000)");
            node.execute("UPDATE t SET a = 'last'");
            node.awaitLog("which the webhook has not confirmed");

            receiver.status = () -> receiver.bodies.size() < 2 ? 200 : 503;
            receiver.await(" were dropped");

            for (var i = 0; i < 60; i++) node.execute("INSERT INTO t VALUES(zeroblob(1000000))");
            assertThat(node.client().write("DELETE FROM t").toString()).contains("disk space");
            node.execute("DELETE FROM t WHERE rowid < 5");
        }
    }

    @Test
    @Tag("full")
    void checksTheServerNameAndPresentsItsCertificate() throws IOException {
        var ca = Authority.make(folder, "ca");
        var issued = ca.issue("hook", "subjectAltName=DNS:hook.example");
        var verify = new TlsConfig.Verify(true, "");
        var tls = Tls.read(
                "http",
                new TlsConfig(
                        Optional.of(new TlsConfig.Pair(issued.certificate(), issued.key())),
                        Optional.of(ca.own().certificate()),
                        verify,
                        verify));
        var server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls.context()) {
            @Override
            public void configure(HttpsParameters parameters) {
                parameters.setSSLParameters(tls.accepting());
            }
        });
        var files = ", \"tls\": {\"ca_cert_file\": \"%s\", \"cert_file\": \"%s\", \"key_file\": \"%s\""
                .formatted(ca.own().certificate(), issued.certificate(), issued.key());
        try (var receiver = new Receiver(server);
                var node = start("-cdc-config", receiver.settings(folder, "https://", files + "}"))) {
            node.execute("INSERT INTO t VALUES('secret')");
            node.awaitLog("does not fit").crash();
            assertThat(receiver.bodies).isEmpty();

            receiver.settings(folder, "https://", files + ", \"server_name\": \"hook.example\"}");
            node.start();

            receiver.await("secret");
        }
    }
}
