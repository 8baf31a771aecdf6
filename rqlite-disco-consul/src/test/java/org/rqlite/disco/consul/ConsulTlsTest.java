// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.disco.CheckAndSet;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.api.disco.RegistryDiscovery.Hold;
import org.rqlite.disco.testkit.ConsulServer;
import org.rqlite.disco.testkit.FirstAnswer;
import org.rqlite.disco.testkit.HolderProcess;
import org.rqlite.testkit.Authority;

/// A real Consul that takes clients with a certificate of its own authority only.
class ConsulTlsTest {
    @TempDir
    static Path folder;

    private static ConsulServer server;
    private static Authority ours;
    private static Authority others;

    @BeforeAll
    static void start() {
        ours = Authority.make(folder, "ours");
        others = Authority.make(folder, "others");
        server = ConsulServer.startTls(ours);
        try (var registry = open(files(ours, ours))) {
            FirstAnswer.await(registry);
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) server.close(); // null if the tests are skipped
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"address\": \"kv.example\"", ", \"insecure_skip_verify\": true"})
    void writesAndReadsWithItsCertificate(String more) {
        try (var registry = open(files(ours, ours) + more)) {
            var key = "key" + more.length();

            assertThat(registry.checkAndSet(key, Optional.empty(), "one", Hold.LEASED))
                    .isInstanceOf(CheckAndSet.Won.class);
            assertThat(registry.await(key, Optional.empty(), Duration.ofSeconds(10)))
                    .isPresent();
        }
    }

    @Test
    void anAuthorityThatDidNotSignIsRefused() {
        refused(files(others, ours), "certification path");
    }

    @Test
    void theAuthoritiesOfTheJdkAreTakenWhenNoneIsNamed() {
        var shown = ours.issue("client", Authority.LOCAL);

        refused(
                "\"cert_file\": \"" + shown.certificate() + "\", \"key_file\": \"" + shown.key() + "\"",
                "certification path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop_kv", "shop_kv.example"})
    void theNameOfTheCertificateMayHaveAnUnderscore(String name) {
        try (var registry = open(files(ours, ours) + ", \"address\": \"" + name + "\"")) {
            assertThat(registry.read("absent")).isEmpty();
        }
        refused(files(ours, ours) + ", \"address\": \"other_" + name + "\"", "matching other_" + name);
    }

    @Tag("full")
    @Test
    void theHostMayHaveAnUnderscore() throws IOException {
        var hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 shop_kv\n");
        var config = "{\"address\": \"shop_kv:%d\", \"scheme\": \"https\", \"tls_config\": {%s}}"
                .formatted(server.tlsPort(), files(ours, ours));

        try (var holder = HolderProcess.start("consul-kv", config, "named", "-Djdk.net.hosts.file=" + hosts)) {
            assertThat(holder.set("key", "one", Hold.LEASED)).startsWith("Won");
        }
    }

    @Test
    void anotherNameIsRefused() {
        refused(files(ours, ours) + ", \"address\": \"other.example\"", "other.example");
    }

    @Test
    void aClientWithTheCertificateOfOthersDoesNotRead() {
        try (var registry = open(files(ours, others))) {
            assertThatThrownBy(() -> registry.read("x")).isInstanceOf(DiscoveryException.class);
        }
    }

    @Test
    void aClientWithoutCertificateDoesNotRead() {
        try (var registry = open("\"ca_file\": \"" + ours.own().certificate() + "\"")) {
            assertThatThrownBy(() -> registry.read("x")).isInstanceOf(DiscoveryException.class);
        }
    }

    @Test
    void textAroundTheBlocksMayBeInAnyEncoding() throws IOException {
        var shown = ours.issue("client", Authority.LOCAL);
        var authority = Files.copy(ours.own().certificate(), folder.resolve("commented.crt"));
        for (var file : List.of(authority, shown.certificate(), shown.key()))
            Files.writeString(file, "friendlyName: Müller\n" + Files.readString(file), StandardCharsets.ISO_8859_1);
        var files = "\"ca_file\": \"%s\", \"cert_file\": \"%s\", \"key_file\": \"%s\""
                .formatted(authority, shown.certificate(), shown.key());

        try (var registry = open(files)) {
            assertThat(registry.read("absent")).isEmpty();
        }
    }

    private static void refused(String tls, String reason) {
        try (var registry = open(tls)) {
            assertThatThrownBy(() -> registry.checkAndSet("x", Optional.empty(), "x", Hold.LEASED))
                    .isInstanceOf(DiscoveryException.class)
                    .hasMessageContaining(reason);
        }
    }

    private static String files(Authority trusted, Authority issuer) {
        var shown = issuer.issue("client", Authority.LOCAL);
        return "\"ca_file\": \"%s\", \"cert_file\": \"%s\", \"key_file\": \"%s\""
                .formatted(trusted.own().certificate(), shown.certificate(), shown.key());
    }

    private static RegistryDiscovery open(String tls) {
        var config = "{\"address\": \"127.0.0.1:" + server.tlsPort() + "\", \"scheme\": \"https\", \"tls_config\": {"
                + tls + "}}";
        return ConsulSubject.open(Map.of(), config, "tls");
    }
}
