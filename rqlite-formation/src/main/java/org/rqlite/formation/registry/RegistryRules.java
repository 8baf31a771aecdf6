// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.api.Formation.LoneFounding;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.VersionedValue;

/// Decides by the keys alone what a node does next (K1-K4). Knows no network and no clock, so a test can walk through
/// all that may happen.
///
/// A cluster is made only after the registry has said that it is formed. So there is never a group to delete: a node
/// that dies on the way finds its own name in the key and goes on, for its cluster's id follows from its disk.
///
/// @param self this node; a voter may found
/// @param own the cluster that this node can found
/// @param root `-disco-key`, for messages
record RegistryRules(Peer self, LoneFounding own, String root) {
    /// How long a claim must stand before it counts: a member of an older cluster looks more often (K3).
    static final Duration SETTLING = Duration.ofSeconds(3);

    /// The same while the key `leader` names this node: rqlite's leaders write it each ten seconds, and nothing else.
    static final Duration SETTLING_OVER_LEADER = Duration.ofSeconds(15);

    /// After this time nobody is behind a claim any more: it has no lease, or one that is long.
    static final Duration ABANDONED = Duration.ofSeconds(30);

    private static final int SHOWN = 300;

    /// A claim that this process has won.
    ///
    /// @param version of the key
    /// @param age since when it stands
    record Claimed(long version, Duration age) {}

    /// The entry that this node writes for its own founding.
    ClusterEntry entry(ClusterEntry.State state) {
        return new ClusterEntry(own.clusterId(), self.id(), own.incarnation(), state);
    }

    /// What a node in no cluster does.
    ///
    /// @param keys as read just now
    /// @param claimed what this process has won; empty if nothing
    /// @param unchanged how long this process has seen the key `cluster` as it is
    Action outside(Keys keys, Optional<Claimed> claimed, Duration unchanged) {
        if (keys.cluster().isEmpty()) return unclaimed(keys);
        var entry = keys.clusterEntry();
        if (entry.isEmpty()) {
            return later(says(ClusterEntry.KEY, keys.cluster())
                    + ", which is not a valid cluster entry: delete it, or choose another"
                    + " -disco-key if another application uses it");
        }
        var mine = entry.get().clusterId().equals(own.clusterId());
        return switch (entry.get().state()) {
            case FOUNDING -> mine ? claimed(keys, claimed) : founding(keys, entry.get(), unchanged);
            case FORMED -> mine && !leadsElsewhere(keys) ? new Action.Found() : formed(keys, entry.get());
        };
    }

    /// What a node does that a cluster has begun to let in: its leader was gone before the node was a member.
    ///
    /// @param cluster the only one that it may join
    /// @param keys as read just now
    Action admitted(UUID cluster, Keys keys) {
        return leader(keys)
                .orElseGet(
                        () -> later("cluster " + cluster + ", which this node has begun to join, has no leader now"));
    }

    /// What a member of a cluster does, leader or not (K3, K4).
    ///
    /// @param cluster its own
    /// @param cell the key `cluster` as read just now
    Action inside(UUID cluster, Optional<VersionedValue> cell) {
        if (cell.isEmpty()) return new Action.Restore(cell, "the key " + key(ClusterEntry.KEY) + " was lost");
        var entry = cell.map(VersionedValue::value).flatMap(ClusterEntry::parse);
        if (entry.isEmpty()) {
            return new Action.Restore(cell, "the key " + key(ClusterEntry.KEY) + " did not hold a valid cluster entry");
        }
        var named = entry.get().clusterId();
        return switch (entry.get().state()) {
            case FOUNDING ->
                new Action.Restore(
                        cell, "node " + entry.get().founder() + " was about to found a second cluster " + named);
            case FORMED ->
                named.equals(cluster)
                        ? new Action.Keep()
                        : new Action.Stop("this node belongs to cluster %s, the key %s names cluster %s: give this node"
                                        .formatted(cluster, key(ClusterEntry.KEY), named)
                                + " the -disco-key of its own cluster; or, if that other cluster is not wanted, stop its"
                                + " nodes, delete the key and start this node again; this node's data is unchanged");
        };
    }

