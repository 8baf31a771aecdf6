// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptors;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigSelector;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.PickSubchannelArgs;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;
import org.rqlite.security.Tls;

/// Finds where a node is now: Ratis knows peers by logical addresses `rq:///node-id` only, since it can never
/// change an address once used (A8).
///
/// Ratis's own channels get no address at all. Each gets an interceptor that passes its calls to a [RaftChannel].
///
/// gRPC has one registry of resolvers for the JVM, and an address is the same on all nodes since it stands in
/// the configuration. So that several nodes of one JVM still ask each its own address book, who asks is told by
/// the thread: Ratis opens a channel on a thread of the server's own group, see [#threads()]. A process with one
/// node does not depend on that.
final class PeerResolver extends NameResolverProvider implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PeerResolver.class.getName());
    private static final String SCHEME = "rq";

    private final Function<String, Optional<String>> addressOf;
    private final List<ClientInterceptor> calls;
    private final NodeThreads threads = new NodeThreads(this);
    // by channel: one that was idle for long resolves anew, on a thread of gRPC's
    private final Map<NameResolver.Args, PeerResolver> askers = Collections.synchronizedMap(new WeakHashMap<>());
    // two for each node that was ever called: Ratis keeps its channels until it stops
    private final Set<RaftChannel> channels = ConcurrentHashMap.newKeySet();
    private volatile Optional<Tls> tls = Optional.empty();
    private volatile boolean closed;

    private PeerResolver(Function<String, Optional<String>> addressOf, List<ClientInterceptor> calls) {
        this.addressOf = addressOf;
        this.calls = Stream.concat(Stream.of(new DirectReplies(threads)), calls.stream())
                .toList();
    }

    /// Registers a resolver with gRPC, for this JVM, until it is closed.
    ///
    /// @param addressOf the `host:port` of a node by its id; asked at each call, from any thread
    /// @param calls see all calls to other nodes
    static PeerResolver register(Function<String, Optional<String>> addressOf, ClientInterceptor... calls) {
        var resolver = new PeerResolver(addressOf, List.of(calls));
        NameResolverRegistry.getDefaultRegistry().register(resolver);
        return resolver;
    }

    /// The logical address of a node.
    static String address(String nodeId) {
        return SCHEME + ":///"
                + URLEncoder.encode(nodeId, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /// The parent of all threads of the server that asks this resolver.
    ThreadGroup threads() {
        return threads;
    }

    /// Says who is told if one of those threads dies because the JVM fails.
    void whenDead(Thread.UncaughtExceptionHandler handler) {
        threads.dead = handler;
    }

    /// Says how nodes are dialed; before the first call.
    void dialWith(Optional<Tls> dialing) {
        tls = dialing;
    }

    /// Asks the address book anew for all open channels; after it has changed.
    void refresh() {
        channels.forEach(RaftChannel::follow);
    }

    /// Ends the connections to a node with their calls; the next call makes a new one. Does not block.
    void redial(String nodeId) {
        channels.stream().filter(channel -> channel.leadsTo(nodeId)).forEach(RaftChannel::redial);
    }

    @Override
    public void close() {
        NameResolverRegistry.getDefaultRegistry().deregister(this);
        threads.dead = null;
        closed = true;
        channels.forEach(RaftChannel::close);
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return 5;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        if (!SCHEME.equals(target.getScheme())) return null; // gRPC then asks another provider
        // the channel first: gRPC's threads serve all nodes, and are in the group of whichever node started them
        var asker =
                Optional.ofNullable(askers.get(args)).or(NodeThreads::current).orElse(this);
        askers.put(args, asker);
        return asker.new Lookup(target.getPath().substring(1), args.getServiceConfigParser());
    }

    /// Tells the threads of one node from those of others.
    private static final class NodeThreads extends ThreadGroup {
        private final PeerResolver resolver;
        private volatile Thread.@Nullable UncaughtExceptionHandler dead;

        NodeThreads(PeerResolver resolver) {
            super("raft");
            this.resolver = resolver;
        }

        /// Ratis ends a division whose log or applier fails, and [GroupWatch] sees that. Its other exceptions come from
        /// threads that race with a change of role, and the node can go on.
        @Override
        public void uncaughtException(Thread thread, Throwable thrown) {
            var handler = dead;
            if (handler != null && thrown instanceof VirtualMachineError && !(thrown instanceof StackOverflowError))
                handler.uncaughtException(thread, thrown);
            else LOG.log(Level.ERROR, "thread " + thread.getName() + " ended by an exception", thrown);
        }

        static Optional<PeerResolver> current() {
            for (var group = Thread.currentThread().getThreadGroup(); group != null; group = group.getParent()) {
                if (group instanceof NodeThreads node) return Optional.of(node.resolver);
            }
            return Optional.empty();
        }
    }

    private final class Lookup extends NameResolver {
        private final String nodeId;
        private final ServiceConfigParser parser;

        Lookup(String nodeId, ServiceConfigParser parser) {
            this.nodeId = nodeId;
            this.parser = parser;
        }

        @Override
        public String getServiceAuthority() {
            return SCHEME; // never sent
        }

        @Override
        public void start(Listener2 listener) {
            var channel = new RaftChannel(nodeId, () -> addressOf.apply(nodeId), tls);
            channels.add(channel);
            if (closed) channel.close();
            var config = parser.parseServiceConfig(Map.of());
            var selector = new Calls(Objects.requireNonNull(config.getConfig()), channel);
            listener.onResult(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(List.of())) // after an error calls would skip the selector
                    .setServiceConfig(config)
                    .setAttributes(Attributes.newBuilder()
                            .set(InternalConfigSelector.KEY, selector)
                            .build())
                    .build());
        }

        /// The [RaftChannel] stays: gRPC also calls this for a channel that it takes for idle, since it sees no calls.
        @Override
        public void shutdown() {}
    }

    /// Takes the calls out of a channel that Ratis builds; gRPC offers no other way in.
    private final class Calls extends InternalConfigSelector implements ClientInterceptor {
        private final Object config;
        private final Channel ours;

        Calls(Object config, RaftChannel channel) {
            this.config = config;
            this.ours = ClientInterceptors.intercept(channel, calls);
        }

        @Override
        public Result selectConfig(PickSubchannelArgs args) {
            return Result.newBuilder().setConfig(config).setInterceptor(this).build();
        }

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return ours.newCall(method, options);
        }
    }
}
