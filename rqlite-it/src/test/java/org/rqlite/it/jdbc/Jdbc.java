// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Short forms for the tests of transactions.
final class Jdbc {
    private Jdbc() {}

    /// A connection with auto-commit off, which is patient with a busy machine.
    static Connection manual(String nodes, String options) throws SQLException {
        var connection = DriverManager.getConnection("jdbc:rqlite://" + nodes + "?connectTimeout=1m" + options);
        connection.setAutoCommit(false);
        return connection;
    }

    static void run(Connection connection, String... texts) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var sql : texts) statement.execute(sql);
        }
    }

    /// The first column of a query.
    static List<String> column(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return column(statement.executeQuery(sql), 1);
        }
    }

    static List<String> column(ResultSet rows, int position) throws SQLException {
        var values = new ArrayList<String>();
        while (rows.next()) values.add(rows.getString(position));
        return values;
    }

    static SQLException fails(String state, ThrowingCallable call) {
        var error = catchThrowableOfType(SQLException.class, call);
        assertThat((Throwable) error).as("an error with the state " + state).isNotNull();
        assertThat(error.getSQLState()).as(error.toString()).isEqualTo(state);
        return error;
    }
}
