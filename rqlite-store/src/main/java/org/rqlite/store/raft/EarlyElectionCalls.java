// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/// Tells the [EarlyElection] what becomes of a leader's calls, and lets it correct the answers to pre-votes.
final class EarlyElectionCalls implements ServerInterceptor {
    private final EarlyElection election;

    EarlyElectionCalls(EarlyElection election) {
        this.election = election;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return switch (call.getMethodDescriptor().getFullMethodName()) {
            case RaftCallFilter.APPEND -> new LeaderCall<>(next.startCall(call, headers));
            case RaftCallFilter.VOTE -> new VoteCall<>(call).start(headers, next);
            default -> next.startCall(call, headers);
        };
    }

    /// Each leadership has calls of its own.
    private final class LeaderCall<Q> extends SimpleForwardingServerCallListener<Q> {
        private EarlyElection.@Nullable Leader leader; // one thread at a time, by gRPC's rule

        LeaderCall(ServerCall.Listener<Q> listener) {
            super(listener);
        }

        @Override
        public void onMessage(Q message) {
            if (leader == null && message instanceof AppendEntriesRequestProto request) {
                var id = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
                leader = new EarlyElection.Leader(id, request.getLeaderTerm());
            }
            election.heard();
            super.onMessage(message);
        }

        @Override
        public void onCancel() {
            if (leader != null) election.reset(leader);
            super.onCancel();
        }
    }

    private final class VoteCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private @Nullable Q question; // one thread at a time, by gRPC's rule

        VoteCall(ServerCall<Q, A> call) {
            super(call);
        }

        ServerCall.Listener<Q> start(Metadata headers, ServerCallHandler<Q, A> next) {
            return new SimpleForwardingServerCallListener<>(next.startCall(this, headers)) {
                @Override
                public void onMessage(Q message) {
                    question = message;
                    super.onMessage(message);
                }
            };
        }

        @Override
        @SuppressWarnings("unchecked") // the same type as it was
        public void sendMessage(A message) {
            if (question instanceof RequestVoteRequestProto request && message instanceof RequestVoteReplyProto reply)
                super.sendMessage((A) election.answer(request, reply));
            else super.sendMessage(message);
        }
    }
}
