// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.BatchUpdateException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;
import org.rqlite.jdbc.transport.Sql;

/// Runs statements and holds their outcome. One thread at a time, except for [#cancel].
abstract class RqliteStatement extends StatementSettings {
    private static final int SQLITE_ERROR = 1;

    private final List<Bound> batch = new ArrayList<>();
    private @Nullable RqliteResultSet result;
    private @Nullable RqliteResultSet keyResult;
    private GeneratedKeys generated = new GeneratedKeys();
    private long updateCount = -1;
    private volatile @Nullable Exchange running; // also while its rows are streamed

    /// A command with the values of its parameters.
    record Bound(Command command, List<@Nullable Object> arguments) {}

    RqliteStatement(RqliteConnection connection) {
        super(connection);
    }

    /// Reads a text that was given to one of the methods of `Statement`.
    abstract Script parse(String sql) throws SQLException;

    final boolean run(Bound bound) throws SQLException {
        Script script = bound.command().script();
        if (bound.command().keys().areRows()) {
            update(bound);
            return false;
        }
        open(bound, script.onlyReads() ? Call.Mode.READ_ONLY : Call.Mode.READ_WRITE);
        return result != null;
    }

    final ResultSet query(Bound bound) throws SQLException {
        Script script = bound.command().script();
        if (script.returnsRows()) {
            open(bound, script.onlyReads() ? Call.Mode.READ_ONLY : Call.Mode.READ_WRITE);
        } else {
            // SQLite has the last word, and so a text that it does not understand gets its own error
            reset();
            connection.admit(script);
            if (connection.describe(script).isEmpty()) throw Errors.noRows();
            open(bound, Call.Mode.READ_WRITE);
        }
        if (result == null) throw Errors.noRows();
        return result;
    }

    private void open(Bound bound, Call.Mode mode) throws SQLException {
        reset();
        Script script = checked(bound);
        boolean streamed = fetchSize > 0 && script.onlyReads() && script.isSingle();
        Result.Done done = RqliteConnection.done(
                send(List.of(bound), mode, rowsMax, streamed).get(0));
        if (streamed && closed) { // by another thread meanwhile
            done.rows().close();
            checkOpen();
        }
        // a write may still fail after its last row, which must not wait until the application has read that far
        Rows rows = script.onlyReads() ? done.rows() : Rows.of(RqliteConnection.drain(done.rows()));
        generated.addRowid(done);
        if (done.columns().isEmpty()) {
            updateCount = done.rowsAffected();
        } else {
            result = new RqliteResultSet(
                    connection, this, done.columns(), streamed ? connection.guard(rows) : rows, fieldSizeMax);
        }
    }

    final long update(Bound bound) throws SQLException {
        reset();
        checked(bound);
        checkUpdate(bound);
        var single = new ArrayList<>(List.of(bound));
        Result.Done done = RqliteConnection.done(write(single).get(0));
        generated.add(single.get(0).command(), done);
        updateCount = done.rowsAffected();
        return updateCount;
    }

    private Script checked(Bound bound) throws SQLException {
        Script script = bound.command().script();
        if (!script.endsWithTemporary() || !connection.getAutoCommit()) return script;
        throw Errors.unsupported("a temporary table, view or trigger lasts for one transaction only: send it in one"
                + " text, batch or transaction with the statements that use it");
    }

    private static void checkUpdate(Bound bound) throws SQLException {
        if (bound.command().script().onlyReads()) {
            throw new SQLNonTransientException("the statement is a query: use executeQuery or execute", "07003");
        }
    }

    /// Sends statements in one call. If their table has no rowids to return, it replaces them by their plain form.
    private List<Result> write(List<Bound> statements) throws SQLException {
        List<Result> results = send(statements, Call.Mode.READ_WRITE, 0, false);
        // the first statement did not compile, so nothing was written
        if (statements.get(0).command().keys() == Command.Keys.ROWIDS
                && results.get(0) instanceof Result.Failed failed
                && failed.error().getErrorCode() == SQLITE_ERROR
                && String.valueOf(failed.error().getMessage()).contains("no such column: " + Command.ROWID)) {
            statements.replaceAll(
                    bound -> new Bound(Command.withLastRowid(bound.command().script()), bound.arguments()));
            return send(statements, Call.Mode.READ_WRITE, 0, false);
        }
        return results;
    }

    private List<Result> send(List<Bound> statements, Call.Mode mode, long limit, boolean streamed)
            throws SQLException {
        var texts = new ArrayList<Sql>(statements.size());
        boolean untold = false;
        for (var bound : statements) {
            Command command = bound.command();
            connection.admit(command.script());
            texts.add(new Sql(command.text(), bound.arguments(), command.needsRowid()));
            untold |= command.keys() == Command.Keys.UNASKED && command.script().inserts();
        }
        if (untold && !connection.getAutoCommit()) generated.untold();
        var call = new Call(texts, mode, 0, limit, Duration.ofSeconds(timeoutSeconds), streamed);
        try {
            return connection.send(call, exchange -> running = exchange);
        } finally {
            if (!streamed) running = null;
        }
    }

