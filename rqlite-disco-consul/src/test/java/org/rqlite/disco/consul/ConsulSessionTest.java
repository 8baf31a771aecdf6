// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.disco.CheckAndSet;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.api.disco.RegistryDiscovery.Hold;
import org.rqlite.disco.testkit.ConsulServer;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.TakenLog;

/// Real Consuls that make sessions otherwise than a new one does.
@Tag("full")
class ConsulSessionTest {
    private static final String PACKAGE = ConsulSessionTest.class.getPackageName();

    @Test
    void aLongerLeastTtlIsTakenAndTold() {
        try (var server = ConsulServer.startWith("\"session_ttl_min\": \"90s\"");
                var log = new TakenLog(PACKAGE);
                var registry = open(server, "")) {
            assertThat(registry.checkAndSet("leader", Optional.empty(), "one", Hold.LEASED))
                    .isInstanceOf(CheckAndSet.Won.class);

            assertThat(server.ask("GET", "session/list", "")).contains("\"TTL\":\"90s\"");
            assertThat(registry.state().facts().get("lease"))
                    .isInstanceOfSatisfying(
                            Diagnostic.Section.class,
                            lease -> assertThat(lease.facts()).containsEntry("ttl_seconds", Diagnostic.of(90)));
            assertThat(log.lines())
                    .anyMatch(line -> line.startsWith("WARNING")
                            && line.contains("session_ttl_min")
                            && line.contains("up to 180s"));
        }
    }

    @Test
    void inADatacenterThatDoesNotKnowTheAgentTheSessionIsOneOfItsNodes() {
        try (var here = ConsulServer.start();
                var there = ConsulServer.startWith(
                        "\"datacenter\": \"far\", \"retry_join_wan\": [\"" + here.wanAddress() + "\"]")) {
            Eventually.await(
                    Duration.ofSeconds(30),
                    "both know each other",
                    () -> here.ask("GET", "catalog/datacenters", "").contains("far"));
            try (var registry = open(here, ", \"datacenter\": \"far\"")) {
                assertThat(registry.checkAndSet("leader", Optional.empty(), "one", Hold.LEASED))
                        .isInstanceOf(CheckAndSet.Won.class);
            }

            assertThat(there.get("h/leader")).contains("one");
            assertThat(there.ask("GET", "kv/h/leader", "")).contains("\"Session\"");
            assertThat(here.get("h/leader")).isEmpty();
        }
    }

    @Test
    void aTokenWithoutSessionsKeepsKeysByCheckAndSetAloneAndTheLogTellsThePrice() {
        try (var server = ConsulServer.startGuarded("b1a4f5c8-2f5e-4a43-9d1c-6f0c3f0a7d11")) {
            var secret = server.tokenWithoutSessions("h/");
            try (var log = new TakenLog(PACKAGE);
                    var registry = open(server, ", \"token\": \"" + secret + "\"")) {
                assertThat(registry.checkAndSet("leader", Optional.empty(), "one", Hold.LEASED))
                        .isInstanceOf(CheckAndSet.Won.class);
                var seen = registry.read("leader");
                assertThat(registry.checkAndSet("leader", seen, "two", Hold.LEASED))
                        .isInstanceOf(CheckAndSet.Won.class);
                assertThat(registry.checkAndSet("leader", seen, "three", Hold.LEASED))
                        .isEqualTo(new CheckAndSet.Lost());

                assertThat(server.get("h/leader")).contains("two");
                assertThat(log.lines())
                        .filteredOn(line -> line.startsWith("WARNING"))
                        .singleElement()
                        .asString()
                        .contains("Permission denied", "remain if it fails", "session:write");
            }
        }
    }

    private static RegistryDiscovery open(ConsulServer server, String more) {
        var config = "{\"address\": \"127.0.0.1:" + server.server().port() + "\"" + more + "}";
        return ConsulSubject.open(Map.of(), config, "h");
    }
}
