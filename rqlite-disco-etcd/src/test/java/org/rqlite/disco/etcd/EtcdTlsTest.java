// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
import org.rqlite.api.disco.DiscoverySettings;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.api.disco.RegistryDiscovery.Hold;
import org.rqlite.disco.testkit.EtcdServer;
import org.rqlite.disco.testkit.FirstAnswer;
import org.rqlite.disco.testkit.HolderProcess;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Elapsed;

/// A real etcd that takes clients with a certificate of its own authority only.
class EtcdTlsTest {
    @TempDir
    static Path folder;

    private static EtcdServer server;
    private static Authority ours;
    private static Authority others;

    @BeforeAll
    static void start() {
        ours = Authority.make(folder, "ours");
        others = Authority.make(folder, "others");
        server = EtcdServer.startTls(ours);
        try (var registry = open("https://", files(ours, ours))) {
            FirstAnswer.await(registry);
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) server.close(); // null if the tests are skipped
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"TLS\": {\"ServerName\": \"kv.example\"}", ", \"insecure-skip-tls-verify\": true"})
    void writesAndReadsWithItsCertificate(String more) {
        try (var registry = open("https://", files(ours, ours) + more)) {
            var key = "key" + more.length();

            assertThat(registry.checkAndSet(key, Optional.empty(), "one", Hold.LEASED))
                    .isInstanceOf(CheckAndSet.Won.class);
            assertThat(registry.await(key, Optional.empty(), Duration.ofSeconds(10)))
                    .isPresent();
        }
    }

    @Test
    void theNameOfTheCertificateMayHaveAnUnderscore() {
        try (var registry = open("https://", files(ours, ours) + ", \"TLS\": {\"ServerName\": \"shop_kv\"}")) {
            assertThat(registry.read("absent")).isEmpty();
        }
    }

    @Tag("alone")
    @Tag("full")
    @Test
    void theHostMayHaveAnUnderscoreAndIsChecked() throws IOException {
        var hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 shop_kv\n");
        var config = "{\"endpoints\": [\"https://shop_kv:%d\"]%s}"
                .formatted(server.server().port(), files(ours, ours));

        try (var holder = HolderProcess.start("etcd-kv", config, "named", "-Djdk.net.hosts.file=" + hosts)) {
            assertThat(holder.set("key", "one", Hold.LEASED)).startsWith("Won");
        }
        refused("https://", files(ours, ours) + ", \"TLS\": {\"ServerName\": \"other_kv\"}", "matching other_kv");
    }

    @Test
    void anEndpointWithoutSchemeIsEncryptedToo() {
        try (var registry = open("", files(ours, ours))) {
            assertThat(registry.read("absent")).isEmpty();
        }
    }

    @Tag("alone")
    @Test
    void anAuthorityThatDidNotSignIsRefused() {
        refused("https://", files(others, ours), "certification path");
    }

    @Tag("alone")
    @Test
    void theAuthoritiesOfTheJdkAreTakenWhenNoneIsNamed() {
        refused("https://", "", "certification path");
    }

    @Tag("alone")
    @Test
    void anotherNameIsRefused() {
        refused("https://", files(ours, ours) + ", \"TLS\": {\"ServerName\": \"other.example\"}", "other.example");
    }

    @Tag("alone")
    @Test
    void aClientWithoutCertificateIsRefused() {
        refused("https://", ", \"trusted-ca-file\": \"" + ours.own().certificate() + "\"", "certificate");
    }

    @Tag("alone")
    @Test
    void aClientWithTheCertificateOfOthersIsRefused() {
        refused("https://", files(ours, others), "certificate");
    }

    @Tag("alone")
    @Test
    void clearTextDoesNotWork() {
        refused("http://", "", "127.0.0.1");
    }

    @Test
    void anEncryptedConnectionIsNeverMadeInClearText() {
        try (var plain = EtcdServer.start();
                var registry = open("https://127.0.0.1:" + plain.server().port(), 0, files(ours, ours))) {
            assertThatThrownBy(() -> registry.read("x")).isInstanceOf(DiscoveryException.class);
        }
    }

    @Test
    void textAroundTheBlocksMayBeInAnyEncoding() throws IOException {
        var shown = ours.issue("client", Authority.LOCAL);
        var authority = Files.copy(ours.own().certificate(), folder.resolve("commented.crt"));
        for (var file : List.of(authority, shown.certificate(), shown.key()))
            Files.writeString(file, "friendlyName: Müller\n" + Files.readString(file), StandardCharsets.ISO_8859_1);
        var files = ", \"trusted-ca-file\": \"%s\", \"cert-file\": \"%s\", \"key-file\": \"%s\""
                .formatted(authority, shown.certificate(), shown.key());

        try (var registry = open("https://", files)) {
            assertThat(registry.read("absent")).isEmpty();
        }
    }

    private static void refused(String scheme, String more, String reason) {
        try (var registry = open(scheme, more)) {
            assertThatThrownBy(() -> registry.checkAndSet("x", Optional.empty(), "x", Hold.LEASED))
                    .isInstanceOf(DiscoveryException.class)
                    .hasMessageContaining(reason);
            var time = Elapsed.of(
                    () -> assertThatThrownBy(() -> registry.read("x")).isInstanceOf(DiscoveryException.class));
            assertThat(time).isLessThan(Duration.ofSeconds(10));
        }
    }

    private static String files(Authority trusted, Authority issuer) {
        var shown = issuer.issue("client", Authority.LOCAL);
        return ", \"trusted-ca-file\": \"%s\", \"cert-file\": \"%s\", \"key-file\": \"%s\""
                .formatted(trusted.own().certificate(), shown.certificate(), shown.key());
    }

    private static RegistryDiscovery open(String scheme, String more) {
        return open(scheme + "127.0.0.1:" + server.server().port(), 3, more);
    }

    private static RegistryDiscovery open(String endpoint, int retries, String more) {
        var config = "{\"endpoints\": [\"" + endpoint + "\"], \"max-unary-retries\": " + retries + more + "}";
        return (RegistryDiscovery) new EtcdDiscoveryProvider().open(new DiscoverySettings(config, "tls", 4002));
    }
}
