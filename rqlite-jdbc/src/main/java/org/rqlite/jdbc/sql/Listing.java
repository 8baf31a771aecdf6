// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Column;
import org.rqlite.jdbc.transport.Rows;

/// A result of `DatabaseMetaData` while it is put together.
final class Listing {
    private final RqliteConnection connection;
    private final List<Column> columns = new ArrayList<>();
    private final List<@Nullable Object[]> rows = new ArrayList<>();

    /// An empty one.
    ///
    /// @param header the names of the columns between spaces; `#` follows that of a number, `?` that of a boolean
    Listing(RqliteConnection connection, String header) {
        this.connection = connection;
        for (var name : header.split(" ", -1)) {
            String type = name.endsWith("?") ? "BOOLEAN" : "TEXT";
            columns.add(new Column(name.replaceAll("[#?]", ""), name.endsWith("#") ? "INTEGER" : type, ""));
        }
    }

    /// Adds a row. The columns after the last value are null.
    Listing add(@Nullable Object... values) throws SQLException {
        @Nullable Object[] row = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            row[i] = value == null ? null : Arguments.stored(value);
        }
        rows.add(row);
        return this;
    }

    /// Adds the rows of a query.
    Listing select(String sql, @Nullable Object... arguments) throws SQLException {
        for (var row : connection.select(sql, arguments)) add(row);
        return this;
    }

    ResultSet open() throws SQLException {
        connection.checkOpen();
        return new RqliteResultSet(connection, null, columns, Rows.of(rows), 0);
    }
}
