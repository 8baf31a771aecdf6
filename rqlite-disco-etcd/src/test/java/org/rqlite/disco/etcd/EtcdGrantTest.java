// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.disco.CheckAndSet;
import org.rqlite.api.disco.DiscoverySettings;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.api.disco.RegistryDiscovery.Hold;
import org.rqlite.disco.testkit.EtcdServer;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.TakenLog;

/// Real etcds that grant logins and leases otherwise than they were asked for.
@Tag("full")
class EtcdGrantTest {
    private static final String PACKAGE = EtcdGrantTest.class.getPackageName();

    @Test
    void aLoginThatNobodyAsksForIsNotUsedUntilSomebodyDoes() {
        try (var server = EtcdServer.start();
                var log = new TakenLog(PACKAGE);
                var registry = open(server, ", \"username\": \"user\", \"password\": \"secret\"")) {
            assertThat(registry.checkAndSet("leader", Optional.empty(), "one", Hold.LEASED))
                    .isInstanceOf(CheckAndSet.Won.class);
            assertThat(registry.await("leader", Optional.empty(), Duration.ofSeconds(10)))
                    .isPresent();
            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith("WARNING"))
                    .containsExactly(
                            "WARNING: authentication is not enabled in etcd: username and password are not used");

            server.guard();

            assertThatThrownBy(() -> registry.read("leader")).hasMessageContaining("user name is empty");
            assertThat(registry.checkAndSet("leader", registry.read("leader"), "two", Hold.LEASED))
                    .isInstanceOf(CheckAndSet.Won.class);
        }
    }

    @Test
    void aLeaseThatIsLongerThanAskedForIsTold() {
        try (var server = EtcdServer.startWith("--election-timeout", "20000");
                var log = new TakenLog(PACKAGE);
                var registry = open(server, "")) {
            Eventually.await(
                    Duration.ofMinutes(1),
                    "etcd grants leases",
                    () -> server.ask("lease/grant", "{\"TTL\":1}").contains("\"TTL\":\"30\""));
            assertThat(registry.checkAndSet("leader", Optional.empty(), "one", Hold.LEASED))
                    .isInstanceOf(CheckAndSet.Won.class);

            assertThat(registry.state().facts().get("lease"))
                    .isInstanceOfSatisfying(
                            Diagnostic.Section.class,
                            lease -> assertThat(lease.facts()).containsEntry("ttl_seconds", Diagnostic.of(30)));
            assertThat(log.lines())
                    .anyMatch(line -> line.startsWith("WARNING") && line.contains("no lease shorter than 30s"));
        }
    }

    private static RegistryDiscovery open(EtcdServer server, String more) {
        var config = "{\"endpoints\": [\"127.0.0.1:" + server.server().port() + "\"]" + more + "}";
        return (RegistryDiscovery) new EtcdDiscoveryProvider().open(new DiscoverySettings(config, "mine", 4002));
    }
}
