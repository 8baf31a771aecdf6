// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.settings.Address;

/// The sockets of one JDBC connection. Any thread; no lock is held during I/O.
final class Links {
    // for the leader, for a read replica, and for a result that is being read
    private static final int IDLE_MAX = 3;

    private final @Nullable SSLSocketFactory tls;
    private final Set<Link> open = ConcurrentHashMap.newKeySet();
    private final List<Link> idle = new ArrayList<>(); // guarded by this; the one used last comes last
    private final Map<Address, Integer> turns = new ConcurrentHashMap<>();
    private volatile boolean closed;

    Links(@Nullable SSLSocketFactory tls) {
        this.tls = tls;
    }

    /// Connects to one of the IP addresses of a node. Each has its share of the time.
    Link open(Address node, long limitNanos) throws IOException {
        var ips = InetAddress.getAllByName(node.host());
        var turn = turns.getOrDefault(node, 0);
        for (var i = 0; ; i++) {
            try {
                return open(node, ips[Math.floorMod(turn + i, ips.length)], limitNanos / ips.length);
            } catch (IOException e) {
                if (i == ips.length - 1 || e instanceof SSLException) throw e;
            }
        }
    }

    /// Connects to this very machine.
    Link open(Address node, InetAddress ip, long limitNanos) throws IOException {
        var link = new Link(node, ip, open::remove);
        open.add(link);
        try {
            if (closed) throw new IOException("the connection is closed");
            link.connect(tls, limitNanos);
            return link;
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
    }

    /// Takes out an idle link to the node.
    synchronized Optional<Link> idle(Address node) {
        for (var i = idle.size() - 1; i >= 0; i--) {
            if (idle.get(i).node().equals(node)) return Optional.of(idle.remove(i));
        }
        return Optional.empty();
    }

    /// Keeps a link for the next call if it is ready for one, and closes it otherwise.
    void release(Link link) {
        if (link.isReady()) keep(link).ifPresent(Link::close);
        else link.close();
    }

    private synchronized Optional<Link> keep(Link link) {
        idle.add(link);
        return idle.size() > IDLE_MAX ? Optional.of(idle.remove(0)) : Optional.empty();
    }

    /// Closes the idle links to a node that has failed. If its name has several IP addresses, the next comes first.
    void forget(Address node) {
        turns.merge(node, 1, Integer::sum);
        for (var link = idle(node); link.isPresent(); link = idle(node))
            link.get().close();
    }

    boolean isClosed() {
        return closed;
    }

    /// Closes all links, also those in use, and opens no more.
    void close() {
        closed = true;
        open.forEach(Link::close);
    }
}
