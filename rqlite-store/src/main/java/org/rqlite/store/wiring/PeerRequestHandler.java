// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Backup;
import org.rqlite.api.BackupSink;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.change.ChangeTransfer;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.HeldSnapshot;
import org.rqlite.store.disk.OriginFile;
import org.rqlite.store.membership.AddressBook;
import org.rqlite.store.membership.ClusterMembership;
import org.rqlite.store.membership.Self;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Forwarded;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.PeerHandler;
import org.rqlite.store.peer.Question;
import org.rqlite.store.peer.RequestHandle;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.request.RequestRegistry;
import org.rqlite.store.verify.Verifier;

/// Answers other nodes. The port is open before the store is: until then it says so.
final class PeerRequestHandler implements PeerHandler {
    private static final Duration FIRST_SNAPSHOT = Duration.ofSeconds(10);
    private static final Duration READ_ROUND = Duration.ofSeconds(10);

    private final Self self;
    private final String version;
    private final PeerCounters counters;
    private volatile @Nullable Open open;

    PeerRequestHandler(Self self, String version, PeerCounters counters) {
        this.self = self;
        this.version = version;
        this.counters = counters;
    }

    /// The parts that answer once the store is open.
    record Open(
            RaftNode raft,
            AddressBook book,
            DatabaseFolder folder,
            LocalParts local,
            ClusterMembership membership,
            Verifier verifier,
            RequestRegistry registry,
            ChangeTransfer changes) {}

    /// From now on questions are answered.
    void open(Open parts) {
        open = parts;
    }

    @Override
    public Greeting greeting() {
        return self.greeting();
    }

    @Override
    public boolean isMember(Greeting node) {
        var now = parts();
        var id = node.member().id();
        return now != null
                && now.raft().members().contains(id)
                && now.raft()
                        .applied()
                        .member(id)
                        .filter(member ->
                                member.incarnation().equals(node.member().incarnation()))
                        .isPresent();
    }

    @Override
    public boolean isVoter(Greeting node) {
        var now = parts();
        return now != null
                && now.raft().members().voters().contains(node.member().id());
    }

    @Override
    public boolean displacesVoter(Greeting node) {
        var now = parts();
        if (now == null) return false; // and nobody joins
        var newcomer = node.member();
        if (isVoter(node) && !isMember(node)) return true;
        return now.raft().members().voters().stream()
                .filter(id -> !id.equals(newcomer.id()))
                .anyMatch(id -> now.book().addressOf(id).equals(Optional.of(newcomer.raftAddress())));
    }

    @Override
    public Answer answer(Greeting from, Question question) {
        counters.asked(question);
        var now = parts();
        if (now == null) return new Answer.Refused("store not open");
        return now.membership().answer(from, question).orElseGet(() -> ofTheLog(now, from, question));
    }

    @Override
    public Served run(Greeting from, Request request, ResultSink results, RequestHandle handle) {
        counters.asked(request.kind());
        var now = opened();
        var ended = now.registry().add(from, request, handle);
        try {
            return now.local().database().run(request, results, handle.cancellation());
        } finally {
            ended.run();
        }
    }

    @Override
    public void run(Greeting from, List<Forwarded> requests) {
        for (var forwarded : requests) counters.asked(forwarded.request().kind());
        var now = opened();
        for (var forwarded : requests) {
            var handle = new RequestHandle(forwarded.senderNumber(), forwarded.cancellation());
            forwarded.whenEnded(now.registry().add(from, forwarded.request(), handle));
        }
        now.local().database().start(requests);
    }

    @Override
    public CompletableFuture<Answer> answering(Greeting from, Question question) {
        var now = parts();
        if (now != null && question instanceof Question.Term) {
            counters.asked(question);
            return CompletableFuture.completedFuture(ofTheLog(now, from, question));
        }
        if (now != null
                && question instanceof Question.ReadIndex(var cluster)
                && isIn(now, cluster)
                && !now.local().levels().isRestoring()) {
            counters.asked(question);
            return now.local()
                    .readIndex()
                    .readIndex()
                    .handle((index, error) -> readIndexIs(now, from.member().id(), index, error));
        }
        return PeerHandler.super.answering(from, question);
    }

    @Override
    public void backup(Greeting from, Backup backup, BackupSink sink) {
        counters.askedForBackup();
        opened().local().backups().backUp(backup, sink);
    }

