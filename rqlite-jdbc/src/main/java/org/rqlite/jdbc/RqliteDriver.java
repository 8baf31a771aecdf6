// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Properties;
import java.util.function.Function;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.http.HttpTransport;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;
import org.rqlite.jdbc.sql.RqliteConnection;

/// The JDBC driver for URLs such as `jdbc:rqlite://a:4001,b:4001,c:4001?tls=true`.
///
/// `DriverManager` finds it by itself. It also takes `jdbc:rqlite:sqlite://…`, and `jdbc:rqlite:http://…` and
/// `jdbc:rqlite:https://…` with the options of rqlite's own driver.
@SuppressWarnings("exports") // users do not need the annotations of JSpecify to compile
public final class RqliteDriver implements Driver {
    static {
        try {
            DriverManager.registerDriver(new RqliteDriver());
        } catch (SQLException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /// Makes a driver, which has no state.
    public RqliteDriver() {}

    /// Connects to the first node that answers. Properties win over the options of the URL; unknown ones are ignored.
    ///
    /// @return null if the URL is for another driver
    /// @throws SQLException with the SQLState 28000 if the user is refused, and 08001 if a setting is wrong
    ///     or no node answers
    @Override
    public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
        if (!acceptsURL(url)) return null; // as DriverManager wants it
        return open(Settings.parse(url, info == null ? new Properties() : info), DriverManager.getLoginTimeout());
    }

    static Connection open(Settings settings, int loginTimeoutSeconds) throws SQLException {
        var transport = HttpTransport.connect(settings, Duration.ofSeconds(Math.max(0, loginTimeoutSeconds)));
        return new RqliteConnection(transport, settings.url(), settings.text(Setting.USER));
    }

    @Override
    public boolean acceptsURL(@Nullable String url) throws SQLException {
        if (url == null) throw new SQLNonTransientConnectionException("the URL is null", "08001");
        return Settings.accepts(url);
    }

    /// Lists all settings with their present values, except those of passwords. The URL may be incomplete.
    @Override
    public DriverPropertyInfo[] getPropertyInfo(@Nullable String url, @Nullable Properties info) {
        Function<Setting, String> values;
        try {
            values = Settings.read(url == null ? "" : url, info == null ? new Properties() : info)::text;
        } catch (SQLException e) { // tools ask while the user is still typing
            values = Setting::byDefault;
        }
        var all = new ArrayList<DriverPropertyInfo>();
        for (var setting : Setting.values()) {
            var value = setting.isSecret() ? "" : values.apply(setting);
            var property = new DriverPropertyInfo(setting.key(), value.isEmpty() ? null : value);
            property.description = setting.description();
            if (!setting.choices().isEmpty())
                property.choices = setting.choices().toArray(new String[0]);
            all.add(property);
        }
        return all.toArray(new DriverPropertyInfo[0]);
    }

    @Override
    public int getMajorVersion() {
        return 0;
    }

    @Override
    public int getMinorVersion() {
        return 1;
    }

    /// False, because SQLite lacks parts of SQL-92 Entry Level.
    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    /// The parent of the driver's loggers, which report failed nodes at the level `FINE`.
    @Override
    public Logger getParentLogger() {
        return Logger.getLogger("org.rqlite.jdbc");
    }
}
