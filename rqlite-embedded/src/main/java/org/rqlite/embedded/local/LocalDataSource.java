// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;
import org.rqlite.jdbc.sql.RqliteConnection;
import org.rqlite.security.Credentials;

/// Makes connections that call a node directly. Any thread.
public final class LocalDataSource implements DataSource {
    // Flyway knows the driver by the beginning, and jOOQ the dialect by ":sqlite:".
    private static final String URL = "jdbc:rqlite:sqlite:embedded";
    private static final Set<Setting> OF_NETWORK = EnumSet.complementOf(EnumSet.of(
            Setting.USER,
            Setting.PASSWORD,
            Setting.LEVEL,
            Setting.FRESHNESS,
            Setting.FRESHNESS_STRICT,
            Setting.LINEARIZABLE_TIMEOUT,
            Setting.FAILOVER_TIMEOUT,
            Setting.QUERY_TIMEOUT,
            Setting.NETWORK_TIMEOUT));

    private final LocalNode node;
    private final Settings settings;
    private volatile int loginTimeoutSeconds; // a connection is made without waiting, so it is only remembered
    private volatile @Nullable PrintWriter logWriter;

    /// @param options as they follow the question mark of the driver's URL
    /// @throws IllegalArgumentException if an option is wrong
    public LocalDataSource(LocalNode node, String options) {
        this.node = node;
        try {
            var url = "jdbc:rqlite://embedded?" + options;
            var given = Settings.read(url, new Properties());
            for (var setting : OF_NETWORK) {
                if (given.has(setting))
                    throw new IllegalArgumentException("the option " + setting.key()
                            + " concerns the network, which the data source of an embedded node does not use");
            }
            settings = Settings.parse(url, new Properties());
        } catch (SQLException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        return getConnection(settings.text(Setting.USER), settings.text(Setting.PASSWORD));
    }

    @Override
    public Connection getConnection(@Nullable String user, @Nullable String password) throws SQLException {
        var credentials = new Credentials(Objects.toString(user, ""), Objects.toString(password, ""));
        var log = logWriter;
        if (log != null) log.println("connecting to " + URL);
        return new RqliteConnection(LocalTransport.connect(node, settings, credentials), URL, credentials.username());
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter writer) {
        logWriter = writer;
    }

    @Override
    public int getLoginTimeout() {
        return loginTimeoutSeconds;
    }

    @Override
    public void setLoginTimeout(int seconds) {
        loginTimeoutSeconds = seconds;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getLogger("org.rqlite");
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (isWrapperFor(type)) return type.cast(this);
        throw new SQLException("the data source is no " + type.getName(), "HY000");
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }

    @Override
    public String toString() {
        return URL;
    }
}
