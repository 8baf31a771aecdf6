// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;
import org.rqlite.security.Tls;
import org.rqlite.store.peer.Channels;
import org.rqlite.store.peer.PeerException;

/// Carries the calls of one of Ratis's channels to where its node is now, on a connection of ours. Any thread.
///
/// Ratis builds its channels without keep-alives or a short limit on connecting, and lets nobody add them.
final class RaftChannel extends Channel implements AutoCloseable {
    private final String nodeId;
    private final Supplier<Optional<String>> address;
    private final Optional<Tls> tls;
    private final ReentrantLock lock = new ReentrantLock();
    private Channels channels; // guarded by lock; holds only the one to `dialed`
    private Optional<String> dialed = Optional.empty(); // guarded by lock
    private boolean closed; // guarded by lock

    /// @param address `host:port` of the node, asked at each call
    RaftChannel(String nodeId, Supplier<Optional<String>> address, Optional<Tls> tls) {
        this.nodeId = nodeId;
        this.address = address;
        this.tls = tls;
        this.channels = Channels.ofRaft(tls);
    }

    @Override
    public String authority() {
        return nodeId;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        lock.lock();
        try {
            follow();
            if (dialed.isEmpty()) return new Failed<>("no address known for node " + nodeId);
            var channel = channels.to(dialed.get());
            return new Watched<>(channel.newCall(method, options), channel);
        } catch (PeerException e) {
            return new Failed<>(String.valueOf(e.getMessage()));
        } finally {
            lock.unlock();
        }
    }

    /// Ends the connection with its calls if the node has another address now.
    void follow() {
        lock.lock();
        try {
            var now = address.get();
            if (now.equals(dialed)) return;
            dialed = now;
            redial();
        } finally {
            lock.unlock();
        }
    }

    /// Ends the connection with its calls; the next call makes a new one.
    void redial() {
        lock.lock();
        try {
            channels.close();
            if (!closed) channels = Channels.ofRaft(tls);
        } finally {
            lock.unlock();
        }
    }

    boolean leadsTo(String id) {
        return nodeId.equals(id);
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            channels.close();
        } finally {
            lock.unlock();
        }
    }

    /// A call that has the name looked up again if it is refused: another node may have got the address.
    private static final class Watched<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final ManagedChannel channel;

        Watched(ClientCall<Q, A> call, ManagedChannel channel) {
            super(call);
            this.channel = channel;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            var watching = new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                    var isRefused = !status.isOk() && status.getCode() != Status.Code.CANCELLED;
                    if (isRefused && channel.getState(false) == ConnectivityState.READY) channel.resetConnectBackoff();
                    super.onClose(status, trailers);
                }
            };
            super.start(watching, headers);
        }
    }

    /// A call that has nowhere to go.
    private static final class Failed<Q, A> extends ClientCall<Q, A> {
        private final String why;

        Failed(String why) {
            this.why = why;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            listener.onClose(Status.UNAVAILABLE.withDescription(why), new Metadata());
        }

        @Override
        public void request(int count) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }
}
