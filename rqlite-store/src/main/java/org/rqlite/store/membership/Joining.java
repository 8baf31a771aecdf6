// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.rqlite.api.Formation.JoinOutcome;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.wait.Polling;

/// This node's side of JOIN.
///
/// JOIN is asked twice. The first time this node is in no group: the leader looks at it, and removes an earlier
/// life of it (S1), which must be gone before the group is made here. Only then this node makes the silent
/// group (F5) and asks again, and the leader adds it.
final class Joining {
    private static final System.Logger LOG = System.getLogger(Joining.class.getName());
    private static final int HOPS_MAX = 10;
    private static final Duration RECENT = Duration.ofMillis(250); // as long as a turn of those that look first

    private final Self self;
    private final FoundingHost founding;
    private final AddressBook book;
    private final ListedNodes listed;
    private final PeerClient client;
    private final Introductions introductions;
    private final BooleanSupplier isMember;

    /// @param isMember whether a leader is known, and a configuration with this node in it
    Joining(
            Self self,
            FoundingHost founding,
            AddressBook book,
            ListedNodes listed,
            PeerClient client,
            Introductions introductions,
            BooleanSupplier isMember) {
        this.self = self;
        this.founding = founding;
        this.book = book;
        this.listed = listed;
        this.client = client;
        this.introductions = introductions;
        this.isMember = isMember;
    }

    /// Joins through the node at an address; blocks for at most `timeout`.
    JoinOutcome join(String address, Duration timeout) {
        var deadline = System.nanoTime() + timeout.toNanos();
        try {
            var target = address;
            for (var hop = 0; hop <= HOPS_MAX; hop++) {
                var heard = hop == 0 ? introduced(target, deadline) : introductions.ask(target, Polling.left(deadline));
                if (!(heard.answer() instanceof Answer.Meta meta)) {
                    return new JoinOutcome.Unreachable("the node at " + target + " answered " + heard.answer());
                }
                book.note(heard.from());
                listed.note(heard.from());
                if (heard.from().cluster().isEmpty()) return new JoinOutcome.NoLeader();
                if (meta.leader().isEmpty()) return leaderless(target, heard.from(), deadline);
                var leader = meta.leader().get();
                if (leader.id().equals(heard.from().member().id())) return join(target, heard.from(), deadline);
                if (leader.raftAddress().isEmpty()) return new JoinOutcome.NoLeader();
                target = leader.raftAddress();
            }
            return new JoinOutcome.Unreachable("max redirects exceeded");
        } catch (PeerException e) {
            return outcome(e);
        }
    }

    /// A member that nobody leads lets nobody in, but may know that nobody ever will.
    private JoinOutcome leaderless(String address, Greeting from, long deadline) throws PeerException {
        if (self.cluster().isPresent()) return new JoinOutcome.NoLeader();
        var outcome = ask(address, deadline).orElseGet(JoinOutcome.NoLeader::new);
        listed.note(from, outcome instanceof JoinOutcome.Refused(var reason) ? reason : "");
        return outcome;
    }

    private Heard introduced(String address, long deadline) throws PeerException {
        var looked = introductions.looked(address, RECENT);
        return looked.isPresent() ? looked.get() : introductions.ask(address, Polling.left(deadline));
    }

    private JoinOutcome join(String leader, Greeting from, long deadline) throws PeerException {
        var cluster = from.cluster().orElseThrow();
        var mine = self.cluster();
        if (mine.isPresent() && !mine.get().equals(cluster)) {
            return new JoinOutcome.Refused(
                    ("already member of another cluster: this node belongs to %s, the node at %s to %s;"
                                    + " to move this node, give it an empty data directory, after a backup if no other"
                                    + " node has its data")
                            .formatted(mine.get(), leader, cluster));
        }
        if (from.member().id().equals(self.id()) && isSelf(from.member())) return joined(cluster, deadline);
        if (mine.isEmpty()) {
            var looked = ask(leader, deadline);
            if (looked.isPresent()) return looked.get();
        }
        // of a member that was removed, too: its part in the group has ended and is opened anew
        var denied = founding.admit(cluster);
        if (denied.isPresent()) return new JoinOutcome.Refused(denied.get());
        book.note(from);
        book.publish(); // the part of the log that a crash leaves may name no other member
        var added = ask(leader, deadline);
        return added.isPresent() ? added.get() : joined(cluster, deadline);
    }

    /// Asks for membership; empty if the leader did what it had to.
    private Optional<JoinOutcome> ask(String leader, long deadline) throws PeerException {
        var question = new Question.Join(self.member().voter());
        return switch (client.ask(leader, question, Polling.left(deadline)).answer()) {
            case Answer.Done _ -> Optional.empty();
            case Answer.Refused(var reason) -> Optional.of(new JoinOutcome.Refused(reason));
            case Answer.NotLeader _ -> Optional.of(new JoinOutcome.NoLeader());
            case Answer answer ->
                Optional.of(new JoinOutcome.Unreachable("the node at " + leader + " answered " + answer));
        };
    }

    private JoinOutcome joined(UUID cluster, long deadline) {
        if (!Polling.until(isMember, Duration.ofNanos(Math.max(1, deadline - System.nanoTime())))) {
            return new JoinOutcome.Unreachable("the leader has added this node but did not contact it in time");
        }
        var voter = self.member().voter();
        LOG.log(Level.DEBUG, () -> "joined cluster=" + cluster + " voter=" + voter);
        return new JoinOutcome.Joined(cluster, voter);
    }

    private boolean isSelf(Member member) {
        return member.incarnation().equals(self.member().incarnation());
    }

    private static JoinOutcome outcome(PeerException e) {
        var message = String.valueOf(e.getMessage());
        return switch (e.kind()) {
            case OTHER_PROTOCOL, OTHER_CLUSTER, REFUSED -> new JoinOutcome.Refused(message);
            case UNREACHABLE, TIMEOUT, NOT_A_NODE, UNKNOWN_FATE -> new JoinOutcome.Unreachable(message);
        };
    }
}
