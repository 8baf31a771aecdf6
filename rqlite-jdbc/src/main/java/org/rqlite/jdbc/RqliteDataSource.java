// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Properties;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;

/// Makes connections from a URL and bean properties. It is not a pool.
///
/// Each setting of the driver is a property, which wins over the option of the same name in the URL. Null takes it
/// back. A getter returns what was set here, or else the default. Values are checked when a connection is made.
/// Any thread may use it.
@SuppressWarnings("exports") // users do not need the annotations of JSpecify to compile
public final class RqliteDataSource implements DataSource {
    private final Properties properties = new Properties();
    private volatile String url = "";
    private volatile int loginTimeoutSeconds;
    private volatile @Nullable PrintWriter logWriter;

    /// Makes a data source that still needs [#setUrl].
    public RqliteDataSource() {}

    /// Makes a data source for a URL such as `jdbc:rqlite://a:4001,b:4001,c:4001`.
    public RqliteDataSource(String url) {
        this.url = url;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return open(properties);
    }

    @Override
    public Connection getConnection(@Nullable String user, @Nullable String password) throws SQLException {
        var own = new Properties(properties);
        own.setProperty(Setting.USER.key(), user == null ? "" : user);
        own.setProperty(Setting.PASSWORD.key(), password == null ? "" : password);
        return open(own);
    }

    private Connection open(Properties given) throws SQLException {
        var settings = Settings.parse(url, given);
        var log = logWriter;
        if (log != null) log.println("connecting to " + settings.url());
        return RqliteDriver.open(settings, loginTimeoutSeconds);
    }

    /// Returns the URL as it was set.
    public String getUrl() {
        return url;
    }

    /// Sets the URL, which names the nodes and may have options.
    public void setUrl(String url) {
        this.url = url;
    }

    /// Returns the property `user`.
    public String getUser() {
        return get(Setting.USER);
    }

    /// Sets `user`.
    public void setUser(@Nullable String value) {
        set(Setting.USER, value);
    }

    /// Sets `password`, which cannot be read back.
    public void setPassword(@Nullable String value) {
        set(Setting.PASSWORD, value);
    }

    /// Returns the property `level`.
    public String getLevel() {
        return get(Setting.LEVEL);
    }

    /// Sets `level`.
    public void setLevel(@Nullable String value) {
        set(Setting.LEVEL, value);
    }

    /// Returns the property `freshness`.
    public String getFreshness() {
        return get(Setting.FRESHNESS);
    }

    /// Sets `freshness`, a duration such as `5s`.
    public void setFreshness(@Nullable String value) {
        set(Setting.FRESHNESS, value);
    }

    /// Returns the property `freshnessStrict`.
    public boolean isFreshnessStrict() {
        return Boolean.parseBoolean(get(Setting.FRESHNESS_STRICT));
    }

    /// Sets `freshnessStrict`.
    public void setFreshnessStrict(boolean value) {
        set(Setting.FRESHNESS_STRICT, String.valueOf(value));
    }

    /// Returns the property `linearizableTimeout`.
    public String getLinearizableTimeout() {
        return get(Setting.LINEARIZABLE_TIMEOUT);
    }

    /// Sets `linearizableTimeout`, a duration such as `5s`.
    public void setLinearizableTimeout(@Nullable String value) {
        set(Setting.LINEARIZABLE_TIMEOUT, value);
    }

    /// Returns the property `connectTimeout`.
    public String getConnectTimeout() {
        return get(Setting.CONNECT_TIMEOUT);
    }

    /// Sets `connectTimeout`, a duration such as `5s`.
    public void setConnectTimeout(@Nullable String value) {
        set(Setting.CONNECT_TIMEOUT, value);
    }

    /// Returns the property `failoverTimeout`.
    public String getFailoverTimeout() {
        return get(Setting.FAILOVER_TIMEOUT);
    }

    /// Sets `failoverTimeout`, a duration such as `5s`.
    public void setFailoverTimeout(@Nullable String value) {
        set(Setting.FAILOVER_TIMEOUT, value);
    }

