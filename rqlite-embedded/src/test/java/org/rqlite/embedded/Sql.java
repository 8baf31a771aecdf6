// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Short forms for the tests.
final class Sql {
    static final String NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";
    static final String ENDLESS = NUMBERS + "SELECT count(*) FROM n";

    private Sql() {}

    /// Whether a thread runs a statement itself.
    static boolean isInSqlite(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("org.sqlite."));
    }

    static void run(EmbeddedNode node, String... texts) throws SQLException {
        try (var connection = node.dataSource().getConnection()) {
            run(connection, texts);
        }
    }

    static void run(Connection connection, String... texts) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var sql : texts) statement.execute(sql);
        }
    }

    /// The first column of a query.
    static List<String> column(EmbeddedNode node, String sql) throws SQLException {
        try (var connection = node.dataSource().getConnection()) {
            return column(connection, sql);
        }
    }

    static List<String> column(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            var values = new ArrayList<String>();
            while (rows.next()) values.add(rows.getString(1));
            return values;
        }
    }

    static SQLException fails(String state, ThrowingCallable call) {
        var error = catchThrowableOfType(SQLException.class, call);
        assertThat((Throwable) error).as("an error with the state " + state).isNotNull();
        assertThat(error.getSQLState()).as(error.toString()).isEqualTo(state);
        return error;
    }
}
