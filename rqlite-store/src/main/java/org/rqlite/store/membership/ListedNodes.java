// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.rqlite.api.Formation.Roll;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.peer.Greeting;

/// The nodes on this node's list, as they last answered (I7).
///
/// Enough nodes to found a cluster are no proof that there is none: its members may be down, or have lost their disks
/// and with them what they knew of its founding. One member that answers is enough to wait for the others, until it
/// answers that it belongs to no cluster, or this process ends. Any thread may call.
final class ListedNodes {
    private static final int NODES_MAX = 1024; // (I10)

    private final Map<String, Greeting> answered = new TreeMap<>(); // guarded by this; by node id
    private Roll roll = new Roll(0, List.of(), List.of()); // guarded by this
    private String hopeless = ""; // guarded by this

    /// Takes down what a node answered that this one was told of. Who merely calls does not count: it may be left
    /// over from a cluster that a person has given up.
    synchronized void note(Greeting from) {
        var id = from.member().id();
        if (answered.size() < NODES_MAX || answered.containsKey(id)) answered.put(id, from);
    }

    /// Takes down what a member says that nobody leads.
    ///
    /// @param why its cluster can have no leader any more; empty if it can
    synchronized void note(Greeting from, String why) {
        note(from);
        hopeless = why;
    }

    /// Takes down a node that has got this node's consent: it may found a cluster with it, and be on no list here yet.
    synchronized void noteSeeker(Greeting from) {
        if (!answered.containsKey(from.member().id())) note(from);
    }

    /// Takes down what a look at the list has shown.
    synchronized void note(Roll latest) {
        roll = latest;
    }

    /// Whose consent a founding takes. A node that has ever answered is among them, even if it has stopped since.
    ///
    /// @param self this node
    /// @param expect its flag `-bootstrap-expect`
    synchronized Canvass canvass(Member self, int expect) {
        var others = answered.values().stream()
                .map(Greeting::member)
                .filter(member -> !member.id().equals(self.id()))
                .map(Member::raftAddress)
                .toList();
        var unanimous = Roll.allowsTwoFoundings(expect, Math.max(roll.size(), others.size() + 1));
        var addresses = new TreeSet<>(others);
        if (unanimous) addresses.addAll(roll.answering());
        addresses.remove(self.raftAddress());
        return new Canvass(List.copyOf(addresses), unanimous, roll.stalled());
    }

    /// What to wait for instead of founding a cluster.
    ///
    /// @return one line for people; empty if no node belongs to any cluster
    synchronized Optional<String> waitingFor() {
        return answered.values().stream()
                .filter(from -> from.cluster().isPresent())
                .findFirst()
                .map(from -> !hopeless.isEmpty()
                        ? hopeless
                        : "waiting for a leader of cluster %s, which node %s at %s belongs to: start its other members"
                                .formatted(
                                        from.cluster().orElseThrow(),
                                        from.member().id(),
                                        from.member().raftAddress()));
    }
}
