// SPDX-License-Identifier: Apache-2.0
package org.rqlite.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import org.flywaydb.core.internal.database.sqlite.SQLiteDatabaseType;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.ExecutionTemplate;

/// Makes Flyway treat rqlite as SQLite. Flyway finds it as a service.
public final class RqliteDatabaseType extends SQLiteDatabaseType {
    private static final String PREFIX = "jdbc:rqlite:";

    /// Called by Flyway.
    public RqliteDatabaseType() {}

    @Override
    public String getName() {
        return "rqlite";
    }

    /// The driver gives `SQLite` as its product name, so this type must be asked before that one.
    @Override
    public int getPriority() {
        return super.getPriority() + 1;
    }

    @Override
    public boolean handlesJDBCUrl(String url) {
        return url.startsWith(PREFIX);
    }

    @Override
    public String getDriverClass(String url, ClassLoader classLoader) {
        return "org.rqlite.jdbc.RqliteDriver";
    }

    @Override
    public boolean handlesDatabaseProductNameAndVersion(String name, String version, Connection connection) {
        try {
            var url = connection.getMetaData().getURL();
            return url != null && handlesJDBCUrl(url);
        } catch (SQLException e) {
            throw new FlywaySqlException("Unable to read the URL of the connection", e);
        }
    }

    @Override
    public ExecutionTemplate createTransactionalExecutionTemplate(Connection connection, boolean rollbackOnException) {
        return new RepeatedTransaction(
                connection, super.createTransactionalExecutionTemplate(connection, rollbackOnException));
    }
}
