// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/// The settings of a statement, which outlast its executions.
abstract class StatementSettings implements Statement, Unwrapped {
    final RqliteConnection connection;
    long rowsMax;
    int fieldSizeMax;
    int timeoutSeconds;
    int fetchSize;
    boolean poolable;
    boolean closesOnCompletion;
    volatile boolean closed;

    StatementSettings(RqliteConnection connection) {
        this.connection = connection;
    }

    final void checkOpen() throws SQLException {
        connection.checkOpen();
        if (closed) throw Errors.misuse("the statement is closed");
    }

    static int narrow(long count) {
        return (int) Math.min(count, Integer.MAX_VALUE);
    }

    @Override
    public long getLargeMaxRows() throws SQLException {
        checkOpen();
        return rowsMax;
    }

    @Override
    public void setLargeMaxRows(long value) throws SQLException {
        checkOpen();
        Errors.notNegative("the limit of rows", value);
        rowsMax = value;
    }

    @Override
    public int getMaxFieldSize() throws SQLException {
        checkOpen();
        return fieldSizeMax;
    }

    @Override
    public void setMaxFieldSize(int value) throws SQLException {
        checkOpen();
        Errors.notNegative("the limit of a field", value);
        fieldSizeMax = value;
    }

    @Override
    public int getQueryTimeout() throws SQLException {
        checkOpen();
        return timeoutSeconds;
    }

    @Override
    public void setQueryTimeout(int value) throws SQLException {
        checkOpen();
        Errors.notNegative("the timeout", value);
        timeoutSeconds = value;
    }

    @Override
    public int getFetchSize() throws SQLException {
        checkOpen();
        return fetchSize;
    }

    @Override
    public void setFetchSize(int value) throws SQLException {
        checkOpen();
        Errors.notNegative("the fetch size", value);
        fetchSize = value;
    }

    @Override
    public boolean isPoolable() throws SQLException {
        checkOpen();
        return poolable;
    }

    @Override
    public void setPoolable(boolean value) throws SQLException {
        checkOpen();
        poolable = value;
    }

    @Override
    public int getMaxRows() throws SQLException {
        return narrow(getLargeMaxRows());
    }

    @Override
    public void setMaxRows(int value) throws SQLException {
        setLargeMaxRows(value);
    }

    @Override
    public void closeOnCompletion() throws SQLException {
        checkOpen();
        closesOnCompletion = true;
    }

    @Override
    public boolean isCloseOnCompletion() throws SQLException {
        checkOpen();
        return closesOnCompletion;
    }

    @Override
    public void setEscapeProcessing(boolean enable) throws SQLException {
        checkOpen(); // either way, Script refuses a text that has an escape
    }

    @Override
    public void setCursorName(String name) throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    public void setFetchDirection(int direction) throws SQLException {
        checkOpen();
        if (direction != ResultSet.FETCH_FORWARD) throw Errors.forwardOnly();
    }

    @Override
    public int getFetchDirection() throws SQLException {
        checkOpen();
        return ResultSet.FETCH_FORWARD;
    }

    @Override
    public int getResultSetConcurrency() throws SQLException {
        checkOpen();
        return ResultSet.CONCUR_READ_ONLY;
    }

    @Override
    public int getResultSetType() throws SQLException {
        checkOpen();
        return ResultSet.TYPE_FORWARD_ONLY;
    }

    @Override
    public int getResultSetHoldability() throws SQLException {
        checkOpen();
        return ResultSet.HOLD_CURSORS_OVER_COMMIT;
    }

    @Override
    public Connection getConnection() throws SQLException {
        checkOpen();
        return connection;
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
}
