// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.store.StoreException;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.disk.FolderLock;
import org.rqlite.store.disk.NodeFile;

/// A data folder as seen from outside, by whoever looks for what is wrong; changes nothing in it.
///
/// @param holder id of the process that uses it, which may be this one; empty if none does
/// @param node whose folder it is; empty if it is new, or if `node.json` cannot be read
public record FolderState(Optional<String> holder, Optional<Node> node) {
    /// Nothing known.
    public static final FolderState UNKNOWN = new FolderState(Optional.empty(), Optional.empty());

    /// A node as its folder says.
    ///
    /// @param nodeId fixed with the folder
    /// @param incarnation made with the folder
    /// @param clusterId its cluster; empty if it is in none
    public record Node(String nodeId, UUID incarnation, Optional<UUID> clusterId) {}

    /// Looks. A store of this process may be open on the folder.
    ///
    /// @param dataFolder exists
    /// @return as of now
    /// @throws IOException if the folder cannot be read
    public static FolderState read(Path dataFolder) throws IOException {
        var holder = FolderLock.holder(dataFolder);
        try {
            var node = NodeFile.read(dataFolder)
                    .map(file -> new Node(file.nodeId(), file.incarnation(), file.clusterId()));
            return new FolderState(holder, node);
        } catch (DataFolderException | StoreException _) { // a Checkup says why
            return new FolderState(holder, Optional.empty());
        }
    }
}
