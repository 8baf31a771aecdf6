// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLWarning;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Column;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;
import org.rqlite.jdbc.transport.Sql;
import org.rqlite.jdbc.transport.Transport;

/// A JDBC connection. Threads may share it; their calls take turns.
public final class RqliteConnection implements Connection, ConnectionRefusals, Unwrapped {
    private static final Duration PING_MAX = Duration.ofSeconds(30);

    private final Transport transport;
    private final String url;
    private final String user;
    private final ReentrantLock turn = new ReentrantLock();
    private final Session session; // guarded by turn
    private volatile int networkTimeoutMillis;
    private volatile boolean closed;

    private interface Action {
        void run() throws SQLException;
    }

    /// A connection that owns its transport. Nothing is sent yet.
    ///
    /// @param transport closed with the connection
    /// @param url what `DatabaseMetaData.getURL()` returns
    /// @param user what `DatabaseMetaData.getUserName()` returns
    public RqliteConnection(Transport transport, String url, String user) {
        this.transport = transport;
        this.session = new Session(transport);
        this.url = url;
        this.user = user;
    }

    /// The way to the database, for a feed that has this connection to itself.
    public Transport transport() {
        return transport;
    }

    /// Sends a call with the state of this connection. Every statement takes this way.
    ///
    /// @param started is told the exchange before it runs, so that it can be cancelled
    List<Result> send(Call call, Consumer<Exchange> started) throws SQLException {
        turn.lock();
        try {
            checkOpen();
            return session.send(call, started);
        } finally {
            turn.unlock();
        }
    }

    private void inTurn(Action action) throws SQLException {
        turn.lock();
        try {
            checkOpen();
            action.run();
        } finally {
            turn.unlock();
        }
    }

    /// Checks that a text fits the commit mode, before it is sent.
    void admit(Script script) throws SQLException {
        session.admit(script);
    }

    /// The columns that a text would return. It is compiled, not run.
    List<Column> describe(Script script) throws SQLException {
        var sql = new Sql(script.text(), List.of());
        var mode = Call.Mode.DESCRIBE;
        // a node describes by the committed schema
        if (session.hasChangedSchema() && script.isSubquery()) {
            sql = new Sql(script.withoutRows(), Collections.nCopies(script.parameterCount(), 0L));
            mode = Call.Mode.READ_ONLY;
        } else if (session.hasChangedSchema() && script.changesRows() && !script.hasReturning()) {
            return List.of();
        }
        Result.Done done = ask(sql, mode);
        done.rows().close();
        return done.columns();
    }

    /// The version of SQLite on the nodes. Asking begins no transaction.
    String sqliteVersion() throws SQLException {
        var sql = new Sql("SELECT sqlite_version()", List.of());
        var results = new ArrayList<Result>();
        inTurn(() -> results.addAll(session.sendAlone(
                new Call(List.of(sql), Call.Mode.READ_ONLY, 0, 0, Duration.ZERO, false), exchange -> {})));
        return String.valueOf(drain(done(results.get(0)).rows()).get(0)[0]);
    }

    /// All rows of a query of the driver's own.
    List<@Nullable Object[]> select(String sql, @Nullable Object... arguments) throws SQLException {
        return drain(
                ask(new Sql(sql, Arrays.asList(arguments)), Call.Mode.READ_ONLY).rows());
    }

    private Result.Done ask(Sql sql, Call.Mode mode) throws SQLException {
        var results = new ArrayList<Result>();
        inTurn(() -> results.addAll(session.ask(new Call(List.of(sql), mode, 0, 0, Duration.ZERO, false))));
        return done(results.get(0));
    }

    static Result.Done done(Result result) throws SQLException {
        if (result instanceof Result.Failed failed) throw failed.error();
        return (Result.Done) result;
    }

    static List<@Nullable Object[]> drain(Rows rows) throws SQLException {
        try (rows) {
            List<@Nullable Object[]> all = new ArrayList<>();
            for (var row = rows.next(); row != null; row = rows.next()) all.add(row);
            return all;
        }
    }

    /// Makes streamed rows take turns with calls, because they use the transport too.
    Rows guard(Rows rows) {
        return new Rows() {
            @Override
            public @Nullable Object @Nullable [] next() throws SQLException {
                turn.lock();
                try {
                    return rows.next();
                } finally {
                    turn.unlock();
                }
            }

            @Override
            public void close() {
                rows.close();
            }
        };
    }

    void checkOpen() throws SQLException {
        if (closed) throw new SQLNonTransientConnectionException("the connection is closed", "08003");
    }

    static void checkTypeMap(@Nullable Map<String, Class<?>> types) throws SQLException {
        if (types != null && !types.isEmpty()) throw Errors.unsupported("SQLite has no user-defined types to map");
    }

    private void checkCursor(int type, int concurrency, int holdability) throws SQLException {
        if (type != ResultSet.TYPE_FORWARD_ONLY) throw Errors.forwardOnly();
        if (concurrency != ResultSet.CONCUR_READ_ONLY) throw Errors.readOnly();
        setHoldability(holdability);
    }

    private void checkMain(@Nullable String name) throws SQLException {
        checkOpen();
        if (!Tables.isMain(name))
            throw Errors.unsupported("a cluster has one database, without catalogs or schemas: " + name);
    }

    private Script parse(String sql) throws SQLException {
        checkOpen();
        return Script.parse(sql);
    }

    @Override
    public Statement createStatement() throws SQLException {
        checkOpen();
        return new PlainStatement(this);
    }

    @Override
    public Statement createStatement(int type, int concurrency) throws SQLException {
        return createStatement(type, concurrency, getHoldability());
    }

