// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// What a node does for its clients.
///
/// @param database runs requests
/// @param backups copies the database
/// @param loads puts another database in its place
/// @param cluster knows the peers
/// @param verification compares the nodes' databases
/// @param running lists and cancels requests
/// @param feeds follows the changes of the database
public record Services(
        Database database,
        Backups backups,
        Loads loads,
        Cluster cluster,
        Verification verification,
        RunningRequests running,
        Feeds feeds) {
    /// Services that refuse to list or cancel requests, and have no feeds.
    ///
    /// @param database runs requests
    /// @param backups copies the database
    /// @param loads puts another database in its place
    /// @param cluster knows the peers
    /// @param verification compares the nodes' databases
    public Services(Database database, Backups backups, Loads loads, Cluster cluster, Verification verification) {
        this(database, backups, loads, cluster, verification, new UntrackedRequests(), Feeds.OFF);
    }
}