    final void add(Bound bound) throws SQLException {
        checkOpen();
        checkUpdate(bound);
        connection.admit(bound.command().script());
        batch.add(bound);
    }

    private void reset() throws SQLException {
        checkOpen();
        releaseResults();
        generated = new GeneratedKeys();
    }

    private void releaseResults() {
        if (result != null) result.release();
        if (keyResult != null) keyResult.release();
        result = null;
        keyResult = null;
        running = null;
        updateCount = -1;
    }

    /// The application has closed one of its result sets.
    final void resultClosed() {
        if (result != null && !result.isClosed()) return;
        running = null;
        if (closesOnCompletion && (keyResult == null || keyResult.isClosed())) close();
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        return run(new Bound(Command.of(parse(sql)), List.of()));
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        return update(new Bound(Command.of(parse(sql)), List.of()));
    }

    @Override
    public int executeUpdate(String sql) throws SQLException {
        return narrow(executeLargeUpdate(sql));
    }

    @Override
    public boolean execute(String sql, int keys) throws SQLException {
        return run(new Bound(Command.of(parse(sql), keys), List.of()));
    }

    @Override
    public long executeLargeUpdate(String sql, int keys) throws SQLException {
        return update(new Bound(Command.of(parse(sql), keys), List.of()));
    }

    @Override
    public int executeUpdate(String sql, int keys) throws SQLException {
        return narrow(executeLargeUpdate(sql, keys));
    }

    @Override
    public boolean execute(String sql, String[] keys) throws SQLException {
        return run(new Bound(Command.of(parse(sql), keys), List.of()));
    }

    @Override
    public long executeLargeUpdate(String sql, String[] keys) throws SQLException {
        return update(new Bound(Command.of(parse(sql), keys), List.of()));
    }

    @Override
    public int executeUpdate(String sql, String[] keys) throws SQLException {
        return narrow(executeLargeUpdate(sql, keys));
    }

    @Override
    public boolean execute(String sql, int[] keys) throws SQLException {
        return run(new Bound(Command.of(parse(sql), keys, connection), List.of()));
    }

    @Override
    public long executeLargeUpdate(String sql, int[] keys) throws SQLException {
        return update(new Bound(Command.of(parse(sql), keys, connection), List.of()));
    }

    @Override
    public int executeUpdate(String sql, int[] keys) throws SQLException {
        return narrow(executeLargeUpdate(sql, keys));
    }

    @Override
    public ResultSet executeQuery(String sql) throws SQLException {
        return query(new Bound(Command.of(parse(sql)), List.of()));
    }

    @Override
    public void addBatch(String sql) throws SQLException {
        add(new Bound(Command.of(parse(sql)), List.of()));
    }

    @Override
    public void clearBatch() throws SQLException {
        checkOpen();
        batch.clear();
    }

    @Override
    public int[] executeBatch() throws SQLException {
        return Arrays.stream(executeLargeBatch())
                .mapToInt(StatementSettings::narrow)
                .toArray();
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        reset();
        var statements = new ArrayList<>(batch);
        batch.clear();
        var counts = new long[statements.size()];
        if (statements.isEmpty()) return counts;
        // if the call fails as a whole, no count is known, and its error is not wrapped
        List<Result> results = write(statements);
        for (int i = 0; i < counts.length; i++) {
            try {
                Result.Done done = RqliteConnection.done(results.get(i));
                generated.add(statements.get(i).command(), done);
                counts[i] = done.rowsAffected();
            } catch (SQLException e) {
                var failure = new BatchUpdateException(
                        "statement " + (i + 1) + " of the batch failed: " + e.getMessage(),
                        e.getSQLState(),
                        e.getErrorCode(),
                        Arrays.copyOf(counts, i),
                        e);
                failure.setNextException(e);
                throw failure;
            }
        }
        return counts;
    }

    @Override
    public @Nullable ResultSet getResultSet() throws SQLException {
        checkOpen();
        return result;
    }

    @Override
    public long getLargeUpdateCount() throws SQLException {
        checkOpen();
        return updateCount;
    }

    @Override
    public int getUpdateCount() throws SQLException {
        return narrow(getLargeUpdateCount());
    }

    @Override
    public boolean getMoreResults() throws SQLException {
        return getMoreResults(CLOSE_CURRENT_RESULT);
    }

    @Override
    public boolean getMoreResults(int current) throws SQLException {
        checkOpen();
        if (current == KEEP_CURRENT_RESULT) throw Errors.unsupported("a statement has one result only");
        if (current != CLOSE_CURRENT_RESULT && current != CLOSE_ALL_RESULTS) {
            throw Errors.invalid("expected CLOSE_CURRENT_RESULT or CLOSE_ALL_RESULTS: " + current);
        }
        releaseResults();
        return false;
    }

    @Override
    public ResultSet getGeneratedKeys() throws SQLException {
        checkOpen();
        keyResult = generated.open(this);
        return keyResult;
    }

    @Override
    public void cancel() throws SQLException {
        checkOpen();
        Exchange exchange = running;
        if (exchange != null) exchange.cancel();
    }

    @Override
    public void close() {
        closed = true;
        batch.clear();
        releaseResults();
    }
}