    @Override
    public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
        checkCursor(type, concurrency, holdability);
        return createStatement();
    }

    @Override
    public PreparedStatement prepareStatement(String sql) throws SQLException {
        return new RqlitePreparedStatement(this, Command.of(parse(sql)));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int keys) throws SQLException {
        return new RqlitePreparedStatement(this, Command.of(parse(sql), keys));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, String[] keys) throws SQLException {
        return new RqlitePreparedStatement(this, Command.of(parse(sql), keys));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int[] keys) throws SQLException {
        return new RqlitePreparedStatement(this, Command.of(parse(sql), keys, this));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency) throws SQLException {
        return prepareStatement(sql, type, concurrency, getHoldability());
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
            throws SQLException {
        checkCursor(type, concurrency, holdability);
        return prepareStatement(sql);
    }

    @Override
    public String nativeSQL(String sql) throws SQLException {
        return parse(sql).text();
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        checkOpen();
        return new RqliteMetadata(this, url, user);
    }

    @Override
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        inTurn(() -> session.autoCommit(autoCommit));
    }

    @Override
    public boolean getAutoCommit() throws SQLException {
        checkOpen();
        return session.isAutoCommit();
    }

    /// A pool lends the connection to its next user.
    @Override
    public void beginRequest() throws SQLException {
        inTurn(session::forgetFailedCommit);
    }

    @Override
    public void commit() throws SQLException {
        inTurn(session::commit);
    }

    @Override
    public void rollback() throws SQLException {
        inTurn(session::rollback);
    }

    @Override
    public Savepoint setSavepoint() throws SQLException {
        return savepoint(null);
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        if (name == null) throw Errors.invalid("the name of the savepoint is null");
        return savepoint(name);
    }

    private Savepoint savepoint(@Nullable String name) throws SQLException {
        turn.lock();
        try {
            checkOpen();
            return session.setSavepoint(name);
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        inTurn(() -> session.rollback(savepoint));
    }

    @Override
    public void releaseSavepoint(Savepoint savepoint) throws SQLException {
        inTurn(() -> session.release(savepoint));
    }

    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        inTurn(() -> session.isolation(level));
    }

    @Override
    public int getTransactionIsolation() throws SQLException {
        checkOpen();
        return session.isolation();
    }

    @Override
    public boolean isReadOnly() throws SQLException {
        checkOpen();
        return session.isReadOnly();
    }

    @Override
    public void setReadOnly(boolean value) throws SQLException {
        inTurn(() -> session.readOnly(value));
    }

    @Override
    public void setHoldability(int holdability) throws SQLException {
        checkOpen();
        if (holdability != ResultSet.HOLD_CURSORS_OVER_COMMIT) {
            throw Errors.unsupported("a commit closes no result set: use HOLD_CURSORS_OVER_COMMIT");
        }
    }

    @Override
    public int getHoldability() throws SQLException {
        checkOpen();
        return ResultSet.HOLD_CURSORS_OVER_COMMIT;
    }

    @Override
    public void setCatalog(String catalog) throws SQLException {
        checkMain(catalog);
    }

    @Override
    public @Nullable String getCatalog() throws SQLException {
        checkOpen();
        return null; // there are no catalogs
    }

    @Override
    public void setSchema(String schema) throws SQLException {
        checkMain(schema);
    }

    @Override
    public @Nullable String getSchema() throws SQLException {
        checkOpen();
        return null; // there are no schemas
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
    public Map<String, Class<?>> getTypeMap() throws SQLException {
        checkOpen();
        return new HashMap<>();
    }

    @Override
    public void setTypeMap(Map<String, Class<?>> types) throws SQLException {
        checkOpen();
        checkTypeMap(types);
    }

    @Override
    public Blob createBlob() throws SQLException {
        checkOpen();
        return new MemoryBlob(new byte[0]);
    }

    @Override
    public Clob createClob() throws SQLException {
        return createNClob();
    }

    @Override
    public NClob createNClob() throws SQLException {
        checkOpen();
        return new MemoryClob("");
    }

    @Override
    public @Nullable String getClientInfo(String name) throws SQLException {
        return getClientInfo().getProperty(name);
    }

    @Override
    public Properties getClientInfo() throws SQLException {
        checkOpen();
        return new Properties();
    }

    @Override
    public boolean isValid(int seconds) throws SQLException {
        Errors.notNegative("the timeout", seconds);
        long nanos = seconds == 0 ? PING_MAX.toNanos() : TimeUnit.SECONDS.toNanos(seconds);
        long start = System.nanoTime();
        try {
            if (closed || !turn.tryLock(nanos, TimeUnit.NANOSECONDS)) return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            long left = nanos - (System.nanoTime() - start);
            return left > 0 && transport.ping(Duration.ofNanos(left));
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void setNetworkTimeout(Executor executor, int millis) throws SQLException {
        Errors.notNegative("the timeout", millis);
        inTurn(() -> {
            transport.networkTimeout(Duration.ofMillis(millis));
            networkTimeoutMillis = millis;
        });
    }

    @Override
    public int getNetworkTimeout() throws SQLException {
        checkOpen();
        return networkTimeoutMillis;
    }

    @Override
    public void abort(Executor executor) throws SQLException {
        if (executor == null) throw Errors.invalid("the executor is null");
        closed = true;
        transport.close(); // it waits for nothing, so it needs no other thread
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        // a call of another thread is cut off instead, which also ends its transaction
        if (turn.tryLock()) {
            try {
                session.abandon();
            } finally {
                turn.unlock();
            }
        }
        transport.close();
    }
}
