// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.util.Locale;
import java.util.Set;

/// What a user may be allowed, as rqlite 10 has it.
public enum Permission {
    /// Writing.
    EXECUTE,
    /// Reading.
    QUERY,
    /// Replacing the database, and running SQL text.
    LOAD,
    /// Copying the database.
    BACKUP,
    /// Seeing what a node tells about itself.
    STATUS,
    /// Asking whether a node is ready.
    READY,
    /// Founding a cluster, or joining one.
    JOIN,
    /// Joining as a learner.
    JOIN_READ_ONLY,
    /// The same by its newer name.
    JOIN_READ_REPLICA,
    /// Taking a node out of the cluster.
    REMOVE,
    /// Upkeep: snapshots, and comparing the nodes' databases.
    SNAPSHOT,
    /// Asking who leads, and having it step down.
    LEADER_OPS,
    /// Fetching the console's page.
    UI;

    /// Each of them lets a learner join.
    public static final Set<Permission> JOINING = Set.of(JOIN, JOIN_READ_ONLY, JOIN_READ_REPLICA);

    /// All of them are needed to list running requests, whose SQL text can contain data.
    public static final Set<Permission> LISTING = Set.of(STATUS, QUERY);

    /// All of them are needed to cancel a request.
    public static final Set<Permission> CANCELLING = Set.of(STATUS, EXECUTE);

    /// As the credentials file has it, such as `leader-ops`.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
