// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transaction.Transaction;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.NodeTransaction.Mode;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Sql;
import org.rqlite.jdbc.transport.Transport;

/// Decides in which transaction each call of a connection runs. One thread at a time, except for the getters.
final class Session {
    private final Transport transport;
    private final List<RqliteSavepoint> savepoints = new ArrayList<>();
    private int savepointsSent; // the others wait for a write, before which there is nothing to undo
    private int savepointNumber;
    private @Nullable Transaction transaction; // from its first statement on
    private @Nullable SQLException failedCommit; // until the application shows that it has moved on (J9)
    private boolean nextIsImmediate;
    private long lastInsertId;
    private volatile boolean changedSchema;
    private volatile boolean autoCommit = true;
    private volatile boolean readOnly;
    private volatile int isolation = Connection.TRANSACTION_SERIALIZABLE;

    Session(Transport transport) {
        this.transport = transport;
    }

    /// Sends statements of the application.
    ///
    /// @param started is told each exchange before it runs, so that it can be cancelled
    List<Result> send(Call call, Consumer<Exchange> started) throws SQLException {
        forgetFailedCommit();
        return route(call, started);
    }

    /// Sends a query for metadata, which does not show that the application has moved on after a failed commit.
    List<Result> ask(Call call) throws SQLException {
        return failedCommit == null ? route(call, exchange -> {}) : sendAlone(call, exchange -> {});
    }

    /// The application has moved on, so its next commit is no repetition.
    void forgetFailedCommit() {
        failedCommit = null;
    }

    private List<Result> route(Call call, Consumer<Exchange> started) throws SQLException {
        var reads = readOnly || call.mode() != Call.Mode.READ_WRITE;
        var beforeWrites = transaction == null && reads && isolation == Connection.TRANSACTION_READ_COMMITTED;
        if (autoCommit || beforeWrites || call.mode() == Call.Mode.DESCRIBE) return sendAlone(call, started);
        if (!reads && savepointsSent < savepoints.size()) {
            var text = savepoints.subList(savepointsSent, savepoints.size()).stream()
                    .map(savepoint -> "SAVEPOINT " + savepoint.sqlName())
                    .collect(Collectors.joining("; "));
            control(text, call.timeout(), started);
            savepointsSent = savepoints.size();
        }
        return run(begun().exchange(call), started);
    }

    /// Sends a call that is no part of any transaction of this connection.
    List<Result> sendAlone(Call call, Consumer<Exchange> started) throws SQLException {
        var mode = readOnly && call.mode() == Call.Mode.READ_WRITE ? Call.Mode.READ_ONLY : call.mode();
        var own = new Call(call.statements(), mode, lastInsertId, call.rowsMax(), call.timeout(), call.streamed());
        var results = run(transport.exchange(own), started);
        for (var result : results) {
            if (result instanceof Result.Done done) lastInsertId = done.rowid().orElse(lastInsertId);
        }
        return results;
    }

    private static List<Result> run(Exchange exchange, Consumer<Exchange> started) throws SQLException {
        started.accept(exchange);
        return exchange.run();
    }

    private void control(String text, Duration timeout, Consumer<Exchange> started) throws SQLException {
        var call = new Call(List.of(new Sql(text, List.of())), Call.Mode.READ_WRITE, 0, 0, timeout, false);
        RqliteConnection.done(run(begun().exchange(call), started).get(0));
    }

    private Transaction begun() {
        if (transaction != null) return transaction;
        var writing = nextIsImmediate ? Mode.IMMEDIATE : Mode.DEFERRED;
        nextIsImmediate &= readOnly;
        transaction = new Transaction(transport, readOnly ? Mode.READ : writing, lastInsertId);
        return transaction;
    }

    /// Checks that a text fits the commit mode, before it is sent.
    void admit(Script script) throws SQLException {
        if (autoCommit && script.spansCalls()) {
            throw Errors.unsupported("in auto-commit mode a text must end the transaction that it begins: use"
                    + " setAutoCommit(false), commit() and rollback()");
        }
        if (!autoCommit && script.changesSchema()) changedSchema = true;
    }

