// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.nio.file.Path;
import java.util.List;

/// The words in which the log, `/readyz` and `rqlited doctor` report that a cluster cannot elect a leader.
public final class LostMajority {
    private LostMajority() {}

    /// What is missing.
    ///
    /// @param silent id and address of each voter that does not answer
    /// @param voters how many the cluster has
    public static String fault(List<String> silent, int voters) {
        return "%d of %d voters do not answer (%s), so no leader can be elected"
                .formatted(silent.size(), voters, String.join(", ", silent));
    }

    /// What a person can do. Voters that are only cut off may be serving, so a recovery comes last.
    public static String cure(Path dataFolder) {
        return "start them, or repair the network; only if they are gone for good, " + recovery(dataFolder);
    }

    static String recovery(Path dataFolder) {
        return ("list the surviving nodes in %s on each of them and restart them, or stop the only survivor and run"
                        + " \"rqlited recover %s\"")
                .formatted(dataFolder.resolve("raft/peers.json"), dataFolder);
    }
}
