// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.raft.MembershipException;
import org.rqlite.store.raft.MembershipException.Kind;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.wait.Polling;

/// Changes of members that a leader makes, each carried through or given up in a bounded time: to the
/// configuration by compare-and-set, to the record by entries of the log (A3). Each change of the configuration passes
/// the [MajorityCheck] (S21).
final class Changes {
    private static final Duration APPLIED = Duration.ofSeconds(10);
    private static final Duration PAUSE_MIN = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofMillis(250);

    private final RaftNode raft;
    private final MajorityCheck majority;
    private final RandomGenerator random; // guarded by this
    private final ReentrantLock turn = new ReentrantLock(); // from the check to the change

    Changes(RaftNode raft, MajorityCheck majority, RandomGenerator random) {
        this.raft = raft;
        this.majority = majority;
        this.random = random;
    }

    /// Adds a node to the record, then to the configuration.
    ///
    /// @throws MembershipException if it was refused, or did not come about in time
    void add(Member member, Duration timeout) throws MembershipException {
        untilNoConflict(timeout, () -> majority.againstAdding(member.id(), member.voter()), left -> {
            if (!announce(member)) throw new MembershipException(Kind.NOT_LEADER, "not leader");
            raft.add(member.id(), member.voter(), left);
        });
    }

    /// Takes a node out of configuration and record.
    ///
    /// @throws MembershipException if it was refused, or did not come about in time
    void remove(String id, Duration timeout) throws MembershipException {
        untilNoConflict(timeout, () -> majority.againstRemoving(id), left -> raft.remove(id, left));
        var member = recorded(id);
        if (member.isEmpty()) return;
        var gone = new Entry.MemberRemoved(id, member.get().incarnation());
        record(gone, record -> record.member(id).filter(member.get()::equals).isEmpty());
    }

    /// Writes a member into the record.
    ///
    /// @return whether it stands there now
    boolean announce(Member member) {
        var there = Optional.of(member);
        return record(
                new Entry.MemberAnnounced(member),
                record -> record.member(member.id()).equals(there));
    }

    /// A member as the record has it.
    Optional<Member> recorded(String id) {
        return raft.applied().member(id);
    }

    /// One change of the configuration.
    private interface Change {
        void make(Duration timeout) throws MembershipException;
    }

    /// Makes a change again, with jitter, as long as others come in between.
    private void untilNoConflict(Duration timeout, Supplier<Optional<String>> objection, Change change)
            throws MembershipException {
        var deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                attempt(deadline, objection, change);
                return;
            } catch (MembershipException e) {
                var over = System.nanoTime() - deadline >= 0
                        || Thread.currentThread().isInterrupted();
                if (e.kind() != Kind.CONFLICT || over) throw e;
                LockSupport.parkNanos(pause());
            }
        }
    }

    private void attempt(long deadline, Supplier<Optional<String>> objection, Change change)
            throws MembershipException {
        if (!raft.isLeader()) throw new MembershipException(Kind.NOT_LEADER, "not leader");
        if (raft.members().changing() || !turn.tryLock())
            throw new MembershipException(Kind.CONFLICT, "another change is under way");
        try {
            var refusal = objection.get();
            if (refusal.isPresent()) throw new MembershipException(Kind.REFUSED, refusal.get());
            change.make(Polling.left(deadline));
        } finally {
            turn.unlock();
        }
    }

    private boolean record(Entry entry, Predicate<ReplicatedRecord> done) {
        raft.proposer().propose(entry);
        return Polling.until(() -> raft.applied().record().filter(done).isPresent(), APPLIED);
    }

    private synchronized long pause() {
        return random.nextLong(PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos());
    }
}
