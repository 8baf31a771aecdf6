// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.dial;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.disco.HostPort;

/// Finds the sockets behind an address, whoever answers first in front: a name may have addresses of both families of
/// which one leads nowhere, and gRPC would wait for it for half a minute before it tries the next.
///
/// Nobody waits here: names are looked up, and several sockets tried, on a thread of their own. Any thread.
public final class SocketSearch {
    private static final System.Logger LOG = System.getLogger(SocketSearch.class.getName());
    private static final long TURN_MILLIS = 100; // for a socket, before the next is tried beside it (RFC 8305)
    private static final int CONNECT_MILLIS = 2000;

    private final Consumer<List<InetSocketAddress>> found;
    private final SharedSearches searches;
    // only the outcome of this one counts
    private final AtomicReference<@Nullable Future<?>> last = new AtomicReference<>();

    /// @param searches of all connections
    /// @param found told of each outcome: no socket if the name has never had an address
    public SocketSearch(SharedSearches searches, Consumer<List<InetSocketAddress>> found) {
        this.searches = searches;
        this.found = found;
    }

    /// Starts a search, unless it is under way; the outcome of one for another address is no longer told.
    ///
    /// @param address of a node
    @SuppressWarnings("ReferenceEquality") // the very same search
    public void look(HostPort address) {
        var search = literal(address.host())
                .map(host -> CompletableFuture.completedFuture(List.of(new InetSocketAddress(host, address.port()))))
                .orElseGet(() -> searches.of(address));
        if (search == last.getAndSet(search)) return;
        var _ = search.thenAccept(sockets -> {
                    if (search == last.get()) found.accept(sockets);
                })
                .whenComplete((_, error) -> {
                    if (error != null) LOG.log(Level.ERROR, "cannot dial address=" + address.text(), error);
                });
    }

    /// A node's address as a certificate or the head of a request names it.
    ///
    /// @param address of a node
    /// @return `host:port`, without a zone, which is this machine's own matter
    public static String authority(HostPort address) {
        return address.text().replaceFirst("%[^\\]]*", "");
    }

    /// Where there is nothing to look up; a link-local address may be on several links.
    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host))
                    .filter(address -> !(address instanceof Inet6Address && address.isLinkLocalAddress()));
        } catch (IllegalArgumentException _) { // a name
            return Optional.empty();
        }
    }

    /// The same sockets, the first that answers in front; two seconds at most.
    static List<InetSocketAddress> answeringFirst(List<InetSocketAddress> sockets) {
        if (sockets.size() < 2) return sockets;
        var tries = new ExecutorCompletionService<InetSocketAddress>(Thread::startVirtualThread);
        try {
            int open = 0;
            for (var socket : sockets) {
                tries.submit(() -> connected(socket));
                open++;
                var ended = tries.poll(TURN_MILLIS, TimeUnit.MILLISECONDS);
                if (ended == null) continue;
                if (ended.state() == Future.State.SUCCESS) return inFront(ended.resultNow(), sockets);
                open--;
            }
            for (; open > 0; open--) {
                var ended = tries.take();
                if (ended.state() == Future.State.SUCCESS) return inFront(ended.resultNow(), sockets);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return sockets;
    }

    private static InetSocketAddress connected(InetSocketAddress to) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(to, CONNECT_MILLIS);
            return to;
        }
    }

    private static List<InetSocketAddress> inFront(InetSocketAddress first, List<InetSocketAddress> sockets) {
        var order = new ArrayList<>(sockets);
        order.remove(first);
        order.addFirst(first);
        return order;
    }
}
