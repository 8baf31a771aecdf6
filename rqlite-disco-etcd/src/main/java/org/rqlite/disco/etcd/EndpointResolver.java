// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.etcd;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.StatusOr;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.disco.HostPort;

/// Finds all addresses of all endpoints, and again whenever a connection is lost, by the system's resolver. That of
/// jetcd knows the first address of a name alone, and holds up every call while it asks.
final class EndpointResolver extends NameResolver {
    private final URI target;
    private final Args args;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile @Nullable Listener2 listener; // from the start on

    private EndpointResolver(URI target, Args args) {
        this.target = target;
        this.args = args;
    }

    /// What leads gRPC to such a resolver.
    ///
    /// @param authority the name that each certificate must have; empty for the endpoint's own
    static URI target(List<HostPort> endpoints, String authority) throws URISyntaxException {
        var path = endpoints.stream().map(HostPort::text).distinct().collect(Collectors.joining(",", "/", ""));
        // as a host, an IPv6 address gets its brackets; only as an authority may a name have an underscore
        if (authority.contains(":")) return new URI(Provider.SCHEME, authority, path, null);
        return new URI(Provider.SCHEME, authority, path, null, null);
    }

    @Override
    public String getServiceAuthority() {
        return Objects.requireNonNullElse(target.getAuthority(), "");
    }

    @Override
    public void start(Listener2 channel) {
        listener = channel;
        refresh();
    }

    /// Asks on a thread of gRPC, since a resolver takes as long as it likes; one look-up at a time.
    @Override
    public void refresh() {
        var channel = listener;
        if (channel == null || !asking.compareAndSet(false, true)) return;
        Objects.requireNonNull(args.getOffloadExecutor()).execute(() -> {
            var found = Stream.of(target.getPath().substring(1).split(","))
                    .flatMap(endpoint -> HostPort.parse(endpoint).stream())
                    .map(this::group)
                    .toList();
            asking.set(false);
            channel.onResult(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(found))
                    .build());
        });
    }

    /// One endpoint, whose addresses are tried in turn.
    private EquivalentAddressGroup group(HostPort endpoint) {
        var name = getServiceAuthority().isEmpty() ? endpoint.text() : getServiceAuthority();
        var attributes = Attributes.newBuilder()
                .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, name)
                .build();
        return new EquivalentAddressGroup(sockets(endpoint), attributes);
    }

    private static List<SocketAddress> sockets(HostPort endpoint) {
        try {
            return List.copyOf(endpoint.sockets());
        } catch (UnknownHostException _) {
            // cannot be connected to, of which the call tells and after which gRPC asks anew
            return List.of(InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port()));
        }
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    /// Makes resolvers for targets such as `endpoints:///host1:2379,host2:2379`.
    static final class Provider extends NameResolverProvider {
        static final Provider INSTANCE = new Provider();

        private static final String SCHEME = "endpoints";

        private Provider() {}

        @Override
        protected boolean isAvailable() {
            return true;
        }

        @Override
        protected int priority() {
            return 0; // its scheme is never taken for one that is not given
        }

        @Override
        public String getDefaultScheme() {
            return SCHEME;
        }

        @Override
        public @Nullable NameResolver newNameResolver(URI target, Args args) {
            return SCHEME.equals(target.getScheme()) ? new EndpointResolver(target, args) : null;
        }
    }
}
