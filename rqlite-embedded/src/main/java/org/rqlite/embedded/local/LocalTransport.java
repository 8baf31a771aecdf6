// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import org.rqlite.api.DatabaseException;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Follower;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.NodeTransaction;
import org.rqlite.jdbc.transport.Transport;
import org.rqlite.security.Credentials;

/// The way of one JDBC connection to the node in its JVM.
final class LocalTransport implements Transport {
    private final LocalNode node;
    private final Client client;
    private final Duration queryTimeout;
    private final Duration defaultNetworkTimeout;
    private volatile Duration networkTimeout;

    private LocalTransport(LocalNode node, Settings settings, Client client) {
        this.node = node;
        this.client = client;
        queryTimeout = settings.duration(Setting.QUERY_TIMEOUT);
        defaultNetworkTimeout = settings.duration(Setting.NETWORK_TIMEOUT);
        networkTimeout = defaultNetworkTimeout;
    }

    /// Checks the user. The cluster need not have a leader.
    static LocalTransport connect(LocalNode node, Settings settings, Credentials credentials) throws SQLException {
        var ending = node.ending().get();
        if (ending.isPresent())
            throw new SQLNonTransientConnectionException("cannot connect: " + ending.get(), "08001");
        var client = new Client(node, settings, credentials);
        try {
            var _ = client.kind(false);
        } catch (DatabaseException e) {
            throw new SQLTransientConnectionException("cannot connect: " + e.getMessage(), "08001", e);
        }
        return new LocalTransport(node, settings, client);
    }

    @Override
    public Exchange exchange(Call call) {
        return new LocalExchange(client, call, limits(call.timeout()));
    }

    @Override
    public NodeTransaction transaction(NodeTransaction.Mode mode, long lastInsertId, String resumes) {
        return new LocalTransaction(client, this::limits, mode, lastInsertId, resumes);
    }

    @Override
    public String follow(Follower follower) throws SQLException {
        return new LocalFeed(client, follower).run();
    }

    private Limits limits(Duration timeout) {
        return new Limits(client::isClosed, timeout.isZero() ? queryTimeout : timeout, networkTimeout);
    }

    @Override
    public Duration failoverTimeout() {
        return client.failoverTimeout();
    }

    @Override
    public boolean ping(Duration timeout) {
        return !client.isClosed();
    }

    @Override
    public void networkTimeout(Duration timeout) {
        networkTimeout = timeout.isZero() ? defaultNetworkTimeout : timeout;
    }

    @Override
    public String serverVersion() {
        return node.version();
    }

    @Override
    public void close() {
        client.close();
    }
}
