// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.Peer;
import org.rqlite.store.LogEnd;
import org.rqlite.store.peer.Answer;

/// Decides from what the nodes in `peers.json` have answered what this one does next (S17).
///
/// @param listed the nodes in the file
/// @param self this node, one of them
/// @param answers by node id, this node's own among them; a node that is silent has none
record Survivors(List<Peer> listed, Peer self, Map<String, Answer.LogIs> answers) {
    /// What a node does next.
    sealed interface Step {
        /// It keeps its data directory as it is, and is or becomes a member of the cluster that has a leader.
        record Stay() implements Step {}

        /// It founds a cluster with the newest log, which is its own; or an empty one if no node has data.
        record Found(Optional<LogEnd> origin) implements Step {}

        /// It sets its data aside and joins the new cluster, which holds all of it.
        record Follow() implements Step {}

        /// It asks again.
        record Wait(String reason) implements Step {}
    }

    /// Decides.
    ///
    /// @param canElect whether the node's cluster has a leader, or enough of its voters answer to elect one
    Step next(boolean canElect) {
        var own = end(self);
        if (canElect) return new Step.Stay();
        if (own.isEmpty() && listed.stream().anyMatch(peer -> end(peer).isPresent())) return new Step.Stay();
        var elsewhere = own.flatMap(this::otherCluster);
        if (elsewhere.isPresent()) return elsewhere.get();
        var silent = listed.stream()
                .filter(peer -> !answers.containsKey(peer.id()))
                .map(Survivors::named)
                .toList();
        if (!silent.isEmpty()) {
            return new Step.Wait("no answer from " + String.join(", ", silent)
                    + ": start every listed node, or take those that are gone out of the file on all nodes");
        }
        var newest = newest();
        if (newest.equals(self)) return new Step.Found(own);
        if (own.isEmpty()) return new Step.Stay();
        return new Step.Wait(named(newest) + " has the newest log and has not created the new cluster yet: it must be"
                + " started with the same file");
    }

    private Optional<Step> otherCluster(LogEnd own) {
        var reasons = new ArrayList<String>();
        for (var peer : listed) {
            var cluster = end(peer).map(LogEnd::cluster).orElse(own.cluster());
            if (cluster.equals(own.cluster())) continue;
            var origin = Optional.ofNullable(answers.get(peer.id()))
                    .flatMap(Answer.LogIs::origin)
                    .filter(log -> log.cluster().equals(own.cluster()));
            if (origin.filter(log -> LogEnd.BY_AGE.compare(log, own) >= 0).isPresent())
                return Optional.of(new Step.Follow());
            reasons.add(named(peer)
                    + (origin.isPresent()
                            ? " has created a new cluster from an older log than this node's"
                            : " belongs to another cluster, " + cluster));
        }
        if (reasons.isEmpty()) return Optional.empty();
        return Optional.of(new Step.Wait(String.join(", ", reasons)
                + ": decide whose data to keep, and empty the data directories of the other nodes"));
    }

    /// Every node must choose the same one. Among equal logs that is the voter with the lowest id.
    private Peer newest() {
        Comparator<Peer> byLog =
                Comparator.comparing(peer -> end(peer).orElse(null), Comparator.nullsFirst(LogEnd.BY_AGE));
        return listed.stream()
                .max(byLog.thenComparing(Peer::voter).thenComparing(Peer::id, Comparator.reverseOrder()))
                .orElseThrow();
    }

    private Optional<LogEnd> end(Peer peer) {
        return Optional.ofNullable(answers.get(peer.id())).flatMap(Answer.LogIs::end);
    }

    private static String named(Peer peer) {
        return "node " + peer.id() + " at " + peer.raftAddress();
    }
}
