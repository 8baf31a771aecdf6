// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.room;

/// What the disk of one node has left.
///
/// @param node its id
/// @param freeBytes that the node may still write
/// @param reserveBytes that it keeps for upkeep (`-disk-reserve`); 0 for none
public record DiskRoom(String node, long freeBytes, long reserveBytes) {
    /// Whether the database may not grow.
    ///
    /// @param already whether that was so before: then there must be an eighth more, or each snapshot would end
    ///     and begin it
    boolean isLow(boolean already) {
        return freeBytes < reserveBytes + (already ? reserveBytes / 8 : 0);
    }
}
