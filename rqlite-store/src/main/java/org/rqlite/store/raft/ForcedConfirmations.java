// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Keeps a follower from confirming entries that are not on its disk yet (I1).
///
/// When a leader sends an entry again, Ratis finds it in its memory and replies at once, although the first
/// write may not have ended. The reply then confirms what is forced, and the leader asks again.
record ForcedConfirmations(LocalRaftState state) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!RaftCallFilter.APPEND.equals(call.getMethodDescriptor().getFullMethodName()))
            return next.startCall(call, headers);
        var limiting = new SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // the same type as it was
            public void sendMessage(A message) {
                super.sendMessage(message instanceof AppendEntriesReplyProto reply ? (A) limited(reply) : message);
            }
        };
        return next.startCall(limiting, headers);
    }

    private AppendEntriesReplyProto limited(AppendEntriesReplyProto reply) {
        long forced = state.group()
                .map(group -> group.division().getRaftLog().getFlushIndex())
                .orElse(reply.getMatchIndex());
        return reply.getMatchIndex() <= forced
                ? reply
                : reply.toBuilder().setMatchIndex(forced).build();
    }
}
