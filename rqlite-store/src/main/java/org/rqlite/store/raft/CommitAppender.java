// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/// Sends the log to one follower, and tells it in time how far the log is committed.
///
/// Ratis's own tells that with the next entry or the next heartbeat: after the last write of a busy moment a
/// follower would stay behind for half a heartbeat, and a linearizable read there would wait as long. It takes half
/// a processor for ten seconds once a follower is lost, looking all the time whether the next heartbeat is due. And it
/// wakes three or four times for an entry, once to send it and else for nothing.
///
/// A follower that the last majority did not need gets its entries in batches, unless it serves linearizable reads.
final class CommitAppender extends GrpcLogAppender {
    private static final long BATCH_MILLIS = 10;
    private static final long READ_NANOS = Duration.ofSeconds(1).toNanos(); // without batches, after a read

    private final Confirmations confirmations;
    private final AtomicLong confirmed = new AtomicLong(-1); // the last index that was noted there
    private final long afterMillis;
    private final LatchedSignal signal = new LatchedSignal();
    private final AtomicLong wanted = new AtomicLong(-1); // by the follower, when it last refused a heartbeat
    private volatile boolean asked; // to tell at once; any thread
    private volatile boolean spare;
    private volatile long batchEndNanos = System.nanoTime(); // written by the appender's thread
    private volatile long readEndNanos = System.nanoTime();
    private long unconfirmed = -1; // the index that had no reply at the last heartbeat; the appender's thread

    /// @param after how long a follower may not know of a commit
    CommitAppender(
            RaftServer.Division division,
            LeaderState leader,
            FollowerInfo follower,
            Duration after,
            Confirmations confirmations) {
        super(division, leader, follower);
        this.confirmations = confirmations;
        this.afterMillis = Math.max(1, after.toMillis());
    }

    /// An appender of an earlier leadership may still be at work when the log closes: Ratis does not wait for it.
    @Override
    public void run() throws IOException {
        try {
            super.run();
        } catch (IllegalStateException e) {
            if (getRaftLog().isOpened()) throw e;
        }
    }

    /// Has the follower told at once if it does not know of all that is committed. Any thread.
    void tell() {
        readEndNanos = System.nanoTime() + READ_NANOS;
        if (!isBehind()) return;
        asked = true; // Ratis's own trigger is lost if a request is just leaving
        notifyLogAppender();
    }

    /// Wakes the appender if it has something to send. Any thread: Ratis calls this at each answer and each commit.
    @Override
    public void notifyLogAppender() {
        var index = getFollower().getMatchIndex();
        if (confirmed.getAndAccumulate(index, Math::max) < index)
            spare = confirmations.note(
                    getFollowerId().toString(), index, Members.of(getServer().getRaftConf()));
        if (asked || shouldSendAppendEntries()) super.notifyLogAppender();
    }

    /// A late reply asks this also after the log has closed, which then throws.
    @Override
    public boolean hasAppendEntries() {
        try {
            return !isGathering() && super.hasAppendEntries();
        } catch (IllegalStateException e) {
            if (getRaftLog().isOpened()) throw e;
            return false;
        }
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        if (!heartbeat && isGathering() && !shouldSendAppendEntries()) return null; // nothing to send yet
        var atOnce = asked;
        asked = false; // before the commit index is read, so that who asks later is not forgotten
        if (getHeartbeatWaitTimeMs() <= 0) makeUpForLostReply();
        var request = unlessOvertaken(callId, heartbeat);
        if (request != null) {
            if (request.getEntriesCount() > 0)
                batchEndNanos = System.nanoTime() + Math.min(BATCH_MILLIS, afterMillis) * 1_000_000;
            if (atOnce) asked = !request.hasPreviousLog(); // such a one tells nothing
            return request.toBuilder().clearCommitInfos().build(); // for clients of Ratis, of which there are none
        }
        var due = isAnswering() && sinceSentMillis() >= afterMillis;
        if (!isBehind() || !(atOnce || due)) return request; // nothing to send
        if (hasPendingDataRequests()) { // until it has answered a heartbeat would tell nothing
            if (atOnce) asked = true;
            return request;
        }
        return super.newAppendEntriesRequest(callId, true);
    }

