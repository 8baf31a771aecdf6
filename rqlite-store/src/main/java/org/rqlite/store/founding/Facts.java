// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.founding;

import java.util.Optional;
import java.util.UUID;

/// What the rest of the node knows at the moment of an event, read under the same lock.
///
/// @param cluster the cluster that the node belongs to (`node.json`)
/// @param knowsLeader whether a leader is known
/// @param otherCluster what is known of a cluster that other nodes belong to, for people; empty if there is
///     none, and while this node founds one alone
public record Facts(Optional<UUID> cluster, boolean knowsLeader, Optional<String> otherCluster) {
    /// Belongs to no cluster and knows of none.
    public static final Facts NONE = new Facts(Optional.empty(), false);

    /// Facts of a node that knows of no other cluster.
    ///
    /// @param cluster the cluster that the node belongs to
    /// @param knowsLeader whether a leader is known
    public Facts(Optional<UUID> cluster, boolean knowsLeader) {
        this(cluster, knowsLeader, Optional.empty());
    }
}
