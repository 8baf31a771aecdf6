// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Cluster;
import org.rqlite.api.NodeHealth;
import org.rqlite.api.NodeReport;
import org.rqlite.api.Peer;
import org.rqlite.api.Readiness;
import org.rqlite.api.SnapshotResult;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.apply.DatabaseCounters;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.wait.Polling;

/// The cluster as this node sees it, asking the others where it must.
public final class ClusterView implements Cluster {
    private final RaftNode node;
    private final ClusterMembership forming;
    private final PeerClient client;
    private final AddressBook book;
    private final Self self;
    private final String version;
    private final Supplier<Readiness> database;
    private final BooleanSupplier isRestoring;
    private final Duration leaderWait;
    private final DatabaseCounters counters;
    private final Supplier<Answer.RoomIs> room;
    private volatile Supplier<String> wayIn = () -> "";

    /// @param database whether this node's database can serve
    /// @param isRestoring whether the node waits for an automatic restore
    /// @param leaderWait longest wait for a leader
    /// @param counters of snapshots
    /// @param room of this node's disk
    public ClusterView(
            RaftNode node,
            ClusterMembership forming,
            PeerClient client,
            AddressBook book,
            Self self,
            String version,
            Supplier<Readiness> database,
            BooleanSupplier isRestoring,
            Duration leaderWait,
            DatabaseCounters counters,
            Supplier<Answer.RoomIs> room) {
        this.node = node;
        this.forming = forming;
        this.client = client;
        this.book = book;
        this.self = self;
        this.version = version;
        this.database = database;
        this.isRestoring = isRestoring;
        this.leaderWait = leaderWait;
        this.counters = counters;
        this.room = room;
    }

    public static Peer peer(Member member) {
        return new Peer(member.id(), member.apiUrl(), member.raftAddress(), member.voter());
    }

    /// The leader that clients are told of. Whoever sees one goes on at once, so there is none before this node and
    /// the leader can serve.
    @Override
    public Optional<Peer> leader() {
        var id = node.servingLeader();
        if (id.isEmpty() || !knowsItself() || forming.dismissal().isPresent() || isRestoring.getAsBoolean())
            return Optional.empty();
        if (id.get().equals(self.id())) return Optional.of(peer(self.member()));
        return records().stream()
                .filter(member -> member.id().equals(id.get()))
                .findFirst()
                .map(ClusterView::peer);
    }

    @Override
    public List<Peer> members() {
        return records().stream().map(ClusterView::peer).toList();
    }

    @Override
    public Peer self() {
        return peer(self.member());
    }

    @Override
    public Optional<Peer> awaitLeader(Duration timeout) {
        Polling.until(() -> leader().isPresent(), timeout.compareTo(leaderWait) < 0 ? timeout : leaderWait);
        return leader();
    }

    @Override
    public void remove(String nodeId, Duration timeout) {
        forming.remove(nodeId, timeout);
    }

    @Override
    public void stepDown(Optional<String> successor, Duration timeout) {
        forming.stepDown(successor, timeout);
    }

    @Override
    public SnapshotResult takeSnapshot(Duration timeout) {
        if (node.view().snapshot().index() >= node.applied().at().index()) return SnapshotResult.NOTHING_NEW;
        var result = node.takeSnapshot(timeout) ? SnapshotResult.TAKEN : SnapshotResult.NOT_YET;
        counters.userSnapshot(result);
        return result;
    }

    /// From now on a node without a leader says this, too.
    ///
    /// @param reason what the node waits for on its way into a cluster; empty if nothing is to be said
    public void waitsFor(Supplier<String> reason) {
        wayIn = reason;
    }

    @Override
    public List<NodeReport> nodes(Duration timeout) {
        var leader = leader();
        var members = records();
        var asked = new ArrayList<CompletableFuture<NodeReport>>(members.size());
        for (var member : members) asked.add(asking(member, leader, timeout));
        return asked.stream().map(CompletableFuture::join).toList(); // each has its own deadline
    }

    @Override
    public List<NodeHealth> health(Duration timeout) {
        var asked = records().stream().map(member -> askHealth(member, timeout)).toList();
        return asked.stream().flatMap(answer -> answer.join().stream()).toList(); // each has its own deadline
    }

