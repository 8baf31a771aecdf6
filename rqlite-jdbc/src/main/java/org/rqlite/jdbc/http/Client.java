// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.rqlite.jdbc.settings.Address;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;
import org.rqlite.jdbc.transport.Limits;

/// What all calls of one connection share: sockets, the choice of node, the keys and the password.
final class Client {
    static final String PATH = "/db/statements";
    private static final byte[] NO_STATEMENTS = "{\"statements\":[]}".getBytes(StandardCharsets.UTF_8);
    private static final long TRUSTED_IDLE_NANOS = 2_000_000_000L;
    private static final System.Logger LOG = System.getLogger(Client.class.getName());

    private final Settings settings;
    private final Links links;
    private final Nodes nodes;
    private final Keys keys = new Keys();
    private final String headers;
    private final long connectNanos;
    private final long failoverNanos;
    private volatile String version = "";

    Client(Settings settings, Links links) {
        this.settings = settings;
        this.links = links;
        this.nodes = new Nodes(settings.nodes());
        this.connectNanos = settings.duration(Setting.CONNECT_TIMEOUT).toNanos();
        this.failoverNanos = settings.duration(Setting.FAILOVER_TIMEOUT).toNanos();
        var credentials = settings.text(Setting.USER) + ":" + settings.text(Setting.PASSWORD);
        var basic = Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
        this.headers = "Content-Type: application/json\r\n"
                + (settings.has(Setting.USER) ? "Authorization: Basic " + basic + "\r\n" : "");
    }

    /// The node for a call. If another is said to lead, a thread tries to reach it, so that no call waits for that.
    Address choose(boolean onlyReads) {
        if (staysLocal(onlyReads)) return nodes.any();
        nodes.toScout().ifPresent(leader -> {
            var scout = new Thread(() -> scout(leader), "rqlite-jdbc-find-leader");
            scout.setDaemon(true);
            scout.start();
        });
        return nodes.leader();
    }

    /// Whether such a call keeps away from the leader.
    boolean staysLocal(boolean onlyReads) {
        return onlyReads && settings.readsLocally();
    }

    /// The first node that has not failed.
    Address any() {
        return nodes.any();
    }

    /// The node that a write would go to now.
    Address chosen() {
        return nodes.leader();
    }

    private void scout(Address leader) {
        var reached = false;
        try {
            var limits = new Limits(links::isClosed, Duration.ZERO, Duration.ZERO);
            links.release(greeted(leader, limits, connectNanos));
            reached = true;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot reach the leader address={0} cause={1}", leader, e);
        } finally {
            if (reached) nodes.reached(leader);
            else nodes.missed(leader);
        }
    }

    /// A link on which the node has answered a moment ago.
    ///
    /// A write is not sent into a connection that may be dead, since its outcome would then be in doubt.
    /// The greeting also tells a recent index for its key.
    Link take(Address node, Limits limits) throws IOException {
        var idle = links.idle(node);
        if (idle.isPresent() && idle.get().idleNanos() < TRUSTED_IDLE_NANOS) return idle.get();
        idle.ifPresent(links::release);
        return greeted(node, limits, connectNanos);
    }

    /// A link on which the node has just accepted the user and shown that it has the endpoint.
    Link greeted(Address node, Limits limits, long limitNanos) throws IOException {
        var idle = links.idle(node);
        if (idle.isPresent()) {
            try {
                return greet(idle.get(), limits, limitNanos);
            } catch (SocketTimeoutException | Refusal e) {
                throw e;
            } catch (IOException e) {
                limits.check(); // otherwise the node has closed an idle connection, as it may
            }
        }
        return greet(links.open(node, Math.min(limitNanos, limits.remainingNanos())), limits, limitNanos);
    }

    private Link greet(Link link, Limits limits, long limitNanos) throws IOException {
        var start = System.nanoTime();
        try {
            var response = link.send("POST " + PATH, headers, NO_STATEMENTS, silentNanos -> {
                limits.check();
                if (silentNanos > 0 && System.nanoTime() - start > limitNanos) throw silence(limitNanos);
            });
            answer(link, response).finish();
            // A proxy may close each connection after one answer.
            if (link.isReady()) return link;
            link.close();
            return links.open(link.node(), link.ip(), Math.min(limitNanos, limits.remainingNanos()));
        } catch (IOException e) {
            link.close();
            throw e;
        }
    }

    static SocketTimeoutException silence(long nanos) {
        return new SocketTimeoutException("the node has not answered within " + nanos / 1_000_000 + " ms");
    }

    /// Begins to read a response, and notes what it tells about the cluster.
    Answer answer(Link link, Response response) throws IOException {
        return Answer.begin(response, answer -> {
            if (!response.version().isEmpty()) version = response.version();
            if (answer.code().equals("key_expired")) keys.expired(answer.index());
            else keys.told(answer.index());
            if (!answer.leader().isEmpty() && settings.isOn(Setting.FOLLOW_LEADER)) {
                leader(answer.leader(), settings.isOn(Setting.TLS), link.ip()).ifPresent(nodes::named);
            }
        });
    }

    /// The address in the leader's URL, unless it would change the protocol, or is the loopback of another machine.
    static Optional<Address> leader(String url, boolean tls, InetAddress toldBy) {
        var scheme = tls ? "https://" : "http://";
        if (!url.startsWith(scheme)) return Optional.empty();
        return Address.parse(url.substring(scheme.length()), tls ? 443 : 80)
                .filter(leader -> toldBy.isLoopbackAddress()
                        || !leader.host().matches("(?i)(.*\\.)?localhost\\.?|127\\.[0-9.]+|0\\.0\\.0\\.0|[0:]+1?"));
    }

    /// Turns away from a node.
    void failed(Address node, IOException cause) {
        LOG.log(System.Logger.Level.DEBUG, "a node has failed address={0} cause={1}", node, cause);
        nodes.failed(node);
        if (!(cause instanceof Refusal)) links.forget(node);
    }

    String headers() {
        return headers;
    }

    /// The headers of a request that has a key.
    String headers(String key) {
        return headers + "Idempotency-Key: " + key + "\r\n";
    }

    Links links() {
        return links;
    }

    Keys keys() {
        return keys;
    }

    int nodeCount() {
        return nodes.count();
    }

    long connectNanos() {
        return connectNanos;
    }

    long failoverNanos() {
        return failoverNanos;
    }

    String version() {
        return version;
    }
}
