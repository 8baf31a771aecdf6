// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.Distribution;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Json;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;
import org.rqlite.testkit.StubPort;

/// The `-otlp-…` flags, against a real collector.
class OtlpIT {
    @TempDir
    Path home;

    private final int port = Ports.free();

    @Test
    void aNodeServesWithoutItsCollectorAndExportsOnceThatRuns() throws IOException {
        try (var node = node("-otlp-insecure")) {
            node.environment(
                    Map.of("OTEL_RESOURCE_ATTRIBUTES", "site=a%20b", "OTEL_EXPORTER_OTLP_COMPRESSION", "gzip"));
            node.start().execute("CREATE TABLE t (x)");
            awaitError(node, "Connection refused");
            Eventually.throughout(
                    Duration.ofSeconds(1),
                    "one warning at most",
                    () -> node.log().split("error exporting metrics", -1).length <= 2);

            try (var collector = Collector.start(home, port, "")) {
                node.awaitLog("exporting metrics works again");

                assertThat(collector.printed())
                        .contains(
                                "service.name: Str(rqlite)",
                                "service.instance.id: Str(n1)",
                                "site: Str(a b)",
                                "InstrumentationScope github.com/rqlite/rqlite/v10/otlp");
                Eventually.passes(() -> {
                    assertThat(collector.latest("rqlite.http.executions"))
                            .contains("Sum IsMonotonic: true AggregationTemporality: Cumulative")
                            .endsWith("Value: 1");
                    assertThat(collector.latest("rqlite.uploader.last_upload_bytes"))
                            .contains("Unit: By DataType: Gauge");
                    assertThat(collector.latest("rqlite_http_request_seconds"))
                            .contains("Histogram", "endpoint: Str(execute)");
                    assertThat(status(node).at("last_error").text()).isEmpty();
                });
                assertThat(node.client()
                                .body("/metrics")
                                .lines()
                                .filter(line -> line.startsWith("# TYPE"))
                                .map(line -> line.split(" ", -1)[2]))
                        .filteredOn(name -> collector.latest(name).isEmpty())
                        .containsExactly("rqlite_http_leader_not_found_total", "rqlite_http_requests_total");
                assertThat(status(node).names()).contains("endpoint", "interval", "insecure", "no_verify", "running");
                assertThat(node.log())
                        .contains("[otlp-metrics]", "reporting metrics to 127.0.0.1:" + port + " every 200ms")
                        .doesNotContain("[library]");
            }
        }
    }

    @Test
    @Tag("full")
    void theLastExportIsOfTheOpenStore() throws IOException {
        try (var collector = Collector.start(home, port, "");
                var node = node("-otlp-insecure", "-otlp-interval=1h")) {
            node.start().execute("CREATE TABLE t (x)");

            assertThat(node.terminate()).isZero();

            assertThat(collector.latest("rqlite.http.executions")).endsWith("Value: 1");
            assertThat(collector.latest("rqlite_raft_voters")).endsWith("Value: 1.000000");
        }
    }

    @Test
    @Tag("full")
    void aSilentCollectorHoldsUpNeitherWritesNorTheStop() throws IOException {
        try (var silent = StubPort.silent();
                var node = node("-otlp-insecure", "-otlp-endpoint=" + silent.address())) {
            node.environment(Map.of("OTEL_EXPORTER_OTLP_TIMEOUT", "3600000"));
            node.start().execute("CREATE TABLE t (x)");

            assertThat(node.terminate()).isZero();
            assertThat(node.log()).containsSubsequence("store closed", "did not answer before the node stopped");
        }
    }

    @Test
    @Tag("full")
    void mutualTlsWorksOnceTheRightAuthorityIsInTheFile() throws IOException {
        var authority = Authority.make(home, "ours");
        var trusted = Authority.make(home, "other").own().certificate();
        var client = authority.issue("node", Authority.LOCAL);
        try (var collector = withTls(
                        authority.issue("collector", Authority.LOCAL),
                        "client_ca_file: " + authority.own().certificate());
                var node = node(
                        "-otlp-ca-cert=" + trusted,
                        "-otlp-cert=" + client.certificate(),
                        "-otlp-key=" + client.key())) {
            awaitError(node.start(), "has no valid chain to " + trusted);

            Files.copy(authority.own().certificate(), trusted, StandardCopyOption.REPLACE_EXISTING);

            node.awaitLog("exporting metrics works again");
            assertThat(collector.printed()).contains("service.instance.id: Str(n1)");
        }
    }

    @Test
    @Tag("full")
    void aForeignCertificateIsAcceptedOnlyWithNoVerify() throws IOException {
        var authority = Authority.make(home, "ours");
        try (var collector = withTls(authority.issue("collector", "subjectAltName=DNS:other.test"), "")) {
            try (var node = node()) {
                awaitError(node.start(), "the authorities that this machine trusts");
            }
            try (var node = node("-otlp-ca-cert=" + authority.own().certificate())) {
                awaitError(node.start(), "does not fit");
            }
            try (var node = node("-otlp-no-verify")) {
                node.start();
                Eventually.await(() -> collector.printed().contains("service.instance.id: Str(n1)"));
            }
        }
    }

    @Test
    @Tag("full")
    void aNameMayHaveAnUnderscoreAndAnAddressAtWhichNobodyListens() throws IOException {
        var hosts = Files.writeString(home.resolve("hosts"), "127.0.0.2 otel_1\n127.0.0.1 localhost otel_1\n");
        var authority = Authority.make(home, "ours");
        try (var collector = withTls(authority.issue("collector", "subjectAltName=DNS:otel_1"), "");
                var node = node(
                        "-otlp-endpoint=otel_1:" + port,
                        "-otlp-ca-cert=" + authority.own().certificate())) {
            node.start("-Djdk.net.hosts.file=" + hosts);

            Eventually.await(
                    TestNode.READY_MAX, node::log, () -> collector.printed().contains("Str(n1)"));
        }
    }

    @Test
    @Tag("full")
    void onlyTheFlagsNeedThePlugin() throws IOException {
        var moved = Distribution.server().copyTo(home.resolve("moved"));
        try (var jars = Files.newDirectoryStream(moved.home().resolve("lib"), "*-otlp-*.jar");
                var node = node()) {
            for (var jar : jars) Files.delete(jar);
            node.launcher(moved.launcher());
            node.environment(Map.of("JAVA_HOME", System.getProperty("java.home")));

            assertThat(node.launch().awaitExit()).isEqualTo(1);
            assertThat(node.log()).contains("failed to start OTLP metrics reporting: the plugin is missing");
            assertThat(status(node.launchWith().awaitReady()).isPresent()).isFalse();
        }
    }

    private Collector withTls(Authority.Issued own, String more) throws IOException {
        return Collector.start(
                home, port, "tls: {cert_file: %s, key_file: %s, %s}".formatted(own.certificate(), own.key(), more));
    }

    private TestNode node(String... flags) throws IOException {
        var all =
                Stream.concat(Stream.of("-otlp-endpoint=127.0.0.1:" + port, "-otlp-interval=200ms"), Stream.of(flags));
        return new TestNode(Files.createTempDirectory(home, "node").resolve("data"), all.toArray(String[]::new));
    }

    private static void awaitError(TestNode node, String text) {
        Eventually.passes(() -> assertThat(status(node).at("last_error").text()).contains(text));
    }

    private static Json status(TestNode node) {
        return Json.parse(node.client().body("/status")).at("otlp_metrics");
    }
}
