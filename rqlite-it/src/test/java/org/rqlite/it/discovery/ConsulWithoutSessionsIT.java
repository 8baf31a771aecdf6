// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.disco.testkit.ConsulServer;
import org.rqlite.testkit.Eventually;

/// Nodes whose token may write their keys and make no session, as suffices for rqlite.
@Tag("full")
class ConsulWithoutSessionsIT {
    @Test
    void aClusterFormsAndItsKeyFollowsTheLeaderK2() {
        try (var consul = ConsulServer.startGuarded("b1a4f5c8-2f5e-4a43-9d1c-6f0c3f0a7d11")) {
            var config = "{\"address\":\"127.0.0.1:%d\",\"token\":\"" + consul.tokenWithoutSessions("test/") + "\"}";
            var mode = new RegistryMode("consul-kv", config, "test/", consul, consul.server());
            try (var scenario = new Scenario(mode)) {
                scenario.allAtOnce();
                var cluster = scenario.cluster();
                var old = cluster.leader();
                assertThat(mode.names(old.number())).isTrue();

                cluster.crash(old);
                var next = cluster.awaitLeaderOtherThan(old);
                Eventually.await(
                        Duration.ofSeconds(10),
                        () -> "the key names the new leader: " + mode.get("leader"),
                        () -> mode.names(next.number()));
                cluster.restart(old);
                scenario.whole();
            }
        }
    }
}
