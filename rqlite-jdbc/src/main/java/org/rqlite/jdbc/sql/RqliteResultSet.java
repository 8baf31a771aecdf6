// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Column;
import org.rqlite.jdbc.transport.Rows;

/// A cursor over the rows of one result.
final class RqliteResultSet implements Getters, ForwardResultSet, ReadOnlyResultSet, Unwrapped {
    private final RqliteConnection connection;
    private final @Nullable RqliteStatement statement;
    private final List<Column> columns;
    private final Rows rows;
    private final int fieldSizeMax;
    private final Map<String, Integer> positions = new HashMap<>();
    private @Nullable Object @Nullable [] current;
    private @Nullable Object @Nullable [] following; // counts only if hasPeeked
    private boolean hasPeeked;
    private @Nullable SQLException failure; // kept, so that a broken result never looks complete
    private long rowCount;
    private boolean wasNull;
    private int fetchSize;
    private volatile boolean closed;

    /// Reads the first row, so that a query that fails there fails at its execution, and expressions have types.
    ///
    /// @param statement null for a result of `DatabaseMetaData`
    /// @param fieldSizeMax in bytes; zero means no limit
    RqliteResultSet(
            RqliteConnection connection,
            @Nullable RqliteStatement statement,
            List<Column> columns,
            Rows rows,
            int fieldSizeMax)
            throws SQLException {
        this.connection = connection;
        this.statement = statement;
        this.columns = columns;
        this.rows = rows;
        this.fieldSizeMax = fieldSizeMax;
        fetchSize = statement == null ? 0 : statement.getFetchSize();
        peek();
    }

    private boolean peek() throws SQLException {
        if (failure != null) throw failure;
        if (!hasPeeked) {
            try {
                following = rows.next();
            } catch (SQLException e) {
                failure = e;
                rows.close();
                throw e;
            }
            hasPeeked = true;
        }
        return following != null;
    }

    private void checkOpen() throws SQLException {
        connection.checkOpen();
        if (closed) throw new SQLNonTransientException("the result set is closed", "24000");
    }

    /// The value that tells the type of a column: that of the current row, or of the first.
    @Nullable
    Object sample(int index) {
        var row = rowCount == 0 ? following : current;
        return row == null ? null : row[index];
    }

    /// Closes it without telling its statement.
    void release() {
        closed = true;
        rows.close();
    }

    @Override
    public boolean next() throws SQLException {
        checkOpen();
        current = null;
        if (!peek()) return false;
        current = following;
        hasPeeked = false;
        rowCount++;
        return true;
    }

    @Override
    public @Nullable Object value(int column) throws SQLException {
        checkOpen();
        if (current == null)
            throw new SQLNonTransientException("there is no current row: call next() and check its result", "24000");
        Object value = current[Errors.index("column", column, columns.size())];
        wasNull = value == null;
        return value == null || fieldSizeMax == 0 ? value : Values.cut(value, fieldSizeMax);
    }

    @Override
    public boolean wasNull() throws SQLException {
        checkOpen();
        return wasNull;
    }

    @Override
    public int findColumn(String label) throws SQLException {
        checkOpen();
        Integer known = positions.get(label);
        if (known != null) return known;
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equalsIgnoreCase(label)) {
                positions.put(label, i + 1);
                return i + 1;
            }
        }
        throw new SQLSyntaxErrorException("the result has no column named " + label, "42S22");
    }

    @Override
    public ResultSetMetaData getMetaData() throws SQLException {
        checkOpen();
        return new ResultColumns(columns, this);
    }

    @Override
    public boolean isBeforeFirst() throws SQLException {
        checkOpen();
        return rowCount == 0 && peek();
    }

    @Override
    public boolean isAfterLast() throws SQLException {
        checkOpen();
        return rowCount > 0 && current == null;
    }

    @Override
    public boolean isFirst() throws SQLException {
        return getRow() == 1;
    }

    @Override
    public boolean isLast() throws SQLException {
        checkOpen();
        return current != null && !peek();
    }

    @Override
    public int getRow() throws SQLException {
        checkOpen();
        return current == null ? 0 : RqliteStatement.narrow(rowCount);
    }

    @Override
    public void setFetchSize(int size) throws SQLException {
        checkOpen();
        Errors.notNegative("the fetch size", size);
        fetchSize = size;
    }

    @Override
    public int getFetchSize() throws SQLException {
        checkOpen();
        return fetchSize;
    }

    @Override
    public @Nullable Statement getStatement() throws SQLException {
        checkOpen();
        return statement;
    }

    @Override
    public @Nullable SQLWarning getWarnings() throws SQLException {
        checkOpen();
        return null; // SQLite has no warnings
    }

    @Override
    public void clearWarnings() throws SQLException {
        checkOpen();
    }

    @Override
    public boolean isClosed() {
        return closed || connection.isClosed();
    }

    @Override
    public void close() {
        if (closed) return;
        release();
        if (statement != null) statement.resultClosed();
    }
}