    private CompletableFuture<Optional<NodeHealth>> askHealth(Member member, Duration timeout) {
        var id = member.id();
        if (id.equals(self.id())) {
            var own = new Answer.Meta(
                    Optional.empty(), node.commitIndex(), node.applied().at().index(), node.term(), version);
            return CompletableFuture.completedFuture(healthOf(id, own, room.get()));
        }
        return client.asking(member.raftAddress(), new Question.Meta(), timeout)
                .thenCombine(
                        client.asking(member.raftAddress(), new Question.Room(), timeout),
                        (log, disk) -> healthOf(id, log.answer(), disk.answer()).filter(_ -> log.isFrom(id)))
                .exceptionally(_ -> Optional.empty()); // nodes() tells why
    }

    private static Optional<NodeHealth> healthOf(String id, Answer log, Answer disk) {
        if (!(log instanceof Answer.Meta meta && disk instanceof Answer.RoomIs(var free, var reserve)))
            return Optional.empty();
        return Optional.of(new NodeHealth(id, meta.commitIndex() + 1, meta.appliedIndex() + 1, free, reserve));
    }

    @Override
    public Readiness readiness(boolean sync, Duration timeout) {
        var readiness = check(sync, timeout);
        return node.applying().map(stay -> stay.explain(readiness)).orElse(readiness);
    }

    private Readiness check(boolean sync, Duration timeout) {
        var dismissal = forming.dismissal();
        if (dismissal.isPresent()) return new Readiness.NoLeader(waitingFor(dismissal.get()));
        var leader = leader();
        if (leader.isEmpty()) {
            return node.leaderId().isPresent()
                    ? new Readiness.StoreNotReady()
                    : new Readiness.NoLeader(waitingFor(forming.waitingFor()));
        }
        var index = node.commitIndex();
        if (!node.isLeader()) {
            try {
                var heard = client.ask(leader.get().raftAddress(), new Question.Meta(), timeout);
                if (heard.answer() instanceof Answer.Meta meta) index = Math.max(index, meta.commitIndex());
            } catch (PeerException e) {
                return new Readiness.LeaderUnreachable(String.valueOf(e.getMessage()));
            }
        }
        var needed = index;
        if (sync && !Polling.until(() -> node.applied().at().index() >= needed, timeout)) {
            return new Readiness.NotSynced("timeout waiting for commit index");
        }
        return database.get();
    }

    private String waitingFor(String known) {
        return Stream.of(known, wayIn.get()).filter(reason -> !reason.isEmpty()).collect(Collectors.joining("; "));
    }

    /// Whether this node has applied the entry that made it a member: a newcomer hears of its leader before.
    // its record stands in the log before it is a member, which may still come to nothing
    private boolean knowsItself() {
        return node.members().isSettled(self.id())
                && node.applied().member(self.id()).isPresent();
    }

    private List<Member> records() {
        return node.applied().members().stream().map(book::current).toList();
    }

    private CompletableFuture<NodeReport> asking(Member member, Optional<Peer> leader, Duration timeout) {
        var start = System.nanoTime();
        var leads = leader.filter(peer -> peer.id().equals(member.id())).isPresent();
        if (member.id().equals(self.id())) {
            var elapsed = Duration.ofNanos(System.nanoTime() - start);
            var own = new Peer(self.id(), self.member().apiUrl(), self.member().raftAddress(), member.voter());
            return CompletableFuture.completedFuture(new NodeReport(own, version, true, leads, elapsed, ""));
        }
        return client.asking(member.raftAddress(), new Question.Meta(), timeout)
                .handle((heard, error) -> report(member, leads, heard, error, start));
    }

    private static NodeReport report(
            Member member, boolean leads, @Nullable Heard heard, @Nullable Throwable error, long start) {
        var peer = peer(member);
        if (heard != null && !heard.isFrom(member.id())) {
            var why = "node " + heard.from().member().id() + " answers at its address";
            return new NodeReport(peer, "", false, false, Duration.ZERO, why);
        }
        if (heard != null && heard.answer() instanceof Answer.Meta meta) {
            var elapsed = Duration.ofNanos(System.nanoTime() - start);
            return new NodeReport(peer, meta.version(), true, leads, elapsed, "");
        }
        var cause = error == null || error.getCause() == null ? error : error.getCause();
        var why = cause == null ? "no answer" : String.valueOf(cause.getMessage());
        return new NodeReport(peer, "", false, false, Duration.ZERO, why);
    }
}
