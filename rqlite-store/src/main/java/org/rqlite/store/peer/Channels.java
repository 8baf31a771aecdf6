// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.rqlite.api.disco.HostPort;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.tls.TlsDialing;

/// The connections to other nodes, one for each address, the least used given up first. Any thread.
final class Channels implements AutoCloseable {
    private static final int OPEN_MAX = 256;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LOOK_UP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(10); // as long as a handshake may take
    private static final int FLOW_WINDOW_BYTES = 1 << 20;

    private final PeerLimits limits;
    private final UnaryOperator<String> route;
    private final PeerSecurity security;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Open> open = new LinkedHashMap<>(16, 0.75f, true); // guarded by lock
    private final AtomicLong disconnects = new AtomicLong();
    private volatile Optional<InetAddress> source = Optional.empty();
    private boolean closed; // guarded by lock

    private record Open(ManagedChannel channel, long since, long lookedUp) {}

    /// @param route the address to dial for an address
    Channels(PeerLimits limits, UnaryOperator<String> route, PeerSecurity security) {
        this.security = security;
        this.limits = limits;
        this.route = route;
    }

    /// The connection to a node, which may not stand yet.
    ///
    /// @throws PeerException if that is no address
    ManagedChannel to(String address) throws PeerException {
        var dialed = HostPort.parse(route.apply(address))
                .orElseThrow(() -> new PeerException(
                        PeerException.Kind.UNREACHABLE, "\"" + address + "\" is not an address of the form host:port"));
        lock.lock();
        try {
            if (closed) throw new PeerException(PeerException.Kind.UNREACHABLE, address + ": this node is stopping");
            var known = open.get(address);
            if (known != null && !isWorthless(known)) {
                followName(address, known);
                return known.channel();
            }
            if (known != null) known.channel().shutdown(); // what is under way on it ends by itself
            var channel = connect(dialed);
            var now = System.nanoTime();
            open.put(address, new Open(channel, now, now));
            if (open.size() > OPEN_MAX) evictEldest();
            return channel;
        } finally {
            lock.unlock();
        }
    }

    /// Makes further connections from this local address.
    void dialFrom(Optional<InetAddress> address) {
        source = address;
    }

    long disconnects() {
        return disconnects.get();
    }

    /// Gives a connection up; what is under way on it ends by itself.
    void disconnect(String address) {
        lock.lock();
        try {
            var known = open.remove(address);
            if (known == null) return;
            disconnects.incrementAndGet();
            known.channel().shutdown();
        } finally {
            lock.unlock();
        }
    }

    /// A node that does not answer may have moved. gRPC looks its name up again, and goes on if it has not.
    private void followName(String address, Open known) {
        var now = System.nanoTime();
        if (known.channel().getState(false) != ConnectivityState.CONNECTING || now - known.lookedUp() < LOOK_UP_NANOS)
            return;
        known.channel().resetConnectBackoff();
        open.put(address, new Open(known.channel(), known.since(), now));
    }

    /// gRPC waits for up to two minutes before it tries an address again that did not answer. A node that was just
    /// started must not wait for that: we start anew instead, at most ten times a second.
    private static boolean isWorthless(Open known) {
        var age = System.nanoTime() - known.since();
        return switch (known.channel().getState(false)) {
            case READY, IDLE -> false;
            case TRANSIENT_FAILURE -> age > RETRY_NANOS;
            case CONNECTING -> age > CONNECT_NANOS;
            case SHUTDOWN -> true;
        };
    }

    private ManagedChannel connect(HostPort address) {
        var builder =
                NettyChannelBuilder.forTarget(AddressResolver.target(address)).usePlaintext();
        security.dialing().ifPresent(tls -> builder.useTransportSecurity().sslContext(new TlsDialing(tls)));
        source.ifPresent(local -> builder.localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
            @Override
            public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                return new InetSocketAddress(local, 0);
            }
        }));
        return builder.directExecutor() // our listeners only pass on
                .defaultLoadBalancingPolicy(PickFirst.POLICY)
                .disableRetry() // a write goes out once (S9)
                .maxInboundMessageSize(PeerLimits.MESSAGE_BYTES_MAX)
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .keepAliveTime(limits.keepAlive().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(limits.keepAlive().toMillis() / 2, TimeUnit.MILLISECONDS)
                .build();
    }

    private void evictEldest() {
        var eldest = open.entrySet().iterator();
        eldest.next().getValue().channel().shutdown();
        eldest.remove();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            open.values().forEach(one -> one.channel().shutdownNow());
            open.clear();
        } finally {
            lock.unlock();
        }
    }
}
