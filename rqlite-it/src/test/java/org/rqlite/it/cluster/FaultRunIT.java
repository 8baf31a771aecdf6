// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.fault.SmallDisk;
import org.rqlite.testkit.Tier;

/// Sixteen clients of three nodes under faults of every kind: nothing acknowledged is lost, nothing is stale, nothing
/// is there twice, and in the end all nodes hold the same (I1, I2, I4, A7, S9). Four more clients run transactions
/// through the JDBC driver, which are serializable and whose outcomes are all known.
///
/// The quick tier draws six kinds of fault, and the full tier goes through all of them. Disks get full only where the
/// user may mount a tmpfs.
///
/// `-Drqlite.faults=1000` for the long form, `-Drqlite.seed=` to draw the same faults again,
/// `-Drqlite.fault-kinds=PAUSE` to look into one kind.
class FaultRunIT {
    @Test
    void threeNodesBehindProxiesLoseNothingI1(@TempDir Path folder) throws IOException {
        var spec = ClusterSpec.of(3).withClocks().withFrequentSnapshots();
        if (SmallDisk.mayMount(folder)) spec = spec.onSmallDisks(192);
        try (var cluster = TestCluster.start(spec.with(FaultRun.locks(folder)))) {
            FaultRun.run("faults, 3 nodes", cluster, Integer.getInteger("rqlite.faults", Tier.choose(6, 24)));
        }
    }
}
