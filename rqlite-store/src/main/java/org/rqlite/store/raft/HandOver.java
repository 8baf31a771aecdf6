// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.apply.StateMachine;
import org.rqlite.store.propose.Proposer;
import org.rqlite.store.raft.MembershipException.Kind;
import org.rqlite.store.wait.Polling;

/// Hands leadership over (Ongaro §3.10) to a voter that has just shown that it keeps up. Ratis would wait for any other
/// until the time is over, and take no write meanwhile. On the leader; any thread; blocks.
record HandOver(
        RaftConfig config, Proposer proposer, StateMachine apply, Appenders appenders, MembershipChanges changes) {
    private static final Duration IN_FLIGHT_MAX = Duration.ofSeconds(1);

    /// As [RaftNode#transferTo].
    void to(Optional<String> named, Group group, Duration timeout) throws MembershipException {
        if (named.equals(Optional.of(config.nodeId()))) return;
        var deadline = System.nanoTime() + timeout.toNanos();
        var successor = successor(group, candidates(group, named), timeout);
        proposer.hold(); // nothing is in flight then, so nothing is of unknown fate (S9)
        try {
            Polling.until(() -> !proposer.hasEntriesInFlight(), IN_FLIGHT_MAX);
            changes.transfer(group, successor, Polling.left(deadline));
        } finally {
            if (!group.division().getInfo().isLeader()) proposer.giveUp("leadership was handed over");
            proposer.release();
        }
    }

    private List<String> candidates(Group group, Optional<String> named) throws MembershipException {
        var others = group.members().voters().stream()
                .filter(id -> !id.equals(config.nodeId()))
                .toList();
        if (named.isPresent() && !others.contains(named.get()))
            throw new MembershipException(Kind.REFUSED, "node " + named.get() + " is not a voter");
        if (others.isEmpty()) throw new MembershipException(Kind.REFUSED, "cannot find peer"); // as rqlite says it
        return named.map(List::of).orElse(others);
    }

    /// Writes go on during this wait, which is as long as the one after which a silent leader is replaced.
    private String successor(Group group, List<String> candidates, Duration timeout) throws MembershipException {
        var times = config.times();
        var patience = Collections.min(List.of(timeout, times.heartbeatTimeout().plus(times.electionTimeout())));
        var begun = System.nanoTime();
        var last = group.lastEntry().map(TermIndex::index).orElse(-1L);
        ask(group, candidates);
        Polling.until(
                () -> !group.division().getInfo().isLeader()
                        || keepingUp(group, candidates, last, begun).isPresent(),
                patience);
        var successor = keepingUp(group, candidates, last, begun);
        if (successor.isPresent()) return successor.get();
        if (!group.division().getInfo().isLeader()) throw new MembershipException(Kind.NOT_LEADER, "not leader");
        var who = candidates.size() == 1 ? "node " + candidates.getFirst() : "each of the other voters";
        throw new MembershipException(
                Kind.REFUSED,
                "%s does not answer or lags behind, so node %s stays the leader: see /nodes, and try again later"
                        .formatted(who, config.nodeId()));
    }

    /// Ratis learns how far a follower is from its answers to entries alone. So it does not know that of one that has
    /// restarted while nothing was written.
    private void ask(Group group, List<String> candidates) {
        candidates.forEach(appenders::sendHeartbeat);
        if (Followers.of(group.division()).stream().allMatch(follower -> follower.matchIndex() >= 0)) return;
        apply.applied()
                .record()
                .ifPresent(record -> proposer.propose(new Entry.LevelRaised(record.featureLevel()))); // changes nothing
    }

    /// Of the candidates that have an entry and have answered since a moment, the one with the longest log.
    private static Optional<String> keepingUp(Group group, List<String> candidates, long index, long sinceNanos) {
        var millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
        return Followers.of(group.division()).stream()
                .filter(follower -> candidates.contains(follower.id()))
                .filter(follower -> follower.matchIndex() >= index && follower.silentMillis() < millis)
                .max(Comparator.comparingLong(Followers.Follower::matchIndex))
                .map(Followers.Follower::id);
    }
}