    /// Returns the property `queryTimeout`.
    public String getQueryTimeout() {
        return get(Setting.QUERY_TIMEOUT);
    }

    /// Sets `queryTimeout`, a duration such as `5s`.
    public void setQueryTimeout(@Nullable String value) {
        set(Setting.QUERY_TIMEOUT, value);
    }

    /// Returns the property `networkTimeout`.
    public String getNetworkTimeout() {
        return get(Setting.NETWORK_TIMEOUT);
    }

    /// Sets `networkTimeout`, a duration such as `5s`.
    public void setNetworkTimeout(@Nullable String value) {
        set(Setting.NETWORK_TIMEOUT, value);
    }

    /// Returns the property `followLeader`.
    public boolean isFollowLeader() {
        return Boolean.parseBoolean(get(Setting.FOLLOW_LEADER));
    }

    /// Sets `followLeader`.
    public void setFollowLeader(boolean value) {
        set(Setting.FOLLOW_LEADER, String.valueOf(value));
    }

    /// Returns the property `tls`.
    public boolean isTls() {
        return Boolean.parseBoolean(get(Setting.TLS));
    }

    /// Sets `tls`.
    public void setTls(boolean value) {
        set(Setting.TLS, String.valueOf(value));
    }

    /// Returns the property `cacert`.
    public String getCacert() {
        return get(Setting.CACERT);
    }

    /// Sets `cacert`.
    public void setCacert(@Nullable String value) {
        set(Setting.CACERT, value);
    }

    /// Returns the property `clientCert`.
    public String getClientCert() {
        return get(Setting.CLIENT_CERT);
    }

    /// Sets `clientCert`.
    public void setClientCert(@Nullable String value) {
        set(Setting.CLIENT_CERT, value);
    }

    /// Returns the property `clientKey`.
    public String getClientKey() {
        return get(Setting.CLIENT_KEY);
    }

    /// Sets `clientKey`.
    public void setClientKey(@Nullable String value) {
        set(Setting.CLIENT_KEY, value);
    }

    /// Returns the property `trustStore`.
    public String getTrustStore() {
        return get(Setting.TRUST_STORE);
    }

    /// Sets `trustStore`.
    public void setTrustStore(@Nullable String value) {
        set(Setting.TRUST_STORE, value);
    }

    /// Sets `trustStorePassword`, which cannot be read back.
    public void setTrustStorePassword(@Nullable String value) {
        set(Setting.TRUST_STORE_PASSWORD, value);
    }

    /// Returns the property `keyStore`.
    public String getKeyStore() {
        return get(Setting.KEY_STORE);
    }

    /// Sets `keyStore`.
    public void setKeyStore(@Nullable String value) {
        set(Setting.KEY_STORE, value);
    }

    /// Sets `keyStorePassword`, which cannot be read back.
    public void setKeyStorePassword(@Nullable String value) {
        set(Setting.KEY_STORE_PASSWORD, value);
    }

    private String get(Setting setting) {
        return properties.getProperty(setting.key(), setting.byDefault());
    }

    private void set(Setting setting, @Nullable String value) {
        if (value == null) properties.remove(setting.key());
        else properties.setProperty(setting.key(), value);
    }

    @Override
    public int getLoginTimeout() {
        return loginTimeoutSeconds;
    }

    /// Limits the time for connecting, over all nodes. With zero, each node has its `connectTimeout`.
    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        if (seconds < 0) throw new SQLDataException("the login timeout is negative: " + seconds, "22023");
        loginTimeoutSeconds = seconds;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }

    /// Sets a writer that gets one line for each connection.
    @Override
    public void setLogWriter(@Nullable PrintWriter out) {
        logWriter = out;
    }

    @Override
    public Logger getParentLogger() {
        return new RqliteDriver().getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (!isWrapperFor(type)) throw new SQLException("the data source is no " + type.getName(), "HY000");
        return type.cast(this);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }
}
