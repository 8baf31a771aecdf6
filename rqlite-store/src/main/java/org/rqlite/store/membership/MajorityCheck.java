// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.rqlite.store.raft.Members;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.TermAsker;
import org.rqlite.store.wait.Polling;

/// Decides whether the cluster can bear a change of members: the voters that answer now must be a majority before it
/// and
/// after it (S21). Any thread; blocks for three seconds at most.
///
/// @param self the id of this node
/// @param terms asks a voter; only one that has its data directory and its log answers
record MajorityCheck(String self, RaftNode raft, AddressBook book, TermAsker terms) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);

    static MajorityCheck of(ClusterMembership.Parts parts) {
        var terms = new Terms(parts.client(), parts.book(), parts.self()::cluster, parts.record());
        return new MajorityCheck(parts.self().id(), parts.raft(), parts.book(), terms);
    }

    /// Why a node must not be removed now.
    ///
    /// @return cause and cure; empty if it may be
    Optional<String> againstRemoving(String id) {
        var before = raft.members().voters();
        var after = before.stream().filter(voter -> !voter.equals(id)).toList();
        if (after.isEmpty()) return Optional.empty(); // refused for a reason of its own
        return objection(before, after, Set.of(self)).map(why -> "cannot remove node " + id + ": " + why);
    }

    /// Why a node that has just asked to join must not be added now.
    ///
    /// @return cause and cure; empty if it may be
    Optional<String> againstAdding(String id, boolean voter) {
        var before = raft.members().voters();
        var after = new ArrayList<>(before);
        after.remove(id);
        if (voter) after.add(id);
        return objection(before, after, Set.copyOf(List.of(self, id))).map(why -> "cannot add node " + id + ": " + why);
    }

    private Optional<String> objection(List<String> before, List<String> after, Set<String> present) {
        var transition = new Members(after, List.of(), before, List.of());
        Set<String> answered = ConcurrentHashMap.newKeySet();
        answered.addAll(present);
        var round = CompletableFuture.allOf(before.stream()
                .filter(id -> !present.contains(id))
                .map(id -> terms.termOf(id, ANSWER_MAX).thenAccept(term -> term.ifPresent(_ -> answered.add(id))))
                .toArray(CompletableFuture<?>[]::new));
        Polling.until(() -> round.isDone() || transition.isMajority(answered::contains), ANSWER_MAX);
        var answering = Set.copyOf(answered);
        return transition.isMajority(answering::contains)
                ? Optional.empty()
                : Optional.of(explain(before, after, answering));
    }

    private String explain(List<String> before, List<String> after, Set<String> answering) {
        var silent = before.stream().filter(id -> !answering.contains(id)).toList();
        var names = silent.stream()
                .map(id -> "node " + id + " at " + book.addressOf(id).orElse("an unknown address"))
                .collect(Collectors.joining(" and "));
        var fault = names + (silent.size() == 1 ? " does not answer" : " do not answer");
        var them = silent.size() == 1 ? "it" : "them";
        if (2 * silent.size() >= before.size())
            return "%s, so the cluster has no majority: start %s, or repair the network".formatted(fault, them);
        return "%s, so only %d of the %d remaining voters would answer, and the cluster would stop: start %s, or remove %s first"
                .formatted(fault, after.stream().filter(answering::contains).count(), after.size(), them, them);
    }
}
