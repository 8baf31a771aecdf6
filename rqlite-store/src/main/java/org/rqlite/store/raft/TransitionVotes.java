// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/// Votes where Ratis refuses only because a change of members was interrupted, or has not reached this node (S22).
///
/// Ratis still keeps the term and the vote, so a node votes once in a term. `design/ratis.md` explains the three cases,
/// and why they are safe. Any thread.
final class TransitionVotes {
    private static final TermIndex NO_ENTRY = TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX);
    private static final TermIndex NEWEST = TermIndex.valueOf(Long.MAX_VALUE, Long.MAX_VALUE);

    private final String self;
    private final LocalRaftState state;
    private final ReentrantLock voting = new ReentrantLock(); // from the look at the term to the vote

    TransitionVotes(String self, LocalRaftState state) {
        this.self = self;
        this.state = state;
    }

    /// Answers a candidate.
    ///
    /// @return empty if the request is an ordinary one, which is left to Ratis
    /// @throws IOException if the log has closed meanwhile, or the vote cannot be written
    Optional<RequestVoteReplyProto> answer(RequestVoteRequestProto request) throws IOException {
        var group = state.group().filter(open -> isExceptional(open, candidate(request)));
        if (group.isEmpty()) return Optional.empty();
        voting.lock();
        try {
            return Optional.of(vote(group.get(), request));
        } catch (IllegalStateException e) {
            if (group.get().isClosed()) throw new IOException("the log is closed", e);
            throw e;
        } finally {
            voting.unlock();
        }
    }

    private boolean isExceptional(Group group, String candidate) {
        var members = group.members();
        if (group.isClosed()
                || group.division().getInfo().isLeader()
                || members.learners().contains(self)) return false;
        if (!members.voters().contains(candidate)) return members.voters().contains(self);
        return isStarting(group) || members.isSurplus(self);
    }

    private RequestVoteReplyProto vote(Group group, RequestVoteRequestProto request) throws IOException {
        var isNewTerm = request.getCandidateTerm() > group.division().getInfo().getCurrentTerm();
        var isUpToDate = TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(required(group)) >= 0;
        if (!isUpToDate || !(request.getPreVote() || isNewTerm)) return reply(group, request, false);
        if (isStarting(group)) {
            if (request.getPreVote()) return reply(group, request, true);
            start(group, request);
        }
        var members = group.members();
        var passed = request.toBuilder();
        if (members.isSurplus(self)) passed.setCandidateLastEntry(NEWEST.toProto());
        // Ratis notes the vote as one for this node. It gives no second one, because the term is no longer new then.
        if (!members.voters().contains(candidate(request)))
            passed.getServerRequestBuilder()
                    .setRequestorId(RaftPeerId.valueOf(self).toByteString());
        var reply = group.division().getRaftServer().requestVote(passed.build());
        return reply(group, request, reply.getServerReply().getSuccess());
    }

    /// The entry that a candidate's log must reach: this node's last, unless its log is surplus.
    private TermIndex required(Group group) throws IOException {
        if (!group.members().isSurplus(self)) return last(group);
        var log = group.division().getRaftLog();
        var index = group.division().getRaftConf().getLogEntryIndex();
        var committed = log.getLastCommittedIndex();
        while (index > committed && !isStableConfiguration(log, index)) index--;
        return orSnapshot(group, Optional.ofNullable(log.getTermIndex(Math.max(index, committed))));
    }

    private static boolean isStableConfiguration(RaftLog log, long index) throws IOException {
        var entry = log.get(index);
        return entry != null
                && entry.hasConfigurationEntry()
                && entry.getConfigurationEntry().getOldPeersCount() == 0;
    }

    /// Only a leader's heartbeat starts a division. This one changes neither term nor log, and the vote that follows it
    /// makes the node forget the leader again.
    private static void start(Group group, RequestVoteRequestProto request) throws IOException {
        var info = group.division().getInfo();
        var head = request.getServerRequest().toBuilder();
        Optional.ofNullable(info.getLeaderId()).ifPresent(leader -> head.setRequestorId(leader.toByteString()));
        group.division()
                .getRaftServer()
                .appendEntries(AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(head)
                        .setLeaderTerm(info.getCurrentTerm())
                        .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                        .build());
    }

    private static RequestVoteReplyProto reply(Group group, RequestVoteRequestProto request, boolean granted) {
        var head = request.getServerRequest();
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(head.getRequestorId())
                        .setReplyId(head.getReplyId())
                        .setRaftGroupId(head.getRaftGroupId())
                        .setCallId(head.getCallId())
                        .setSuccess(granted))
                .setTerm(group.division().getInfo().getCurrentTerm())
                .setLastEntry(last(group).toProto())
                .build();
    }

    private static TermIndex last(Group group) {
        return orSnapshot(
                group, Optional.ofNullable(group.division().getRaftLog().getLastEntryTermIndex()));
    }

    private static TermIndex orSnapshot(Group group, Optional<TermIndex> entry) {
        return entry.or(() -> Optional.ofNullable(
                                group.division().getStateMachine().getLatestSnapshot())
                        .map(snapshot -> snapshot.getTermIndex()))
                .orElse(NO_ENTRY);
    }

    private static boolean isStarting(Group group) {
        return group.division().getInfo().getLifeCycleState() == LifeCycle.State.STARTING;
    }

    private static String candidate(RequestVoteRequestProto request) {
        return request.getServerRequest().getRequestorId().toStringUtf8();
    }
}
