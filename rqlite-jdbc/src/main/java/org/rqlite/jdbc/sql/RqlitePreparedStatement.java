// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Column;

/// A text with parameters. Nothing is sent to the database before it runs.
final class RqlitePreparedStatement extends RqliteStatement implements Setters {
    private static final Object UNSET = new Object();

    private final Command command;
    private final @Nullable Object[] arguments;

    RqlitePreparedStatement(RqliteConnection connection, Command command) {
        super(connection);
        this.command = command;
        arguments = new Object[command.script().parameterCount()];
        Arrays.fill(arguments, UNSET);
        poolable = true;
    }

    @Override
    Script parse(String sql) throws SQLException {
        throw Errors.misuse("a PreparedStatement cannot be given another SQL text: use a Statement");
    }

    private Bound bound() throws SQLException {
        checkOpen();
        List<@Nullable Object> values = new ArrayList<>(arguments.length);
        for (int i = 0; i < arguments.length; i++) {
            if (UNSET.equals(arguments[i]))
                throw new SQLNonTransientException("parameter " + (i + 1) + " has no value", "07001");
            values.add(arguments[i]);
        }
        return new Bound(command, values);
    }

    @Override
    public void bind(int parameter, @Nullable Object value) throws SQLException {
        checkOpen();
        arguments[Errors.index("parameter", parameter, arguments.length)] = value;
    }

    @Override
    public void clearParameters() throws SQLException {
        checkOpen();
        Arrays.fill(arguments, UNSET);
    }

    @Override
    public boolean execute() throws SQLException {
        return run(bound());
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        return query(bound());
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        return update(bound());
    }

    @Override
    public int executeUpdate() throws SQLException {
        return narrow(executeLargeUpdate());
    }

    @Override
    public void addBatch() throws SQLException {
        add(bound());
    }

    @Override
    public @Nullable ResultSetMetaData getMetaData() throws SQLException {
        ResultSet open = getResultSet();
        if (open != null && !open.isClosed()) return open.getMetaData();
        List<Column> columns = connection.describe(command.script());
        return columns.isEmpty() ? null : new ResultColumns(columns, null);
    }

    @Override
    public ParameterMetaData getParameterMetaData() throws SQLException {
        checkOpen();
        return new Parameters(arguments.length);
    }
}
