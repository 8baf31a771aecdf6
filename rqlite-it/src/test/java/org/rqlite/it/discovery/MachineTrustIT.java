// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.disco.testkit.ConsulServer;
import org.rqlite.disco.testkit.EtcdServer;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;

/// A node whose settings name no CA file trusts what its machine trusts.
@Tag("full")
class MachineTrustIT {
    @TempDir
    Path home;

    @Test
    void consulIsTrustedByTheVariables() throws IOException {
        var authority = Authority.make(home, "private");
        var own = authority.issue("client", Authority.LOCAL);
        try (var consul = ConsulServer.startTls(authority)) {
            formsOnlyWith(
                    authority,
                    "consul-kv",
                    "{'address': '127.0.0.1:%s', 'scheme': 'https', 'tls_config': {'cert_file': '%s', 'key_file': '%s'}}"
                            .formatted(consul.tlsPort(), own.certificate(), own.key()));
        }
    }

    @Test
    void etcdIsTrustedByTheVariables() throws IOException {
        var authority = Authority.make(home, "private");
        var own = authority.issue("client", Authority.LOCAL);
        try (var etcd = EtcdServer.startTls(authority)) {
            formsOnlyWith(
                    authority,
                    "etcd-kv",
                    "{'endpoints': ['https://127.0.0.1:%s'], 'cert-file': '%s', 'key-file': '%s'}"
                            .formatted(etcd.server().port(), own.certificate(), own.key()));
        }
    }

    private void formsOnlyWith(Authority authority, String mode, String config) throws IOException {
        var empty = Files.createDirectory(home.resolve("empty")).toString();
        var other = Authority.make(home, "other").own().certificate().toString();
        try (var cluster = TestCluster.create(
                ClusterSpec.of(1).with("-disco-mode", mode, "-disco-config", config.replace('\'', '"')))) {
            var node = cluster.node(1);
            node.environment(Map.of("SSL_CERT_FILE", other, "SSL_CERT_DIR", empty));
            node.launch();
            Eventually.await(
                    Duration.ofMinutes(1),
                    node::log,
                    () -> node.log().contains("the issuer CN=private is not trusted"));
            assertThat(node.log()).contains("SSL_CERT_FILE=" + other);
            node.terminate();

            node.environment(
                    Map.of("SSL_CERT_FILE", authority.own().certificate().toString()));
            node.launch();

            cluster.awaitReady();
        }
    }
}
