// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.rqlite.store.peer.RaftGreetings;

/// Shows each request for a vote to [TransitionVotes] before Ratis gets it, unless the request may be meant for an
/// earlier incarnation of this node (S1).
record TransitionVoteCalls(TransitionVotes votes) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var ratis = next.startCall(call, headers);
        var isVote = RaftCallFilter.VOTE.equals(call.getMethodDescriptor().getFullMethodName());
        if (!isVote || !RaftGreetings.namesAddressee(headers)) return ratis;
        return new SimpleForwardingServerCallListener<>(ratis) {
            private boolean answered; // one thread at a time, by gRPC's rule

            @Override
            public void onMessage(Q message) {
                if (answered) return;
                answered = message instanceof RequestVoteRequestProto request && answer(call, request);
                if (!answered) super.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                if (!answered) super.onHalfClose();
            }
        };
    }

    @SuppressWarnings("unchecked") // the method's type of reply
    private <A> boolean answer(ServerCall<?, A> call, RequestVoteRequestProto request) {
        try {
            var reply = votes.answer(request);
            if (reply.isEmpty()) return false;
            call.sendHeaders(new Metadata());
            call.sendMessage((A) reply.get());
            call.close(Status.OK, new Metadata());
        } catch (IOException e) {
            call.close(Status.UNAVAILABLE.withDescription(e.getMessage()), new Metadata());
        }
        return true;
    }
}
