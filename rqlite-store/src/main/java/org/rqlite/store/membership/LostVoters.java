// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.raft.RaftNode;

/// Voters of this node's cluster that came back with an empty disk. Each has lost its vote (S1); once no majority is
/// left no leader will ever come, and a person must decide: this says so. Any thread may ask.
final class LostVoters {
    private static final System.Logger LOG = System.getLogger(LostVoters.class.getName());

    private final Self self;
    private final RaftNode raft;
    private final Supplier<Optional<ReplicatedRecord>> record;
    private final Set<String> lost = new ConcurrentSkipListSet<>(); // ids of members, which bounds it
    private String told = ""; // by the watch's thread alone

    /// @param record as the log leaves it, applied or not
    LostVoters(Self self, RaftNode raft, Supplier<Optional<ReplicatedRecord>> record) {
        this.self = self;
        this.raft = raft;
        this.record = record;
    }

    /// Takes down who speaks, if it has the id of a member and another disk.
    void note(Greeting from) {
        var speaker = from.member();
        if (raft.leaderId().isPresent() || self.cluster().isEmpty()) return;
        var known = record.get().flatMap(r -> r.member(speaker.id()));
        if (known.isEmpty()) return;
        if (known.get().incarnation().equals(speaker.incarnation())) lost.remove(speaker.id());
        else if (from.cluster().isEmpty()) lost.add(speaker.id());
    }

    /// What is lost for good, who holds the data, and what a person can do.
    ///
    /// @return one line; empty as long as a majority may come back
    String line() {
        if (lost.isEmpty() || raft.leaderId().isPresent()) return "";
        var voters = raft.members().voters();
        var left = voters.stream().filter(id -> !lost.contains(id)).toList();
        if (left.size() > voters.size() / 2) return "";
        return "%d of %d voters came back with empty disks, %s: no majority is left, so cluster %s can elect no leader; node %s at %s holds the data: save it by GET %s/db/backup?noleader, then see `rqlited recover -h`"
                .formatted(
                        voters.size() - left.size(),
                        voters.size(),
                        lost,
                        self.cluster().map(Object::toString).orElse(""),
                        self.id(),
                        self.member().raftAddress(),
                        self.member().apiUrl());
    }

    /// Says it in the log, once. Driven by the node's watch.
    void look() {
        if (raft.leaderId().isPresent()) lost.clear();
        var now = line();
        if (!now.equals(told) && !now.isEmpty()) LOG.log(Level.ERROR, now);
        told = now;
    }
}
