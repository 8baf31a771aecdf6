// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.Sections;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.Members;

/// What the flags of the members ask of the replicated record. A member is asked once after each of its
/// starts. Any thread may call.
public final class MemberWishes {
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Self self;
    private final AddressBook book;
    private final PeerClient client;
    private final Map<String, Asked> asked = new HashMap<>(); // guarded by this; by id

    private record Asked(Greeting whom, long nanos, CompletableFuture<Heard> reply) {
        boolean concerns(Greeting node) {
            return node.starts() == whom.starts()
                    && node.member().incarnation().equals(whom.member().incarnation());
        }

        Optional<Sections> wishes() {
            if (reply.state() != Future.State.SUCCESS) return Optional.empty();
            var heard = reply.resultNow();
            if (concerns(heard.from()) && heard.answer() instanceof Answer.WishesAre(var wishes))
                return Optional.of(wishes);
            return Optional.empty();
        }
    }

    MemberWishes(Self self, AddressBook book, PeerClient client) {
        this.self = self;
        this.book = book;
        this.client = client;
    }

    /// The wishes of a member as of its last start that this node knows of. It never waits.
    ///
    /// @return empty until the member has answered, and for a member of an earlier release
    public synchronized Optional<Sections> of(Member member) {
        if (member.id().equals(self.id())) return Optional.of(self.wishes());
        var greeting = book.greetingOf(member).filter(said -> said.featureLevel() >= Entry.SectionSet.LEVEL);
        if (greeting.isEmpty()) return Optional.empty();
        var last = asked.get(member.id());
        var now = System.nanoTime();
        if (last != null && last.concerns(greeting.get())) {
            var wishes = last.wishes();
            if (wishes.isPresent() || now - last.nanos() < PATIENCE.toNanos()) return wishes;
        }
        var reply = client.asking(greeting.get().member().raftAddress(), new Question.Wishes(), PATIENCE);
        asked.put(member.id(), new Asked(greeting.get(), now, reply));
        return Optional.empty();
    }

    /// Forgets the nodes that have left the cluster (I9).
    synchronized void keep(Members members) {
        asked.keySet().removeIf(id -> !members.contains(id));
    }
}
