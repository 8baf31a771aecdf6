// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Has a follower on which nobody reads apply entries in batches: one transaction of SQLite for many entries.
///
/// Each message with entries also says how far the log is committed. This takes that number out of all but one message
/// in 20 ms. A lower commit index is always true, and the entries are written and acknowledged as ever. Heartbeats stay
/// whole, so the end of a burst is applied within `-raft-commit-timeout`. Any thread.
final class CommitBatching implements ServerInterceptor {
    static final Duration BATCH = Duration.ofMillis(20);
    static final Duration UNREAD = Duration.ofSeconds(10); // after the last read

    private final LongSupplier nanos;
    private volatile boolean read; // since the last message; cheaper for readers than the clock
    private long batchNanos; // guarded by this: when the batch ends
    private long unreadNanos; // guarded by this: from when on nobody is taken to read

    /// @param nanos of a monotonic clock
    CommitBatching(LongSupplier nanos) {
        this.nanos = nanos;
        batchNanos = nanos.getAsLong();
        unreadNanos = batchNanos;
    }

    /// Somebody reads this node's database.
    void read() {
        if (!read) read = true;
    }

    /// The message as Ratis shall see it.
    synchronized AppendEntriesRequestProto batched(AppendEntriesRequestProto request) {
        var now = nanos.getAsLong();
        if (read) {
            read = false;
            unreadNanos = now + UNREAD.toNanos();
        }
        if (request.getEntriesCount() == 0 || now - unreadNanos < 0) return request;
        if (now - batchNanos < 0)
            return request.toBuilder()
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .build();
        batchNanos = now + BATCH.toNanos();
        return request;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var listener = next.startCall(call, headers);
        if (!RaftCallFilter.APPEND.equals(call.getMethodDescriptor().getFullMethodName())) return listener;
        return new SimpleForwardingServerCallListener<>(listener) {
            @Override
            @SuppressWarnings("unchecked") // the same type as it was
            public void onMessage(Q message) {
                super.onMessage(message instanceof AppendEntriesRequestProto request ? (Q) batched(request) : message);
            }
        };
    }
}
