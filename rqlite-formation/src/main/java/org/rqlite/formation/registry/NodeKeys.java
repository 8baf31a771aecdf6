// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Formation;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.VersionedValue;

/// Finds the other members through the registry while no leader is known: each then writes where it is to a key of its
/// own, `nodes/ID`, which ends with its process, and reads those of the others. So a cluster whose addresses have all
/// changed comes back by itself. One thread.
final class NodeKeys {
    private static final int PATIENCE = 2; // turns without a leader, a second each

    private final Registry registry;
    private final Supplier<Peer> self;
    private final Formation formation;
    private final HeldKey own;
    private int leaderless;

    NodeKeys(Registry registry, Supplier<Peer> self, Formation formation) {
        this.registry = registry;
        this.self = self;
        this.formation = formation;
        this.own = new HeldKey(registry, key(self.get().id()));
    }

    /// Looks, and writes and reads if the node is without a leader for longer than an election takes.
    void tend() {
        leaderless = formation.knowsLeader() ? 0 : leaderless + 1;
        if (leaderless < PATIENCE) return;
        var _ = own.keep(LeaderEntry.of(self.get()), () -> true); // tried again in the next turn
        for (var id : formation.others()) {
            registry.read(key(id))
                    .or(() -> writtenBefore(id))
                    .map(VersionedValue::value)
                    .flatMap(LeaderEntry::parse)
                    .map(LeaderEntry::raftAddress)
                    .filter(address -> !address.isEmpty())
                    .ifPresent(formation::meet);
        }
    }

    /// Consul 1.21.5 takes keys of letters, digits and `,_./-?&=` alone, and never two dots in a row; but an id is an
    /// address unless it is given.
    static String key(String id) {
        var coded = URLEncoder.encode(id, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replaceAll("(?<![^.])\\.", "%2E"); // at the beginning, and after another
        return "nodes/" + coded.replace('%', '=');
    }

    /// The key of nodes of before, which had the id as it is.
    private Optional<VersionedValue> writtenBefore(String id) {
        var old = "nodes/" + id;
        if (old.equals(key(id))) return Optional.empty();
        try {
            return registry.read(old);
        } catch (DiscoveryException _) { // a store that refuses such a key holds none
            return Optional.empty();
        }
    }
}