    /// Ratis reads the follower's next index twice, and a reply may move it in between. It then finds that the request
    /// has a gap, and would end the appender with a stack trace. The reply wakes the appender for another try.
    private @Nullable AppendEntriesRequestProto unlessOvertaken(long callId, boolean heartbeat)
            throws RaftLogIOException {
        var next = getFollower().getNextIndex();
        try {
            return super.newAppendEntriesRequest(callId, heartbeat);
        } catch (IllegalStateException e) {
            if (getFollower().getNextIndex() == next) throw e;
            return null; // as Ratis does with nothing to send
        }
    }

    /// Entries that are gathered wake nobody, and the follower may become spare during the wait. So each wait ends with
    /// the batch.
    @Override
    public long getWaitTimeMs() {
        var batchMillis = Math.ceilDiv(batchEndNanos - System.nanoTime(), 1_000_000); // first, since it may just end
        var wait = untilDueMillis();
        return batchMillis > 0 ? Math.min(wait, batchMillis) : wait;
    }

    private long untilDueMillis() {
        var wait = super.getWaitTimeMs();
        // without a connection Ratis does not wait, also if there is nothing to send
        if (wait <= 0 && !hasAppendEntries()) wait = Math.max(0, getHeartbeatWaitTimeMs());
        if (asked && isBehind()) return Math.min(wait, 1);
        if (knowsAllSent() || !isAnswering()) return wait;
        var sinceSent = sinceSentMillis(); // a commit that took longer wakes nobody, so it is looked for
        return Math.min(wait, sinceSent < afterMillis ? afterMillis - sinceSent : afterMillis);
    }

    /// Ratis never goes back behind what a follower has once confirmed, unless entries are refused. So a follower that
    /// has lost the end of its log would wait for the next write. One such answer to a heartbeat may just be late.
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        var isRepeated =
                requestFirstIndex == RaftLog.INVALID_LOG_INDEX && wanted.getAndSet(replyNextIndex) == replyNextIndex;
        return isRepeated ? replyNextIndex : super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    }

    /// Ratis learns how far a follower is from its replies to entries alone. If the last reply is lost, commits
    /// and changes of leaders or members wait for the next write, which a new leader never takes. A follower has
    /// what it knows to be committed. An entry beyond that is sent again after two heartbeats, since at the first
    /// one its reply may just be arriving.
    private void makeUpForLostReply() {
        var sent = getFollower().getNextIndex() - 1;
        if (getFollower().getCommitIndex() == sent && getFollower().updateMatchIndex(sent))
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        var waits = sent > Math.max(getFollower().getMatchIndex(), getRaftLog().getLastCommittedIndex())
                && !hasPendingDataRequests()
                && !super.hasAppendEntries()
                && isAnswering();
        var isLost = waits && sent == unconfirmed;
        unconfirmed = waits && !isLost ? sent : -1;
        if (isLost) getFollower().setNextIndex(sent);
    }

    private boolean isGathering() {
        if (!spare) return false;
        var now = System.nanoTime();
        return now - batchEndNanos < 0 && now - readEndNanos >= 0;
    }

    private boolean isBehind() {
        return getRaftLog().getLastCommittedIndex() > getFollower().getCommitIndex();
    }

    /// Whether the follower knows of each entry it was sent that it is committed.
    private boolean knowsAllSent() {
        return getFollower().getCommitIndex() >= getFollower().getNextIndex() - 1;
    }

    private long sinceSentMillis() {
        return getFollower().getLastRpcSendTime().elapsedTimeMs();
    }

    /// One that is silent gets heartbeats only, or what it leaves unanswered would pile up.
    private boolean isAnswering() {
        return getFollower().getLastRpcResponseTime().elapsedTimeMs()
                < getServer().properties().minRpcTimeoutMs();
    }
}
