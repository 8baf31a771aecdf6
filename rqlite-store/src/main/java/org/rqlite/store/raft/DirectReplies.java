// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Lets the network's thread tell Ratis that a follower has taken entries, which saves a hand-over for each reply.
///
/// Ratis only notes such a reply and wakes other threads. On a refusal or at the end of a call it may wait for the disk
/// or for the network, so those go to a thread of their own, in order.
final class DirectReplies implements ClientInterceptor {
    private final ThreadFactory threads;

    /// @param threads the group by which connections find this node's address book
    DirectReplies(ThreadGroup threads) {
        this.threads =
                Thread.ofPlatform().group(threads).name("append-reply").daemon().factory();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (!RaftCallFilter.APPEND.equals(method.getFullMethodName())) return next.newCall(method, options);
        return new SimpleForwardingClientCall<>(next.newCall(method, options.withExecutor(Runnable::run))) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new Replies<>(listener, threads), headers);
            }
        };
    }

    private static final class Replies<A> extends SimpleForwardingClientCallListener<A> {
        private final ThreadFactory threads;
        // one thread at a time, by gRPC's rule; it holds one reply at most, since the next is asked for at its end (I9)
        private CompletableFuture<?> handedOver = CompletableFuture.completedFuture(true);

        Replies(ClientCall.Listener<A> listener, ThreadFactory threads) {
            super(listener);
            this.threads = threads;
        }

        @Override
        public void onMessage(A message) {
            var taken = message instanceof AppendEntriesReplyProto reply
                    && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS;
            if (taken && handedOver.isDone()) super.onMessage(message);
            else handOver(() -> super.onMessage(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            handOver(() -> super.onClose(status, trailers));
        }

        private void handOver(Runnable event) {
            var before = handedOver;
            var done = new CompletableFuture<Boolean>();
            handedOver = done;
            threads.newThread(() -> {
                        try {
                            before.join();
                            event.run();
                        } finally {
                            done.complete(true);
                        }
                    })
                    .start();
        }
    }
}
