// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.LoadFile;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;

/// Proxies, private certificate authorities and unusual host names between the image and its storage. Each process
/// knows only the names of its own hosts file, which all lead to loopback.
class StorageNetworkIT {
    private static final String RESTORED = "100  t";

    @TempDir
    static Path home;

    private static Minio minio;
    private static Path backup;
    private static Authority authority;
    private static Authority.Issued certificate;

    @BeforeAll
    static void start() throws IOException {
        minio = Minio.start(home);
        backup = LoadFile.make(home.resolve("db"), "t", 1).file();
        minio.client().putObject(request -> request.bucket(Minio.BUCKET).key("db"), backup);
        authority = Authority.make(Files.createDirectory(home.resolve("ours")), "private");
        certificate = authority.issue("store", Authority.LOCAL + ",DNS:my_store.test,DNS:store.test");
        Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost store.test my_store.test other_store.test\n");
    }

    @AfterAll
    static void stop() {
        if (minio != null) minio.close();
    }

    @Test
    void s3IsReachedThroughAProxyWithAPasswordAndTrustedByItsBundle() throws IOException {
        try (var tls = Gateway.tls(certificate, minio.port());
                var proxy = Gateway.proxy(tls.port())) {
            var environment = Map.of("https_proxy", address(proxy), "AWS_CA_BUNDLE", trusted());

            assertThat(verify(environment, "-config", s3("https://store.test:" + tls.port())))
                    .contains(RESTORED);
            assertThat(proxy.passed).contains("CONNECT store.test:" + tls.port() + " HTTP/1.1");
        }
    }

    /// MinIO refuses such a name from any client, so another server stands in.
    @Tag("full")
    @Test
    void anEndpointOfS3MayHaveAnUnderscore() throws IOException {
        var service = Http.serve(exchange -> {
            var asked = exchange.getRequestHeaders().getFirst("Host") + exchange.getRequestURI();
            var known = asked.matches("my_store.test:\\d+/" + Minio.BUCKET + "/db");
            var reads = known && exchange.getRequestMethod().equals("GET");
            exchange.getResponseHeaders().set("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
            if (reads) Http.answer(exchange, 200, Files.readAllBytes(backup));
            else Http.answer(exchange, known ? 200 : 403, "");
        });
        try (var tls = Gateway.tls(certificate, service.getAddress().getPort())) {
            assertThat(verify(Map.of("SSL_CERT_FILE", trusted()), "-config", s3("my_store.test:" + tls.port())))
                    .contains(RESTORED);
            assertThat(verify(Map.of(), "-config", s3("http://my_store.test:" + minio.port())))
                    .contains("MinIO refuses a host name with an underscore");
        } finally {
            service.stop(0);
        }
    }

    @Tag("full")
    @Test
    void plainHttpGoesThroughTheProxyUnlessItsDomainIsExempt() throws IOException {
        try (var proxy = Gateway.proxy(minio.port())) {
            var settings = s3("http://store.test:" + minio.port());

            assertThat(verify(Map.of("HTTP_PROXY", address(proxy), "NO_PROXY", ".test"), "-config", settings))
                    .contains(RESTORED);
            assertThat(proxy.passed).isEmpty();
            assertThat(verify(Map.of("HTTP_PROXY", address(proxy)), "-config", settings))
                    .contains(RESTORED);
            assertThat(proxy.passed).isNotEmpty();
        }
    }

    @Tag("full")
    @Test
    void anIssuerOutsideTheBundleAndAWrongNameAreRefused() throws IOException {
        var other = Authority.make(home, "other").own().certificate().toString();
        try (var tls = Gateway.tls(certificate, minio.port())) {
            assertThat(verify(
                            Map.of("SSL_CERT_FILE", trusted(), "AWS_CA_BUNDLE", other),
                            "-config",
                            s3("https://store.test:" + tls.port())))
                    .contains("the issuer CN=private is not trusted", "AWS_CA_BUNDLE=" + other);
            assertThat(verify(
                            Map.of("SSL_CERT_FILE", trusted()),
                            "-config",
                            s3("https://other_store.test:" + tls.port())))
                    .contains("No subject alternative DNS name matching other_store.test");
        }
    }

    @Tag("full")
    @Test
    void theTokenServiceIsReachedInTheSameWay() throws IOException {
        var tokens = Http.serve(
                exchange -> Http.answer(
                        exchange,
                        403,
                        "<ErrorResponse><Error><Code>Refused</Code><Message>by our token service</Message></Error></ErrorResponse>"));
        try (var tls = Gateway.tls(certificate, tokens.getAddress().getPort());
                var proxy = Gateway.proxy(tls.port())) {
            var environment = Map.of(
                    "HTTPS_PROXY", address(proxy),
                    "AWS_CA_BUNDLE", trusted(),
                    "AWS_REGION", "us-east-1",
                    "AWS_ENDPOINT_URL", minio.endpoint(),
                    "AWS_ENDPOINT_URL_STS", "https://store.test:" + tls.port(),
                    "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/backups",
                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                            Files.writeString(home.resolve("token"), "pod").toString());

            assertThat(verify(environment, "s3://" + Minio.BUCKET + "/db")).contains("by our token service");
            assertThat(proxy.passed).isNotEmpty();
        } finally {
            tokens.stop(0);
        }
    }

    @Tag("full")
    @Test
    void gcsIsReachedThroughAProxyWithAPasswordUnderANameWithAnUnderscore() throws Exception {
        try (var gcs = new GcsMock();
                var tls = Gateway.tls(certificate, URI.create(gcs.endpoint()).getPort());
                var proxy = Gateway.proxy(tls.port())) {
            var settings = Rqlited.settings(
                    home,
                    "'type': 'gcs', 'sub': {'endpoint': 'my_store.test:%s', 'bucket': 'b', 'name': 'db', 'credentials_path': '%s'}"
                            .formatted(tls.port(), gcs.keyFile(home.resolve("key.json"))));

            assertThat(verify(Map.of("HTTPS_PROXY", address(proxy), "SSL_CERT_FILE", trusted()), "-config", settings))
                    .contains("there is no backup");
            assertThat(proxy.passed).isNotEmpty();
        }
    }

    @Tag("full")
    @Test
    void aDownloadUsesTheProxyAndKeepsItsPasswordOverARedirect() throws IOException {
        var web = Http.serve(exchange -> {
            var headers = exchange.getRequestHeaders();
            var path = exchange.getRequestURI().getPath();
            exchange.getResponseHeaders().set("Location", "https://" + headers.getFirst("Host") + "/db");
            if (!"Basic YTpi".equals(headers.getFirst("Authorization")) || headers.containsKey("Proxy-Authorization"))
                Http.answer(exchange, 403, "");
            else if (path.equals("/db")) Http.answer(exchange, 200, Files.readAllBytes(backup));
            else Http.answer(exchange, path.equals("/latest") ? 302 : 404, "");
        });
        try (var tls = Gateway.tls(certificate, web.getAddress().getPort());
                var proxy = Gateway.proxy(tls.port())) {
            var environment = Map.of(
                    "HTTPS_PROXY",
                    address(proxy),
                    "SSL_CERT_DIR",
                    authority.folder().toString());

            assertThat(verify(environment, "https://a:b@my_store.test:" + tls.port() + "/latest"))
                    .contains(RESTORED);
            assertThat(proxy.passed).isNotEmpty();
        } finally {
            web.stop(0);
        }
    }

    @Tag("full")
    @Test
    void aNodeIsTrustedByTheMachineUnlessACaFileIsGiven() throws IOException {
        var other = Authority.make(home, "another").own().certificate().toString();
        try (var cluster = Rqlited.launch(1)) {
            cluster.awaitReady();
            try (var tls = Gateway.tls(certificate, cluster.node(1).httpPort())) {
                var to = "-to=https://127.0.0.1:" + tls.port();
                var trusting = Map.of("SSL_CERT_FILE", trusted());

                assertThat(Rqlited.backup("restore", Map.of(), to, "-table=t", backup.toString())
                                .said())
                        .contains("the issuer CN=private is not trusted");
                assertThat(Rqlited.backup("restore", trusting, to, "-ca-cert=" + other, "-table=t", backup.toString())
                                .said())
                        .contains("CN=private", "no valid chain to " + other);
                assertThat(Rqlited.backup("restore", trusting, to, "-table=t", backup.toString())
                                .status())
                        .isZero();
            }
        }
    }

    @Tag("full")
    @Tag("alone")
    @Test
    void aStopEndsWithinTwelveSecondsWhileS3IsSilent() throws IOException {
        try (var dam = new Dam(minio.port());
                var cluster = Rqlited.launch(
                        1,
                        "-auto-backup",
                        Rqlited.settings(home, "'interval': '100ms', " + Rqlited.inBucket(dam.endpoint(), "silent")))) {
            cluster.awaitReady();
            var node = cluster.node(1);
            dam.holdAfter(0);
            node.execute("CREATE TABLE t(x)");
            dam.awaitHolding();
            var start = System.nanoTime();

            assertThat(node.terminate()).isZero();

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(12));
            assertThat(node.log()).contains("so the previous backup remains the latest");
        }
    }

