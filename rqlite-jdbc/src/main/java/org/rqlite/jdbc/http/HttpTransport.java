// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.rqlite.jdbc.settings.Address;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Follower;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.NodeTransaction;
import org.rqlite.jdbc.transport.Transport;

/// The way of one JDBC connection to a cluster.
public final class HttpTransport implements Transport {
    private final Client client;
    private final String parameters;
    private final Duration queryTimeout;
    private final Duration defaultNetworkTimeout;
    private volatile Duration networkTimeout;

    private HttpTransport(Settings settings, Client client) {
        this.client = client;
        this.parameters = "level=" + settings.text(Setting.LEVEL)
                + parameter("freshness", settings.duration(Setting.FRESHNESS))
                + (settings.isOn(Setting.FRESHNESS_STRICT) ? "&freshness_strict" : "")
                + parameter("linearizable_timeout", settings.duration(Setting.LINEARIZABLE_TIMEOUT));
        this.queryTimeout = settings.duration(Setting.QUERY_TIMEOUT);
        this.defaultNetworkTimeout = settings.duration(Setting.NETWORK_TIMEOUT);
        this.networkTimeout = defaultNetworkTimeout;
    }

    private static String parameter(String name, Duration value) {
        return value.isZero() ? "" : "&" + name + "=" + value.toMillis() + "ms";
    }

    /// Asks each node once, until one accepts the user. The cluster need not have a leader.
    ///
    /// @param loginTimeout for all nodes together; zero means that each has its `connectTimeout`
    public static HttpTransport connect(Settings settings, Duration loginTimeout) throws SQLException {
        var links = new Links(settings.isOn(Setting.TLS) ? Tls.sockets(settings) : null);
        var transport = new HttpTransport(settings, new Client(settings, links));
        try {
            transport.greetAny(loginTimeout, settings.isOn(Setting.TLS));
            return transport;
        } catch (SQLException | RuntimeException e) {
            transport.close();
            throw e;
        }
    }

    private void greetAny(Duration timeout, boolean tls) throws SQLException {
        var limits = new Limits(client.links()::isClosed, Duration.ZERO, timeout);
        var failures = new LinkedHashMap<Address, String>();
        IOException last = null;
        // The leader comes first, and may be one of the others.
        for (var tries = 0; tries <= client.nodeCount() && limits.stop().isEmpty(); tries++) {
            var node = client.chosen();
            if (failures.containsKey(node) && last != null) {
                client.failed(node, last);
                continue;
            }
            try {
                var share = limits.remainingNanos() / Math.max(1, client.nodeCount() - failures.size());
                client.links().release(client.greeted(node, limits, Math.min(client.connectNanos(), share)));
                return;
            } catch (IOException e) {
                if (e instanceof Refusal refusal && refusal.isOfTheUser())
                    throw Errors.refused(refusal, node, limits.stop());
                var hint = !tls && mayWantTls(e) ? " (is this the HTTP port, and does it need tls=true?)" : "";
                failures.put(node, Errors.describe(e) + hint);
                client.failed(node, e);
                last = e;
            }
        }
        var stop = limits.stop();
        if (stop.equals(Optional.of(Limits.Stop.NETWORK_TIMEOUT))) {
            throw new SQLTimeoutException(
                    "cannot connect within the login timeout: " + Errors.list(failures), "08001", last);
        }
        var reason = stop.map(Limits.Stop::text).orElseGet(() -> Errors.list(failures));
        throw new SQLTransientConnectionException("cannot connect: " + reason, "08001", last);
    }

    private static boolean mayWantTls(IOException failure) {
        if (failure instanceof Refusal refusal) return refusal.status() == 400;
        return failure instanceof EOFException
                || failure instanceof ProtocolException
                || failure.getClass() == SocketException.class; // a reset; its subclasses mean that nobody listens
    }

    @Override
    public Exchange exchange(Call call) {
        return new StatementsExchange(client, call, limits(call.timeout()), "POST " + Client.PATH + "?" + parameters);
    }

    @Override
    public NodeTransaction transaction(NodeTransaction.Mode mode, long lastInsertId, String resumes) {
        return new HttpTransaction(
                client,
                this::limits,
                new HttpTransaction.Beginning(
                        mode, lastInsertId, parameters + (resumes.isEmpty() ? "" : "&resumes=" + resumes)));
    }

    @Override
    public String follow(Follower follower) throws SQLException {
        return new FeedExchange(client, follower).run();
    }

    private Limits limits(Duration timeout) {
        return new Limits(client.links()::isClosed, timeout.isZero() ? queryTimeout : timeout, networkTimeout);
    }

    @Override
    public Duration failoverTimeout() {
        return Duration.ofNanos(client.failoverNanos());
    }

    @Override
    public boolean ping(Duration timeout) {
        try {
            greetAny(timeout, true);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    @Override
    public void networkTimeout(Duration timeout) {
        networkTimeout = timeout.isZero() ? defaultNetworkTimeout : timeout;
    }

    @Override
    public String serverVersion() {
        return client.version();
    }

    @Override
    public void close() {
        client.links().close();
    }
}
