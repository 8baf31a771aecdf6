// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.rqlite.store.wait.Polling;

/// Starts an election as soon as the leader's connections are reset, as they are when its process dies, and not only
/// after the election timeout.
///
/// Ratis can be told to stand for election, but then it skips the pre-vote and deposes any leader. So the pre-vote is
/// held here first, with Ratis's own messages. A voter that has lost the leader, too, grants it to a better candidate
/// than itself: one with a longer log, or with the same log and a lower id. One refusal ends the round. A leader that
/// is alive refuses, and so does a follower that still hears it. Whatever goes wrong leaves the election to the
/// timeout, and safety does not depend on any of this. Any thread.
final class EarlyElection implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(EarlyElection.class.getName());
    // before each round; other voters notice the reset a moment later than this one
    private static final List<Long> PAUSES_MILLIS = List.of(2L, 20L, 50L, 100L, 200L, 200L);
    private static final Duration STOP_MAX = Duration.ofSeconds(1);

    private final String self;
    private final LocalRaftState state;
    private final ThreadFactory threads;
    private final long answersNanos;
    private final AtomicBoolean campaigning = new AtomicBoolean();
    private volatile @Nullable Leader lost; // whose connection was reset after the last message of any leader
    private volatile @Nullable Thread campaign; // the latest
    private volatile boolean closed;

    /// A node that has sent entries or heartbeats.
    record Leader(RaftPeerId id, long term) {}

    /// @param config a quarter of its heartbeat timeout is the wait for answers
    /// @param threads the group by which connections find this node's address book
    EarlyElection(RaftConfig config, LocalRaftState state, ThreadGroup threads) {
        this.self = config.nodeId();
        this.state = state;
        this.threads = Thread.ofPlatform()
                .group(threads)
                .name("early-election")
                .daemon()
                .factory();
        this.answersNanos = config.times().heartbeatTimeout().toNanos() / 4;
    }

    /// A leader has spoken.
    void heard() {
        if (lost != null) lost = null;
    }

    /// A connection on which a leader has spoken was reset. Does not block.
    void reset(Leader leader) {
        if (following(leader).isEmpty()) return;
        lost = leader;
        if (!campaigning.compareAndSet(false, true)) return;
        var thread = threads.newThread(this::campaign);
        campaign = thread;
        thread.start();
    }

    /// Turns Ratis's refusal of a pre-vote into consent, if the only reason for it is a leader that is lost.
    RequestVoteReplyProto answer(RequestVoteRequestProto request, RequestVoteReplyProto reply) {
        var leader = lost;
        if (!request.getPreVote() || leader == null || request.getCandidateTerm() != leader.term()) return reply;
        var candidate = request.getServerRequest().getRequestorId().toStringUtf8();
        if (following(leader)
                .filter(group -> group.members().voters().contains(candidate))
                .isEmpty()) return reply;
        var order =
                TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(TermIndex.valueOf(reply.getLastEntry()));
        if (order < 0 || (order == 0 && candidate.compareTo(self) > 0)) return reply;
        return reply.toBuilder()
                .setServerReply(reply.getServerReply().toBuilder().setSuccess(true))
                .build();
    }

    /// Waits for a round that is under way, so that it opens no connection after Ratis has closed.
    @Override
    public void close() {
        closed = true;
        var thread = campaign;
        try {
            if (thread != null) thread.join(STOP_MAX.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// The group, while this node is a voter in it that follows this leader.
    private Optional<Group> following(Leader leader) {
        return state.group().filter(group -> {
            var info = group.division().getInfo();
            return !closed
                    && !state.isHalted()
                    && !group.isClosed()
                    && info.isFollower()
                    && leader.id().equals(info.getLeaderId())
                    && leader.term() == info.getCurrentTerm()
                    && group.members().voters().contains(self);
        });
    }

    private void campaign() {
        try {
            var connected = false;
            for (long pause : PAUSES_MILLIS) {
                if (Polling.until(() -> closed, Duration.ofMillis(pause))) return;
                var leader = lost;
                var group = leader == null ? Optional.<Group>empty() : following(leader);
                if (leader == null || group.isEmpty()) continue;
                if (!connected) reconnect(group.get());
                connected = true;
                if (stand(group.get(), leader)) return;
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the election is left to the timeout", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            campaigning.set(false);
        }
    }

    /// A connection that failed long ago may still rest, and would make a node that is alive look dead.
    private void reconnect(Group group) {
        var rpc = group.division().getRaftServer().getServerRpc();
        for (var id : group.members().otherVoters(self))
            rpc.handleException(RaftPeerId.valueOf(id), new IOException("the leader is lost"), true);
    }

    /// Holds one round.
    ///
    /// @return whether this node is a candidate now
    private boolean stand(Group group, Leader leader) throws IOException, InterruptedException {
        var last = group.lastEntry()
                .map(at -> TermIndex.valueOf(at.term(), at.index()).toProto());
        if (last.isEmpty() || !isGranted(group, leader, last.get())) return false;
        if (!leader.equals(lost) || following(leader).isEmpty()) return false;
        var request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(head(group, leader.id(), RaftPeerId.valueOf(self)))
                .setLeaderLastEntry(last.get());
        var stands = group.division()
                .getRaftServer()
                .startLeaderElection(request.build())
                .getServerReply()
                .getSuccess();
        if (stands)
            LOG.log(Level.INFO, () -> "the connections of leader " + leader.id() + " were reset: starting an election");
        return stands;
    }

    private boolean isGranted(Group group, Leader leader, TermIndexProto last) throws InterruptedException {
        var members = group.members();
        var rpc = group.division().getRaftServer().getServerRpc();
        var questions = new ArrayList<Callable<RequestVoteReplyProto>>();
        for (var id : members.otherVoters(self)) {
            var request = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(head(group, RaftPeerId.valueOf(self), RaftPeerId.valueOf(id)))
                    .setCandidateTerm(leader.term())
                    .setCandidateLastEntry(last)
                    .setPreVote(true)
                    .build();
            questions.add(() -> rpc.requestVote(request));
        }
        var granted = new HashSet<>(Set.of(self));
        try (var asking = Executors.newThreadPerTaskExecutor(threads)) {
            for (var answer : asking.invokeAll(questions, answersNanos, TimeUnit.NANOSECONDS)) {
                if (answer.state() != Future.State.SUCCESS) continue;
                var reply = answer.resultNow();
                if (!reply.getServerReply().getSuccess() || reply.getTerm() > leader.term()) return false;
                granted.add(reply.getServerReply().getReplyId().toStringUtf8());
            }
        }
        return members.isMajority(granted::contains);
    }

    private static RaftRpcRequestProto head(Group group, RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group.id()))
                .build();
    }
}