    @Tag("full")
    @Test
    void aBackupThatTheStorageDoesNotListIsReported() throws IOException {
        var forgetful = Http.serve(exchange -> {
            exchange.getRequestBody().readAllBytes();
            Http.answer(exchange, 200, exchange.getRequestMethod().equals("GET") ? "<ListBucketResult/>" : "");
        });
        var place =
                Rqlited.inBucket("http://127.0.0.1:" + forgetful.getAddress().getPort(), "db");
        try (var cluster = Rqlited.launch(
                1, "-auto-backup", Rqlited.settings(home, "'interval': '1s', 'timestamp': true, " + place))) {
            cluster.awaitReady();
            var node = cluster.node(1);

            node.execute("CREATE TABLE t(x)");

            Eventually.passes(() -> assertThat(Rqlited.status(node, "auto_backups", "last_error"))
                    .contains("the storage does not list it, so a restore would fail"));
            assertThat(Rqlited.backups(node, "failed")).isPositive();
        } finally {
            forgetful.stop(0);
        }
    }

    private static String address(Gateway proxy) {
        return Gateway.LOGIN + "@127.0.0.1:" + proxy.port();
    }

    private static String trusted() {
        return authority.own().certificate().toString();
    }

    private static String s3(String endpoint) throws IOException {
        return Rqlited.settings(home, Rqlited.inBucket(endpoint, "db"));
    }

    private static String verify(Map<String, String> environment, String... arguments) {
        var all = new TreeMap<>(environment);
        all.put(
                "RQLITED_JAVA_OPTS",
                String.join(" ", TestNode.javaOptions()) + " -Djdk.net.hosts.file=" + home.resolve("hosts"));
        return Rqlited.verify(all, arguments).said();
    }
}
