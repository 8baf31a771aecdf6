// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.store.StoreConfig;

/// What one node of the consensus layer is started with.
///
/// @param folder `DATA/raft`
/// @param uploads where pieces of large requests gather, `DATA/tmp`
/// @param nodeId unique in the cluster
/// @param clusterId the group, if the node belongs to one; started if the folder holds it
/// @param bindHost to listen on
/// @param bindPort to listen on; 0 for a node that has no port
/// @param times of elections and entries
/// @param trigger when to take snapshots (S14)
/// @param memoryBytes the part of the heap that the node may plan with
public record RaftConfig(
        Path folder,
        Path uploads,
        String nodeId,
        Optional<UUID> clusterId,
        String bindHost,
        int bindPort,
        StoreConfig.Raft times,
        StoreConfig.Snapshots trigger,
        long memoryBytes) {
    /// Where Ratis keeps log, term and vote of a group.
    ///
    /// @param folder `DATA/raft`
    /// @param clusterId the group
    /// @return `DATA/raft/<cluster id>/current`
    public static Path logFolder(Path folder, UUID clusterId) {
        return folder.resolve(clusterId.toString()).resolve("current");
    }
}
