// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rqlite.it.cluster.LyingProxy.Lie;
import org.rqlite.testkit.Eventually;

/// A check that finds nothing proves nothing: lies to the clients must be found out by the same clients and the same
/// checks that find nothing in [FaultRunIT].
@Tag("full")
class PlantedFaultIT {
    private static final int CLIENTS = 16;
    private static final int ROUNDS = 5;
    private static final Duration ROUND = Duration.ofSeconds(3);

    @ParameterizedTest
    @EnumSource(Lie.class)
    void clientsThatAreLiedToFindOut(Lie lie) {
        var proxies = new ArrayList<LyingProxy>();
        try (var cluster = TestCluster.start(3)) {
            for (var node : cluster.nodes()) {
                proxies.add(LyingProxy.start(node.api(), lie));
                node.clientsVia(proxies.getLast().address());
            }

            assertThatThrownBy(() -> run(cluster, lie))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageMatching("(?s)" + lie + " round \\d: (register|list|bank).*");
        } finally {
            proxies.forEach(LyingProxy::close);
        }
    }

    private static void run(TestCluster cluster, Lie lie) {
        try (var workload = Workload.start(cluster, CLIENTS, 1, lie.name())) {
            for (var round = 0; round < ROUNDS; round++) {
                Eventually.pause(ROUND);
                workload.checkEpoch("round " + round);
            }
        }
    }
}