    /// Whether the transaction may have another schema than the one that others see.
    boolean hasChangedSchema() {
        return changedSchema;
    }

    void commit() throws SQLException {
        checkUsable();
        if (failedCommit != null) throw again(failedCommit);
        try {
            if (transaction != null) lastInsertId = transaction.commit().orElse(lastInsertId);
        } catch (SQLException e) {
            failedCommit = e;
            throw e;
        } finally {
            forget();
        }
    }

    private static SQLException again(SQLException first) {
        if ("08007".equals(first.getSQLState())) return Failures.unknown("the last commit had no answer", first);
        return Transaction.endedBy(first);
    }

    void rollback() throws SQLException {
        checkManual();
        abandon();
    }

    /// Rolls back whatever is open.
    void abandon() {
        failedCommit = null;
        if (transaction != null) transaction.rollback();
        forget();
    }

    private void forget() {
        if (transaction != null && transaction.hasLostToOthers()) nextIsImmediate = true;
        transaction = null;
        changedSchema = false;
        keepSavepoints(0);
    }

    Savepoint setSavepoint(@Nullable String name) throws SQLException {
        checkUsable();
        var savepoint = new RqliteSavepoint(++savepointNumber, name);
        savepoints.add(savepoint);
        return savepoint;
    }

    void rollback(Savepoint savepoint) throws SQLException {
        keepSavepoints(end("ROLLBACK TO ", savepoint) + 1);
    }

    void release(Savepoint savepoint) throws SQLException {
        keepSavepoints(end("RELEASE ", savepoint));
    }

    private int end(String verb, Savepoint savepoint) throws SQLException {
        checkUsable();
        int index = savepoints.lastIndexOf(savepoint);
        if (index < 0) {
            throw new SQLNonTransientException(
                    "the savepoint was released or rolled back, or belongs to another transaction", "3B001");
        }
        if (index < savepointsSent) control(verb + savepoints.get(index).sqlName(), Duration.ZERO, exchange -> {});
        return index;
    }

    private void keepSavepoints(int count) {
        savepoints.subList(count, savepoints.size()).clear();
        savepointsSent = Math.min(savepointsSent, count);
    }

    private void checkUsable() throws SQLException {
        checkManual();
        if (transaction != null) transaction.settle();
    }

    private void checkManual() throws SQLException {
        if (!autoCommit) return;
        throw new SQLNonTransientException("there is no transaction: the connection is in auto-commit mode", "25000");
    }

    private void checkNotBegun(String what) throws SQLException {
        if (transaction == null) return;
        throw new SQLNonTransientException(
                what + " cannot change during a transaction: call commit() or rollback() first", "25001");
    }

    boolean isAutoCommit() {
        return autoCommit;
    }

    void autoCommit(boolean value) throws SQLException {
        if (value) failedCommit = null; // this is how frameworks clear up after a commit, whatever came of it
        if (value && !autoCommit) commit();
        autoCommit = value;
    }

    boolean isReadOnly() {
        return readOnly;
    }

    void readOnly(boolean value) throws SQLException {
        if (value != readOnly) checkNotBegun("the read-only mode");
        readOnly = value;
    }

    int isolation() {
        return isolation;
    }

    /// JDBC lets a driver use a stricter level than it is asked for.
    void isolation(int asked) throws SQLException {
        int level = switch (asked) {
            case Connection.TRANSACTION_READ_UNCOMMITTED, Connection.TRANSACTION_READ_COMMITTED ->
                Connection.TRANSACTION_READ_COMMITTED;
            case Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE ->
                Connection.TRANSACTION_SERIALIZABLE;
            default -> throw Errors.invalid("there is no isolation level " + asked);
        };
        if (level != isolation) checkNotBegun("the isolation level");
        isolation = level;
    }
}
