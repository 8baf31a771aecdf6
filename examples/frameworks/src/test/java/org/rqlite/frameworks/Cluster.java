// SPDX-License-Identifier: Apache-2.0
package org.rqlite.frameworks;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The three nodes that the script `run` has started.
final class Cluster {
    static final String URL = Objects.requireNonNull(System.getProperty("rqlite.url"), "use ./dev examples");

    private Cluster() {}

    /// Runs a statement, and returns the first column of its rows, if it has any.
    static List<String> run(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(URL);
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (!statement.execute(sql)) return values;
            for (var rows = statement.getResultSet(); rows.next(); ) values.add(rows.getString(1));
            return values;
        }
    }

    static void clear() throws SQLException {
        for (var table : run("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'")) {
            run("DROP TABLE \"" + table + "\"");
        }
    }
}
