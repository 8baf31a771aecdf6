// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// As [FaultRunIT], on five nodes each of which is a host of its own; the short form strikes once with each kind of
/// fault.
@Tag("full")
class FaultRunOfFiveIT {
    @Test
    void fiveNodesInNamespacesLoseNothingI1(@TempDir Path folder) throws IOException {
        var spec =
                ClusterSpec.of(5).inNamespaces().onSmallDisks(192).withClocks().withFrequentSnapshots();
        try (var cluster = TestCluster.start(spec.with(FaultRun.locks(folder)))) {
            FaultRun.run("faults, 5 nodes", cluster, Integer.getInteger("rqlite.faults", 11));
        }
    }
}
