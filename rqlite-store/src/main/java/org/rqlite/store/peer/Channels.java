// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.rqlite.api.disco.HostPort;
import org.rqlite.security.PeerSecurity;
import org.rqlite.security.Tls;
import org.rqlite.store.tls.TlsDialing;

/// The connections to other nodes, one for each address, the least used given up first. Any thread.
public final class Channels implements AutoCloseable {
    private static final int OPEN_MAX = 256;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(10); // as long as a handshake may take
    private static final int FLOW_WINDOW_BYTES = 1 << 20;
    // a ping waits behind a window of entries, which takes this long at 50 KB/s
    private static final KeepAlive OF_RAFT = new KeepAlive(Duration.ofSeconds(10), Duration.ofSeconds(20));

    private final UnaryOperator<String> route;
    private final Supplier<Optional<Tls>> tls;
    private final Consumer<NettyChannelBuilder> settings;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Open> open = new LinkedHashMap<>(16, 0.75f, true); // guarded by lock
    private final AtomicLong disconnects = new AtomicLong();
    private volatile Optional<InetAddress> source = Optional.empty();
    private boolean closed; // guarded by lock

    private record Open(ManagedChannel channel, long since) {}

    /// @param route the address to dial for an address
    Channels(PeerLimits limits, UnaryOperator<String> route, PeerSecurity security) {
        this(route, security::dialing, builder -> {
            var timeout = Duration.ofMillis(limits.keepAlive().toMillis() / 2);
            new KeepAlive(limits.keepAlive(), timeout).applyTo(builder);
            builder.directExecutor(); // our listeners only pass on
        });
    }

    private Channels(UnaryOperator<String> route, Supplier<Optional<Tls>> tls, Consumer<NettyChannelBuilder> settings) {
        this.route = route;
        this.tls = tls;
        this.settings = settings;
    }

    /// Connections for the calls of Ratis, whose listeners may block.
    ///
    /// @param tls with which nodes are dialed
    public static Channels ofRaft(Optional<Tls> tls) {
        return new Channels(UnaryOperator.identity(), () -> tls, OF_RAFT::applyTo);
    }

    /// The connection to a node, which may not stand yet.
    ///
    /// @throws PeerException if that is no address
    public ManagedChannel to(String address) throws PeerException {
        var dialed = HostPort.parse(route.apply(address))
                .orElseThrow(() -> new PeerException(
                        PeerException.Kind.UNREACHABLE, "\"" + address + "\" is not an address of the form host:port"));
        lock.lock();
        try {
            if (closed) throw new PeerException(PeerException.Kind.UNREACHABLE, address + ": this node is stopping");
            var known = open.get(address);
            if (known != null && !isWorthless(known)) return known.channel();
            if (known != null) known.channel().shutdown(); // what is under way on it ends by itself
            var channel = connect(dialed);
            var _ = channel.getState(true); // from now on it is idle only once it has lost its connection
            open.put(address, new Open(channel, System.nanoTime()));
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

    /// gRPC waits for up to two minutes before it tries an address again that did not answer. A node that was just
    /// started must not wait for that: we start anew instead, at most ten times a second. An idle channel would
    /// dial where the name led when its connection ended, which is where a node was before it moved.
    private static boolean isWorthless(Open known) {
        var age = System.nanoTime() - known.since();
        return switch (known.channel().getState(false)) {
            case READY -> false;
            case IDLE, TRANSIENT_FAILURE -> age > RETRY_NANOS;
            case CONNECTING -> age > CONNECT_NANOS;
            case SHUTDOWN -> true;
        };
    }

    private ManagedChannel connect(HostPort address) {
        var builder =
                NettyChannelBuilder.forTarget(AddressResolver.target(address)).usePlaintext();
        tls.get().ifPresent(with -> builder.useTransportSecurity().sslContext(new TlsDialing(with)));
        source.ifPresent(local -> builder.localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
            @Override
            public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                return new InetSocketAddress(local, 0);
            }
        }));
        settings.accept(builder);
        return builder.defaultLoadBalancingPolicy(PickFirst.POLICY)
                .disableRetry() // a write goes out once (S9)
                .maxInboundMessageSize(PeerLimits.MESSAGE_BYTES_MAX)
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .build();
    }

    private void evictEldest() {
        var eldest = open.entrySet().iterator();
        eldest.next().getValue().channel().shutdown();
        eldest.remove();
    }

    /// Ends all connections with their calls.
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
