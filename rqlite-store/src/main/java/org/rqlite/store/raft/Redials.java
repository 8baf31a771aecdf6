// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Says which connections are made anew while there is no leader, by what became of the questions for votes.
///
/// One that is silent may be dead, or in a slow handshake that would never end if it were begun again and again. One
/// that answers stays. Any thread.
final class Redials implements ClientInterceptor {
    private final Set<String> answered = ConcurrentHashMap.newKeySet(); // ids of nodes

    /// Whether a node has not answered since this was last asked.
    boolean wasSilent(String nodeId) {
        return !answered.remove(nodeId);
    }

    /// The election is over.
    void forget() {
        answered.clear();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        var call = next.newCall(method, options);
        return RaftCallFilter.VOTE.equals(method.getFullMethodName()) ? new WatchedQuestion<>(call) : call;
    }

    private final class WatchedQuestion<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private volatile Optional<String> asked = Optional.empty();

        WatchedQuestion(ClientCall<Q, A> call) {
            super(call);
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            var watching = new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                    if (status.isOk()) asked.ifPresent(answered::add);
                    super.onClose(status, trailers);
                }
            };
            super.start(watching, headers);
        }

        @Override
        public void sendMessage(Q message) {
            asked = RaftCallFilter.addressee(message);
            super.sendMessage(message);
        }
    }
}