    /// What a member does instead of stopping, if the key `cluster` names the cluster that its own was recovered from
    /// (K4). A leader that keeps its key shows that the old cluster works, and that the recovery was a mistake.
    ///
    /// @param predecessor that cluster
    /// @param keys as read just now
    /// @param waited how long this process has seen the key name another cluster
    /// @return empty if the member must stop
    Optional<Action> recovered(UUID predecessor, Keys keys, Duration waited) {
        if (keys.clusterEntry()
                .filter(entry -> entry.clusterId().equals(predecessor))
                .isEmpty()) return Optional.empty();
        var named = "the key %s names cluster %s, from which this node's cluster was recovered"
                .formatted(key(ClusterEntry.KEY), predecessor);
        if (!isTaken(keys)) return Optional.of(new Action.Restore(keys.cluster(), named));
        if (waited.compareTo(ABANDONED) >= 0) return Optional.empty();
        return Optional.of(later("%s: waiting for the key %s to expire; if it is still there after %ds, this node stops"
                .formatted(named, key(LeaderEntry.KEY), ABANDONED.toSeconds())));
    }

    /// What there is to know of a leader that cannot be joined: key, value and cure.
    String remark(Keys keys) {
        return says(LeaderEntry.KEY, keys.leader()) + "; if that cluster is gone for good, "
                + keys.clusterEntry()
                        .filter(entry -> entry.state() == ClusterEntry.State.FORMED)
                        .map(this::forget)
                        .orElse("delete the key");
    }

    private Action unclaimed(Keys keys) {
        if (!isTaken(keys)) {
            return self.voter()
                    ? new Action.Claim(keys.cluster())
                    : later("no cluster is registered at " + root + " yet, and a read replica cannot found one");
        }
        return leader(keys)
                .orElseGet(() -> later(says(LeaderEntry.KEY, keys.leader())
                        + ", which is not the address of a leader: delete it if no cluster uses it"));
    }

    /// A claim changes by check-and-set alone, so whoever takes it over, one cluster comes of it.
    private Action founding(Keys keys, ClusterEntry entry, Duration unchanged) {
        if (self.voter() && unchanged.compareTo(ABANDONED) >= 0) return new Action.Claim(keys.cluster());
        return later(
                "node " + entry.founder() + " is founding the cluster, according to the key " + key(ClusterEntry.KEY)
                        + "; if it does not finish, another voter takes over after " + ABANDONED.toSeconds() + "s");
    }

    private Action claimed(Keys keys, Optional<Claimed> claimed) {
        var cell = keys.cluster().orElseThrow();
        var won = claimed.filter(claim -> claim.version() == cell.version());
        if (won.isEmpty()) return new Action.Claim(keys.cluster()); // of an earlier life, or its answer was lost
        if (leadsElsewhere(keys)) return later("a leader has registered meanwhile: " + remark(keys));
        var settling = keys.leaderEntry().isPresent() ? SETTLING_OVER_LEADER : SETTLING;
        var left = settling.minus(won.get().age());
        return left.isPositive() ? new Action.Settle(left) : new Action.Declare(cell);
    }

    private Action formed(Keys keys, ClusterEntry entry) {
        return leader(keys)
                .orElseGet(() -> later("cluster " + entry.clusterId() + " at " + root + " has no leader now: "
                        + says(ClusterEntry.KEY, keys.cluster())
                        + keys.leader()
                                .map(_ -> ", " + key(LeaderEntry.KEY)
                                        + " names this node itself, which has lost its data")
                                .orElse("")
                        + "; if that cluster is gone for good, " + forget(entry)));
    }

    private String forget(ClusterEntry entry) {
        return "run rqlited doctor -forget-cluster " + entry.clusterId() + " with this node's -disco flags";
    }

    private boolean leadsElsewhere(Keys keys) {
        if (!isTaken(keys)) return false;
        return keys.leaderEntry()
                .filter(leader -> leader.id().equals(self.id()))
                .isEmpty();
    }

    /// Whether the key `leader` names anybody but this very node: that is in no cluster, so its name there is of the
    /// past.
    private boolean isTaken(Keys keys) {
        if (keys.leader()
                .map(VersionedValue::value)
                .filter(value -> !value.isEmpty())
                .isEmpty()) return false;
        return keys.leaderEntry().filter(this::isSelf).isEmpty();
    }

    private boolean isSelf(LeaderEntry leader) {
        return leader.id().equals(self.id()) && leader.raftAddress().equals(self.raftAddress());
    }

    private Optional<Action> leader(Keys keys) {
        return keys.leaderEntry().filter(leader -> !isSelf(leader)).map(leader -> new Action.Join(leader.address()));
    }

    /// A key and the beginning of its value, which anybody may have written.
    private String says(String name, Optional<VersionedValue> cell) {
        var value = cell.map(VersionedValue::value).orElse("").replaceAll("\\p{Cntrl}", " ");
        return "the key " + key(name) + " says " + (value.length() > SHOWN ? value.substring(0, SHOWN) + "…" : value);
    }

    private String key(String name) {
        return root + "/" + name;
    }

    private static Action later(String reason) {
        return new Action.Await(reason);
    }
}
