// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.disco.testkit.DnsServer;
import org.rqlite.it.cluster.Locks;

/// Three nodes find each other in each discovery mode, by a real server.
class DiscoveryIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ADDRESSES", "SERVICES_BY_HTTP", "consul", "etcd"})
    void threeNodesForm(String way) {
        try (var mode = mode(way);
                var scenario = new Scenario(mode)) {
            System.out.printf(
                    "%s: ready after ms formed=%d%n", way, scenario.allAtOnce().toMillis());
        }
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"ADDRESSES_BY_HTTP, TLS", "SERVICES, MUTUAL", "consul, TLS", "etcd, MUTUAL"})
    void threeNodesFormWithUsersAndTls(String way, Locks.Transport transport) throws IOException {
        var locks = Locks.make(folder);
        try (var mode = mode(way);
                var scenario = new Scenario(mode)) {
            var cluster = scenario.cluster();
            cluster.nodes().forEach(node -> node.flags(Locks.all(mode.flags(cluster), locks.anywhere(transport))));

            var formed = scenario.allAtOnce();

            assertThat(cluster.nodes()).allMatch(node -> node.log().contains("TLS is on port=node"));
            System.out.printf("%s %s: ready after ms formed=%d%n", way, transport, formed.toMillis());
        }
    }

    private Mode mode(String way) {
        return switch (way) {
            case "consul" -> RegistryMode.consul();
            case "etcd" -> RegistryMode.etcd();
            default -> new DnsMode(DnsMode.Records.valueOf(way), DnsServer.Kind.DNSMASQ, false, folder);
        };
    }
}
