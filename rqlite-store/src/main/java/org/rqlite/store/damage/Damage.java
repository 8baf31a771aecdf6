// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.damage;

import java.nio.file.Files;

/// A fault of a data directory, with the cure that is safe for its cluster.
///
/// A backup that is loaded replaces the data of all nodes, and an empty node without `-join` founds a second cluster.
/// So every message about damage takes its advice from here.
///
/// @param fault lower case, no full stop
/// @param cluster as the directory knows it
public record Damage(String fault, KnownCluster cluster) {
    /// What a person can do.
    ///
    /// @return lower case, no full stop
    public String cure() {
        var data = cluster.dataFolder();
        var database = data.resolve("db/db.sqlite");
        if (cluster.id().isEmpty() && !Files.exists(database))
            return "this node holds no data, so empty its data directory";
        var alone = ("\"rqlited recover %s\" makes a new cluster of this node alone from what is still readable, and"
                        + " \"rqlited recover -from FILE %s\" makes one from a database file, such as your latest"
                        + " backup or, if it is intact, %s")
                .formatted(data, data, database);
        if (cluster.others().isEmpty()) return alone;
        return ("the other members hold the same data: once they have a leader, start this node again, or empty its data"
                        + " directory and start it with -join %s; do not load a backup, which would replace the data"
                        + " of all nodes; if they are too few to elect a leader, recover from one of them; only if no"
                        + " other member has the data any more, %s")
                .formatted(String.join(",", cluster.others()), alone);
    }

    /// Fault and cure in one line.
    public String message() {
        return fault + ": " + cure();
    }
}
