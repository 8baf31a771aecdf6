// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.rqlite.disco.testkit.DnsServer;
import org.rqlite.it.fault.Family;

/// Clusters that form by the records of a real DNS server, whatever happens to their nodes.
@Tag("full")
class DnsClusterIT {
    @TempDir
    Path folder;

    /// Both modes hand the same addresses to the node, so one of them stands for both.
    @Test
    void comesBackFromAMoveAndALostDisk() {
        try (var mode = new DnsMode(DnsMode.Records.ADDRESSES_BY_HTTP, DnsServer.Kind.DNSMASQ, false, folder);
                var scenario = new Scenario(mode)) {
            scenario.allAtOnce();
            var moved = scenario.moveAll();
            var wiped = scenario.wipeOne(2);

            System.out.printf("%s: ready after ms moved=%d wiped=%d%n", mode, moved.toMillis(), wiped.toMillis());
        }
    }

    @Tag("alone")
    @ParameterizedTest
    @EnumSource(names = {"ADDRESSES", "SERVICES"})
    void formsInAnyOrderWithOneLateAndADeadAddress(DnsMode.Records records) {
        var seed = Long.getLong("rqlite.seed", System.nanoTime());
        try (var mode = new DnsMode(records, DnsServer.Kind.UNBOUND, true, folder);
                var scenario = new Scenario(mode)) {
            var formed = scenario.apart(Duration.ofSeconds(5), Duration.ofSeconds(20), seed);
            System.out.printf("%s: ready after ms late=%d seed=%d%n", mode, formed.toMillis(), seed);
            assertThat(formed)
                    .as("a dead address holds up nobody, seed=" + seed)
                    .isLessThan(Duration.ofSeconds(30));
        }
    }

    @ParameterizedTest
    @CsvSource({"ADDRESSES_BY_HTTP, IPV6", "SERVICES, IPV6", "ADDRESSES, NAMES"})
    void formsByIpv6AndByNamesOfBothFamilies(DnsMode.Records records, Family family) {
        try (var mode = new DnsMode(records, DnsServer.Kind.UNBOUND, false, family, folder);
                var scenario = new Scenario(mode)) {
            var formed = scenario.allAtOnce();
            System.out.printf("%s: ready after ms formed=%d%n", mode, formed.toMillis());
        }
    }
}
