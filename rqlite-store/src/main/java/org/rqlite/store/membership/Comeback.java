// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.rqlite.api.Formation.JoinOutcome;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.raft.Members;
import org.rqlite.store.raft.RaftNode;

/// Lets a node know that it was removed while it was away: the leader refuses its HELLO. A reaped node then
/// joins again. Any thread.
final class Comeback {
    private static final System.Logger LOG = System.getLogger(Comeback.class.getName());
    private static final String REAPED = "this node was reaped, because it did not answer for too long";
    private static final String REMOVED = "this node was removed from the cluster while it was away";
    private static final Duration JOIN = Duration.ofSeconds(60);
    private static final Duration TOLD_AGE_MAX = Duration.ofSeconds(30); // above the interval of HELLO
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private final ClusterMembership.Parts parts;
    private final RaftNode raft;
    private final BiFunction<String, Duration, JoinOutcome> join;
    private final AtomicBoolean joining = new AtomicBoolean();
    private volatile Optional<Told> told = Optional.empty();

    private record Told(String text, long nanos) {}

    /// @param join joins through the node at an address
    Comeback(ClusterMembership.Parts parts, BiFunction<String, Duration, JoinOutcome> join) {
        this.parts = parts;
        this.raft = parts.raft();
        this.join = join;
    }

    /// The leader's answer to the HELLO of a former member; empty for any other.
    Optional<Answer> refusal(Greeting from) {
        var id = from.member().id();
        if (!raft.isReadyLeader()
                || !from.cluster().equals(raft.cluster())
                || raft.members().contains(id)
                || raft.applied().member(id).isPresent()) return Optional.empty();
        return Optional.of(new Answer.Refused(Reaper.wasReaped(raft, from.member()) ? REAPED : REMOVED));
    }

    /// Takes an answer to this node's HELLO. A node that is joining for the first time is refused too, and knows
    /// why.
    void heard(Heard heard) {
        if (!(heard.answer() instanceof Answer.Refused(var reason))
                || raft.members().equals(Members.NONE)
                || hasLeader()) return;
        if (reason.equals(REAPED) && !parts.upkeep().stopsWhenRemoved()) {
            if (joining.compareAndSet(false, true))
                Thread.ofVirtual()
                        .name("comeback")
                        .start(() -> joinAgain(heard.from().member().raftAddress()));
        } else if (reason.equals(REAPED) || reason.equals(REMOVED)) {
            say(reason + ": it keeps its data, and joins again if it is started with -join or -disco-mode");
        }
    }

    private void joinAgain(String leader) {
        try {
            switch (join.apply(leader, JOIN)) {
                case JoinOutcome.Joined _ -> LOG.log(Level.INFO, REAPED + ", and has joined again");
                case JoinOutcome.Refused(var why) -> say(REAPED + ", and cannot join again: " + why);
                case JoinOutcome.Unreachable(var why) -> say(REAPED + ", and cannot join again: " + why);
                case JoinOutcome.NoLeader _ -> {} // the next leader refuses the next HELLO
            }
        } finally {
            joining.set(false);
        }
    }

    private void say(String text) {
        if (told.filter(last -> last.text().equals(text)).isEmpty()) LOG.log(Level.WARNING, text);
        told = Optional.of(new Told(text, System.nanoTime()));
    }

    /// This node is a member again.
    void joined() {
        told = Optional.empty();
    }

    /// Why this node is no member. A refusal may come late or from a deposed leader, so it counts only while no
    /// leader treats this node as a member.
    Optional<String> absence() {
        return told.filter(last -> System.nanoTime() - last.nanos() < TOLD_AGE_MAX.toNanos() && !hasLeader())
                .map(Told::text);
    }

    // a learner never forgets its last leader
    private boolean hasLeader() {
        return raft.isLeader()
                || (raft.leaderId().isPresent()
                        && raft.view()
                                .sinceContact()
                                .filter(time -> time.compareTo(SILENCE) < 0)
                                .isPresent());
    }
}
