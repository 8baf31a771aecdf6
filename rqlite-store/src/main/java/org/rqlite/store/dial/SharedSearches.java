// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.dial;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.rqlite.api.disco.HostPort;

/// The searches under way, one for an address however many connections wait for it: a resolver that does not answer
/// holds a thread for many seconds, and gRPC asks several times in each (I9). Any thread.
public final class SharedSearches {
    private final Function<HostPort, List<InetSocketAddress>> search;
    private final Map<HostPort, CompletableFuture<List<InetSocketAddress>>> running = new ConcurrentHashMap<>();

    /// By the system's resolver, or by its last answer.
    public SharedSearches() {
        var names = new KnownNames();
        this(address -> SocketSearch.answeringFirst(names.sockets(address)));
    }

    SharedSearches(Function<HostPort, List<InetSocketAddress>> search) {
        this.search = search;
    }

    /// The search that is under way, or a new one.
    CompletableFuture<List<InetSocketAddress>> of(HostPort address) {
        return running.computeIfAbsent(address, this::start);
    }

    private CompletableFuture<List<InetSocketAddress>> start(HostPort address) {
        var thread = Thread.ofPlatform().daemon().name("dial-" + address.text());
        return CompletableFuture.supplyAsync(() -> run(address), thread::start);
    }

    private List<InetSocketAddress> run(HostPort address) {
        try {
            return search.apply(address);
        } finally {
            running.remove(address);
        }
    }
}