    @Override
    public Served load(Greeting from, DatabaseSource database) {
        counters.askedForLoad();
        var loads = opened().local().loads();
        loads.requireLeader(); // before a large file is taken in vain
        return loads.with(database, file -> loads.load(file, database));
    }

    @Override
    public HeldSnapshot snapshot(Greeting from) throws IOException {
        counters.askedForSnapshot();
        var now = parts();
        if (now == null) throw new IOException("store not open");
        if (!now.folder().hold().isPresent()) now.raft().takeSnapshot(FIRST_SNAPSHOT); // of a young cluster
        now.folder().damage().suspect(); // the receiver would refuse a damaged file again and again
        return now.folder().hold().take();
    }

    /// A node that has halted answers as one that is not open yet (A14).
    private @Nullable Open parts() {
        var now = open;
        return now == null || now.raft().isHalted() ? null : now;
    }

    private Open opened() {
        var now = parts();
        if (now == null) throw new NotOpenException();
        return now;
    }

    private Answer ofTheLog(Open now, Greeting from, Question question) {
        var raft = now.raft();
        return switch (question) {
            case Question.Meta _ ->
                new Answer.Meta(
                        leader(now), raft.commitIndex(), raft.applied().at().index(), raft.term(), version);
            case Question.Log _ ->
                new Answer.LogIs(
                        now.membership().logEnd(), new OriginFile(self.dataFolder()).read(), raft.isReadyLeader());
            case Question.Term(var cluster) -> new Answer.TermIs(isIn(now, cluster), raft.term());
            case Question.ReadIndex _ when now.local().levels().isRestoring() -> new Answer.Refused("store not ready");
            case Question.ReadIndex(var cluster) ->
                isIn(now, cluster)
                        ? readIndex(now, from.member().id())
                        : new Answer.Refused("this node is not in cluster " + cluster);
            case Question.Changes _
            when !from.cluster().equals(self.cluster()) ->
                new Answer.Refused("only a node of this cluster may fetch its changes");
            case Question.Changes about -> now.changes().answer(about);
            case Question.Room _ -> now.local().rooms().answer();
            case Question.OfVerification about -> now.verifier().answer(about);
            case Question.OfRunning about -> now.registry().answer(about);
            case Question.Join _,
                    Question.Notify _,
                    Question.Consent _,
                    Question.Hello _,
                    Question.Wishes _,
                    Question.Uptime _,
                    Question.Found _,
                    Question.Remove _,
                    Question.StepDown _ -> throw new IllegalStateException("not answered: " + question);
        };
    }

    private static boolean isIn(Open now, UUID cluster) {
        return now.raft().cluster().equals(Optional.of(cluster));
    }

    private Answer readIndexIs(Open now, String asker, @Nullable Long index, @Nullable Throwable error) {
        if (index != null) {
            now.raft().tellCommit(asker); // its reads wait for it
            return new Answer.ReadIndexIs(index);
        }
        var cause = error instanceof CompletionException ? error.getCause() : error;
        return switch (cause) {
            case NotLeaderException _, LeaderNotFoundException _ -> new Answer.NotLeader(leader(now));
            case null, default -> throw new CompletionException("a read round failed in an unknown way", cause);
        };
    }

    private Answer readIndex(Open now, String asker) {
        try {
            var index = now.local().readIndex().readIndex(READ_ROUND);
            now.raft().tellCommit(asker); // its reads wait for it
            return new Answer.ReadIndexIs(index);
        } catch (NotLeaderException | LeaderNotFoundException _) {
            return new Answer.NotLeader(leader(now));
        }
    }

    /// The leader as far as this node knows, where it is now.
    private Optional<Member> leader(Open now) {
        var id = now.raft().leaderId();
        if (id.isEmpty()) return Optional.empty();
        if (id.get().equals(self.id())) return Optional.of(self.member());
        return now.raft()
                .applied()
                .member(id.get())
                .map(now.book()::current)
                .or(() -> now.book().addressOf(id.get()).map(address -> bare(id.get(), address)));
    }

    /// A leader whose founding is not applied here yet.
    private static Member bare(String id, String address) {
        return new Member(id, new UUID(0, 0), address, "", true, "", "");
    }
}
