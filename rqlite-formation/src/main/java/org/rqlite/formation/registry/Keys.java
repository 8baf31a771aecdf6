// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import java.util.Optional;
import org.rqlite.api.disco.VersionedValue;
import org.rqlite.disco.config.JsonDocument;

/// Both keys as they were read, one after the other.
///
/// @param cluster the key `cluster`; empty if it is absent
/// @param leader the key `leader`; empty if it is absent
record Keys(Optional<VersionedValue> cluster, Optional<VersionedValue> leader) {
    private static final int VALUE_LENGTH_MAX = 64 << 10;

    /// Reads the value of a key, which anybody may have written; empty if it is too long (I10) or no JSON.
    static Optional<JsonDocument> json(String value) {
        return value.length() > VALUE_LENGTH_MAX ? Optional.empty() : JsonDocument.parse(value);
    }

    /// The entry of the key `cluster`; empty also if it holds something else.
    Optional<ClusterEntry> clusterEntry() {
        return cluster.map(VersionedValue::value).flatMap(ClusterEntry::parse);
    }

    /// The entry of the key `leader`; empty also if it holds something else.
    Optional<LeaderEntry> leaderEntry() {
        return leader.map(VersionedValue::value).flatMap(LeaderEntry::parse);
    }
}
