// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.disco.HostPort;
import org.rqlite.store.dial.SharedSearches;
import org.rqlite.store.dial.SocketSearch;

/// Has gRPC find nodes by their addresses as all of this project does, by [SocketSearch]: gRPC's own way knows neither
/// link-local addresses without a zone nor names with an underscore. Found by gRPC as a service.
public final class AddressResolver extends NameResolverProvider {
    private static final String SCHEME = "node";

    private final SharedSearches searches = new SharedSearches();

    /// For [java.util.ServiceLoader].
    public AddressResolver() {}

    /// What to give to gRPC for an address.
    static String target(HostPort address) {
        try {
            return new URI(SCHEME, "", "/" + address.text(), null).toString(); // brackets and zones escaped
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("no address: " + address, e);
        }
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return 1; // not to be the default
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        if (!SCHEME.equals(target.getScheme())) return null; // gRPC then asks another provider
        var address = HostPort.parse(target.getPath().substring(1));
        if (address.isEmpty()) return null; // gRPC then refuses the target
        return new Lookup(address.get());
    }

    private final class Lookup extends NameResolver {
        private final HostPort address;
        private volatile Optional<SocketSearch> search = Optional.empty(); // from start to shutdown

        Lookup(HostPort address) {
            this.address = address;
        }

        @Override
        public String getServiceAuthority() {
            return SocketSearch.authority(address);
        }

        @Override
        public void start(Listener2 listener) {
            search = Optional.of(new SocketSearch(searches, sockets -> listener.onResult(result(sockets))));
            refresh();
        }

        private static ResolutionResult result(List<InetSocketAddress> sockets) {
            // an empty list fails the calls; an error would too, but gRPC logs each one
            var groups = sockets.isEmpty()
                    ? List.<EquivalentAddressGroup>of()
                    : List.of(new EquivalentAddressGroup(List.copyOf(sockets)));
            return ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(groups))
                    .build();
        }

        @Override
        public void refresh() {
            search.ifPresent(known -> known.look(address));
        }

        @Override
        public void shutdown() {
            search = Optional.empty(); // gRPC may try a search again that fails after this
        }
    }
}
