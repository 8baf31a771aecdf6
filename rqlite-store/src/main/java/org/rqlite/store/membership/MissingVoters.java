// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.raft.RaftNode;

/// Says why there is no leader if too many voters are silent, or came back with empty disks and so lost their votes
/// (S1). Only a person can tell whether they are gone for good. Any thread may ask.
final class MissingVoters {
    private static final System.Logger LOG = System.getLogger(MissingVoters.class.getName());
    private static final Duration SILENCE = Duration.ofSeconds(5); // without a leader, nodes greet every second or two

    private final Self self;
    private final RaftNode raft;
    private final AddressBook book;
    private final Supplier<Optional<ReplicatedRecord>> record;
    private final Set<String> wiped = new ConcurrentSkipListSet<>(); // ids of members, which bounds it
    private final Map<String, Long> heardNanos = new ConcurrentHashMap<>(); // likewise; since there is no leader
    private volatile long ledNanos = System.nanoTime(); // when there was a leader last, or the node started
    private String told = ""; // by the watch's thread alone

    /// @param record as the log leaves it, applied or not
    MissingVoters(Self self, RaftNode raft, AddressBook book, Supplier<Optional<ReplicatedRecord>> record) {
        this.self = self;
        this.raft = raft;
        this.book = book;
        this.record = record;
    }

    /// Takes down who speaks, if it has the id of a member.
    void note(Greeting from) {
        var speaker = from.member();
        if (speaker.id().equals(self.id())) return; // a twin by mistake: this node still has its disk
        if (raft.leaderId().isPresent()
                || record.get().flatMap(known -> known.member(speaker.id())).isEmpty()) return;
        if (isMember(speaker.id(), speaker.incarnation())) {
            wiped.remove(speaker.id());
            heardNanos.put(speaker.id(), System.nanoTime());
        } else if (from.cluster().isEmpty()) {
            wiped.add(speaker.id());
        }
    }

    /// Whether this node and some others can elect a leader.
    ///
    /// @param others their incarnations, by id
    boolean isMajorityWith(Map<String, UUID> others) {
        return raft.members()
                .isMajority(id -> id.equals(self.id()) || (others.containsKey(id) && isMember(id, others.get(id))));
    }

    /// Whether the cluster has got beyond its founding.
    boolean hasMembers() {
        return record.get().isPresent();
    }

    /// What is lost for good, who holds the data, and what a person can do.
    ///
    /// @return one line; empty as long as a majority may come back
    String lostForGood() {
        if (wiped.isEmpty() || raft.leaderId().isPresent()) return "";
        var voters = raft.members().voters();
        var left = voters.stream().filter(id -> !wiped.contains(id)).toList();
        if (left.size() > voters.size() / 2) return "";
        return ("%d of %d voters came back with empty disks, %s: no majority is left, so cluster %s can elect no leader;"
                        + " node %s at %s holds the data: save it by GET %s/db/backup?noleader, then %s")
                .formatted(
                        voters.size() - left.size(),
                        voters.size(),
                        wiped,
                        self.cluster().map(Object::toString).orElse(""),
                        self.id(),
                        self.member().raftAddress(),
                        self.member().apiUrl(),
                        LostMajority.recovery(self.dataFolder()));
    }

    /// What is missing for an election, and what a person can do.
    ///
    /// @return one line; empty if there is a leader or may be one in a moment
    String line() {
        var lost = lostForGood();
        if (!lost.isEmpty() || raft.leaderId().isPresent() || !hasMembers()) return lost;
        var members = raft.members();
        if (!members.contains(self.id()) || members.isMajority(id -> !isSilent(id))) return "";
        var silent = members.voters().stream()
                .filter(this::isSilent)
                .map(id -> id + " at " + book.addressOf(id).orElse("an unknown address"))
                .toList();
        return LostMajority.fault(silent, members.voters().size()) + ": " + LostMajority.cure(self.dataFolder());
    }

    /// Says it in the log, once. Driven by the node's watch.
    void look() {
        if (raft.leaderId().isPresent()) {
            wiped.clear();
            heardNanos.clear();
            ledNanos = System.nanoTime();
        }
        var now = line();
        if (!now.equals(told) && !now.isEmpty()) LOG.log(lostForGood().isEmpty() ? Level.WARNING : Level.ERROR, now);
        told = now;
    }

    private boolean isSilent(String id) {
        return !id.equals(self.id()) && System.nanoTime() - heardNanos.getOrDefault(id, ledNanos) > SILENCE.toNanos();
    }

    private boolean isMember(String id, UUID incarnation) {
        return record.get()
                .flatMap(known -> known.member(id))
                .filter(member -> member.incarnation().equals(incarnation))
                .isPresent();
    }
}
