// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.Served;
import org.rqlite.http.HttpConfig;
import org.rqlite.http.RawClient;
import org.rqlite.http.TestNode;
import org.rqlite.security.ApiSecurity;
import org.rqlite.security.Authorizer;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;

class HttpsTest {
    private static final TlsConfig.Verify TRUSTED = new TlsConfig.Verify(true, "");

    @TempDir
    Path folder;

    private Authority ca;
    private Tls tls;

    @BeforeEach
    void makeCertificates() {
        ca = Authority.make(folder, "ca");
        tls = tls(List.of(ca.issue("app", Authority.LOCAL)));
    }

    @ParameterizedTest
    @CsvSource({"HTTP_1_1, TLSv1.2", "HTTP_1_1, TLSv1.3", "HTTP_2, TLSv1.2", "HTTP_2, TLSv1.3"})
    void largeBodiesGoBothWays(HttpClient.Version version, String protocol) throws Exception {
        var file = "SQLite format 3" + "x".repeat(1_500_000);
        try (var node = start(TestNode.config());
                var client = HttpClient.newBuilder()
                        .sslContext(tls.context())
                        .version(version)
                        .sslParameters(new SSLParameters(null, new String[] {protocol}))
                        .build()) {
            node.backups.set((_, sink) -> sink.piece(file.getBytes(StandardCharsets.UTF_8), 0, file.length()));

            var backup = client.send(request(node, "/db/backup").build(), BodyHandlers.ofString());
            client.send(
                    request(node, "/db/load")
                            .POST(HttpRequest.BodyPublishers.ofString(backup.body()))
                            .build(),
                    BodyHandlers.ofString());

            assertThat(backup.version()).isEqualTo(version);
            assertThat(backup.sslSession().orElseThrow().getProtocol()).isEqualTo(protocol);
            assertThat(node.loaded).containsExactly("load 30 " + file);
        }
    }

    @Test
    void aClientWithoutTheRightCertificateGetsNothing() {
        var strangers = List.of(
                tls(List.of()),
                tls(List.of(ca.issue("other", Authority.LOCAL))),
                tls(List.of(Authority.make(folder, "foreign").issue("app", Authority.LOCAL))));
        try (var node = start(TestNode.config())) {
            for (var stranger : strangers) {
                assertThatThrownBy(() -> {
                            try (var socket = send(node, stranger, RawClient.get("/db/query?q=x"))) {
                                socket.getInputStream().readAllBytes();
                            }
                        })
                        .isInstanceOf(IOException.class);
            }

            Eventually.await("all are counted", () -> tls.refusals() == strangers.size());
            assertThat(node.requests).isEmpty();
        }
    }

    @Test
    void theWrongSchemeIsToldAtOnce() throws IOException {
        try (var secure = start(TestNode.config());
                var plain = TestNode.start();
                var client = new RawClient(secure.address())) {
            client.send(RawClient.get("/status"));

            assertThat(client.input())
                    .hasContent("HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n");
            assertThatThrownBy(() -> send(plain, tls, "x")).hasMessageContaining("unrecognized SSL message");
        }
    }

    @Tag("alone")
    @Test
    void aHandshakeThatStallsIsCutH3() throws IOException {
        var day = Duration.ofDays(1);
        try (var node = start(TestNode.with(
                        TestNode.config(), new HttpConfig.Timeouts(Duration.ofMillis(300), day, day, day, day)));
                var client = new RawClient(node.address())) {
            client.send(new byte[] {Tls.HANDSHAKE, 3, 3, 1, 0});

            assertThat(client.awaitClose()).isLessThan(Duration.ofSeconds(10));
        }
    }

    @Test
    void aReadEndsWhenItsClientHangsUpH8() throws Exception {
        var begun = new CountDownLatch(1);
        var ended = new CountDownLatch(1);
        try (var node = start(TestNode.config())) {
            node.database.set((_, _) -> {
                begun.countDown();
                while (!Thread.interrupted()) LockSupport.park();
                ended.countDown();
                return Served.LOCALLY;
            });

            try (var _ = send(node, tls, RawClient.get("/db/query?q=x"))) {
                assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
            }

            assertThat(ended.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aWatchedConnectionServesTheNextRequest() throws IOException {
        try (var node = start(TestNode.config())) {
            node.database.set((_, _) -> {
                Eventually.pause(Duration.ofMillis(1500)); // the watch begins meanwhile
                return Served.LOCALLY;
            });
            try (var socket = send(node, tls, RawClient.get("/db/query?q=x"))) {
                assertThat(socket.getInputStream().read()).isEqualTo('H');

                socket.getOutputStream().write("GET /nothing HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));

                assertThat(socket.getInputStream())
                        .asString(StandardCharsets.UTF_8)
                        .contains("404 Not Found");
            }
        }
    }

    @Test
    void statusTellsOfItAsRqliteDoes() throws IOException {
        try (var node = start(TestNode.config());
                var socket = send(node, tls, "GET /status?key=http.tls HTTP/1.0\r\n\r\n")) {
            assertThat(socket.getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains(
                            "\"client_auth\":\"RequireAndVerifyClientCert\",\"enabled\":\"true\"",
                            "ca.crt",
                            "tls.crt",
                            "tls.key");
        }
    }

    private Tls tls(List<Authority.Issued> own) {
        var pair = own.stream()
                .map(files -> new TlsConfig.Pair(files.certificate(), files.key()))
                .findFirst();
        return Tls.read(
                "http",
                new TlsConfig(pair, Optional.of(ca.own().certificate()), new TlsConfig.Verify(true, "app"), TRUSTED));
    }

    private TestNode start(HttpConfig config) {
        return TestNode.start(config, new ApiSecurity(Authorizer.open(), Optional.of(tls)));
    }

    private static Socket send(TestNode node, Tls client, String request) throws IOException {
        var socket = client.context()
                .getSocketFactory()
                .createSocket("127.0.0.1", node.address().getPort());
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static HttpRequest.Builder request(TestNode node, String path) {
        return HttpRequest.newBuilder(
                URI.create("https://127.0.0.1:" + node.address().getPort() + path));
    }
}
