// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.rqlite.api.Bytes;
import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.text.GoDuration;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.MembershipException;
import org.rqlite.store.raft.RaftNode;

/// Removes members that have been silent for too long, on the leader, one at a time. The record remembers
/// them, so that they may come back by themselves, unlike a node that somebody has removed.
final class Reaper {
    private static final System.Logger LOG = System.getLogger(Reaper.class.getName());
    private static final String SECTION = "reaped:"; // and the id; it holds the index and the incarnation
    private static final int REMEMBERED_MAX = 64; // (I9)
    private static final Duration PROBE = Duration.ofSeconds(3);
    private static final Duration CHANGE = Duration.ofSeconds(30);

    private final ClusterMembership.Parts parts;
    private final RaftNode raft;
    private final Changes changes;
    private final Counter reaped;
    private final Counter failed;
    private final Map<String, Long> probedNanos = new HashMap<>(); // by id; the watch's thread alone
    private final AtomicBoolean reaping = new AtomicBoolean();

    Reaper(ClusterMembership.Parts parts, Changes changes) {
        this.parts = parts;
        this.raft = parts.raft();
        this.changes = changes;
        var metric = Metric.of("rqlite_reaped_nodes_total", "Attempts to remove a silent member, by outcome.");
        reaped = parts.metrics().counter(metric.with("outcome", "ok").inRqlite("store.nodes_reaped_ok"));
        failed = parts.metrics().counter(metric.with("outcome", "failed").inRqlite("store.nodes_reaped_failed"));
    }

    /// Whether a node that is no member has left by reaping.
    static boolean wasReaped(RaftNode raft, Member node) {
        return notes(raft)
                .getOrDefault(SECTION + node.id(), "")
                .endsWith(node.incarnation().toString());
    }

    /// Keeps a node from coming back by itself. On the leader.
    static void forget(RaftNode raft, String id) {
        if (notes(raft).containsKey(SECTION + id))
            raft.proposer().propose(new Entry.SectionSet(SECTION + id, Bytes.EMPTY));
    }

    private static Map<String, String> notes(RaftNode raft) {
        return raft.applied().record().stream()
                .flatMap(record -> record.sections().contents().entrySet().stream())
                .filter(section -> section.getKey().startsWith(SECTION))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        section -> new String(section.getValue().toArray(), UTF_8)));
    }

    /// Called often, by one thread.
    void look() {
        var config = parts.upkeep();
        if (config.voterSilence().isZero() && config.learnerSilence().isZero()) return;
        if (reaping.get() || !raft.isReadyLeader() || raft.members().changing()) return;
        var silences = raft.silences();
        probedNanos.keySet().retainAll(silences.keySet());
        for (var member : raft.applied().members()) {
            var allowed = member.voter() ? config.voterSilence() : config.learnerSilence();
            var probed = probedNanos.get(member.id());
            if (allowed.isZero()
                    || silences.getOrDefault(member.id(), Duration.ZERO).compareTo(allowed) < 0) continue;
            if (probed != null && System.nanoTime() - probed < allowed.toNanos()) continue;
            probedNanos.put(member.id(), System.nanoTime());
            reaping.set(true);
            Thread.ofVirtual().name("reaper").start(() -> reap(member, allowed));
            return;
        }
    }

    private void reap(Member member, Duration allowed) {
        var name = (member.voter() ? "voting" : "non-voting") + " node " + member.id();
        try {
            if (answers(member)
                    || raft.silences().getOrDefault(member.id(), Duration.ZERO).compareTo(allowed) < 0) return;
            remember(member);
            changes.remove(member.id(), CHANGE);
            reaped.increment();
            LOG.log(
                    Level.WARNING,
                    () -> "successfully reaped " + name + ", which has not answered for " + GoDuration.format(allowed));
        } catch (MembershipException e) {
            failed.increment();
            LOG.log(Level.WARNING, () -> "failed to reap " + name + ": " + e.getMessage());
        } finally {
            reaping.set(false);
        }
    }

    // a node that starts, or installs a snapshot, may be silent in the log's own calls
    private boolean answers(Member member) {
        try {
            return parts.client()
                    .ask(parts.book().current(member).raftAddress(), new Question.Meta(), PROBE)
                    .isFrom(member.id());
        } catch (PeerException e) {
            return e.kind() == PeerException.Kind.REFUSED;
        }
    }

    private void remember(Member member) {
        if (raft.applied().record().orElseThrow().featureLevel() < Entry.SectionSet.LEVEL) return;
        var notes = notes(raft);
        if (notes.size() >= REMEMBERED_MAX)
            raft.proposer()
                    .propose(new Entry.SectionSet(
                            Collections.min(notes.entrySet(), Map.Entry.comparingByValue())
                                    .getKey(),
                            Bytes.EMPTY));
        var note = HexFormat.of().toHexDigits(raft.commitIndex()) + member.incarnation();
        raft.proposer().propose(new Entry.SectionSet(SECTION + member.id(), Bytes.copyOf(note.getBytes(UTF_8))));
    }
}
