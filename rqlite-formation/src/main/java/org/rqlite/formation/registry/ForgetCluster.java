// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import java.util.UUID;
import org.rqlite.api.disco.CheckAndSet;
import org.rqlite.formation.join.JoinTarget;
import org.rqlite.formation.join.PortKind;

/// Lets a registry forget a cluster that is gone for good, so that another may be founded under the same key (K3).
///
/// @param registry the keys
public record ForgetCluster(RegistryCheckup registry) {
    /// What came of it.
    ///
    /// @param done whether the registry is known to forget the cluster
    /// @param text what was done, or why not
    /// @param cure what to do next; may be empty
    public record Outcome(boolean done, String text, String cure) {}

    /// Checks that the cluster is the one named and does not answer, then has its keys end.
    ///
    /// @param cluster the id as the keys say
    /// @return what was done, or why not
    public Outcome run(UUID cluster) {
        var keys = registry.read();
        if (!(keys.cluster() instanceof RegistryCheckup.Cluster.Formed(var id, var _))) {
            return new Outcome(false, "no formed cluster is registered at " + registry.root(), "");
        }
        if (!id.equals(cluster)) {
            return new Outcome(
                    false,
                    "%s belongs to cluster %s, not %s: nothing was changed".formatted(registry.root(), id, cluster),
                    "give the cluster id that the key holds, if that is the cluster that is gone");
        }
        if (keys.leader() instanceof RegistryCheckup.Leader.At leader && answers(leader.address())) {
            return new Outcome(
                    false,
                    "node " + leader.id() + " at " + leader.address() + " answers: nothing was changed",
                    "stop all nodes of that cluster first");
        }
        return switch (registry.forget(cluster)) {
            case CheckAndSet.Won _ ->
                new Outcome(
                        true,
                        registry.root() + " forgets cluster " + id + within()
                                + "; if one of its nodes starts before a new cluster is founded, it"
                                + " registers the old cluster again",
                        "");
            case CheckAndSet.Lost _ ->
                new Outcome(false, "the key changed meanwhile: nothing was changed", "run the command again");
            case CheckAndSet.Unknown(var reason) ->
                new Outcome(
                        false,
                        registry.root() + " may forget cluster " + id + within() + ", but the outcome is unknown: "
                                + reason,
                        "run the command again after that time");
        };
    }

    private String within() {
        return registry.afterlife()
                .map(time -> " within " + time.toSeconds() + " s")
                .orElse(" at once, and a voter with an empty data directory founds a new cluster after 30 s");
    }

    private static boolean answers(String address) {
        return JoinTarget.parse(address)
                .map(target -> PortKind.at(target.address()) != PortKind.SILENT)
                .orElse(false);
    }
}
