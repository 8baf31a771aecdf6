// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.OptionalLong;
import java.util.function.Supplier;
import org.rqlite.api.Changes;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.Verb;

/// The two numbers that a client is told after each statement: what the last insert and the last change
/// on the connection left.
///
/// Kept here, since SQLite's own depend on how requests were grouped; SQLite's rowid is kept equal to
/// this one, for an insert that makes no row leaves it alone. Apply thread only.
final class Counters {

    private static final String CREATE = "CREATE TEMP TABLE rqlite_counters(id INTEGER PRIMARY KEY)";
    private static final String READ = "SELECT last_insert_rowid()";
    private static final String SET = "INSERT OR REPLACE INTO temp.rqlite_counters(id) VALUES(?)";
    private static final String SET_REPEATEDLY = "INSERT OR REPLACE INTO temp.rqlite_counters(id)"
            + " WITH RECURSIVE times(n) AS (VALUES(1) UNION ALL SELECT n FROM times LIMIT ?2) SELECT ?1 FROM times";
    private static final String CLEAR = "DELETE FROM temp.rqlite_counters";
    private static final int ROWS_MAX = 1024;
    private static final String CHANGE_NOTHING = "DELETE FROM temp.rqlite_counters WHERE 0";

    private final SqliteConnection connection;
    private final StatementCache statements;
    private long lastInsertId;
    private long rowsAffected;
    private boolean heard; // of a row inserted since the last statement of a client
    private boolean lastHeard; // the last statement of a client was an insert, and a row was heard of
    private long inserted; // the rowid of the last one
    private boolean visible; // to the SQL of the request that runs
    private boolean setting; // a statement of this class runs
    private boolean requestInserted; // that request has moved the last rowid
    private int tableRows; // at most so many are in the table

    private Counters(SqliteConnection connection, StatementCache statements) {
        this.connection = connection;
        this.statements = statements;
    }

    /// Both start at 0.
    static Counters install(SqliteConnection connection, StatementCache statements) {
        connection.run(CREATE);
        return new Counters(connection, statements);
    }

    /// After all temporary tables were dropped.
    void installAgain() {
        connection.run(CREATE);
        keepRowid();
    }

    long lastInsertId() {
        return lastInsertId;
    }

    long rowsAffected() {
        return rowsAffected;
    }

    /// A request begins, or a step of a transaction.
    ///
    /// @param readsCounters whether its SQL can see SQLite's counters
    void beginRequest(boolean readsCounters) {
        visible = readsCounters;
        requestInserted = false;
    }

    /// The last rowid, if the request has set it. As in SQLite, a statement that then failed counts.
    OptionalLong rowidOfRequest() {
        return requestInserted ? OptionalLong.of(lastInsertId) : OptionalLong.empty();
    }

    /// Makes SQLite's counters equal to these before a client's statement. A full-text table writes its pending
    /// terms at each savepoint, by statements that move both.
    void align(SqlStatement next, boolean virtualTables) {
        var verb = next.verb();
        if (verb.controlsTransaction() || verb == Verb.PRAGMA) return;
        if (virtualTables || visible) keepRowid();
        if (visible && connection.changes() != rowsAffected)
            execute(SET_REPEATEDLY, new Object[] {lastInsertId, rowsAffected});
        heard = false;
    }

    /// Does work of our own that must not show in `changes()`, which even the `EXPLAIN` of a row change sets to
    /// 0.
    <T> T unseen(Supplier<T> work) {
        if (!visible) return work.get();
        var before = connection.changes();
        var result = work.get();
        if (connection.changes() != before) execute(SET_REPEATEDLY, new Object[] {read(), before});
        return result;
    }

    boolean areVisible() {
        return visible;
    }

    /// Whether the rows that change now are those by which the counters are set.
    boolean isSetting() {
        return setting;
    }

    /// Hears of a row that was inserted, by whatever.
    void inserted(long rowid) {
        heard = true;
        inserted = rowid;
    }

    /// Takes what a statement left.
    ///
    /// @param ran false if it could not be compiled, whenever SQLite noticed; one that failed later has changed
    ///     no rows, or with `OR FAIL` some
    /// @param insertsOfTheirOwn whether others than the client's may have been heard of: then SQLite is asked
    void after(SqlStatement statement, boolean ran, boolean insertsOfTheirOwn) {
        if (ran && statement.verb().changesRows()) rowsAffected = connection.changes();
        if (statement.verb() == Verb.INSERT || statement.verb() == Verb.REPLACE) {
            var before = lastInsertId;
            if (insertsOfTheirOwn) lastInsertId = read();
            else if (heard) lastInsertId = inserted;
            requestInserted |= lastInsertId != before || (heard && (!insertsOfTheirOwn || rowsAffected > 0));
        }
        lastHeard = heard && (statement.verb() == Verb.INSERT || statement.verb() == Verb.REPLACE);
        heard = false;
    }

    /// Forgets rows of our own, before a statement of an exact request.
    ///
    /// @return the last rowid, for [#add]
    long beginStatement() {
        heard = false;
        return lastInsertId;
    }

    /// Adds what the last statement, a row change that has succeeded, did by itself.
    ///
    /// @param before the last rowid before it
    Changes add(Changes earlier, long before) {
        var inserts = lastInsertId != before || (lastHeard && rowsAffected > 0);
        return new Changes(
                earlier.rowsAffected() + rowsAffected, inserts ? OptionalLong.of(lastInsertId) : earlier.rowid());
    }

    private long read() {
        var read = statements.take(READ);
        read.execute(SqliteStatement.NO_VALUES);
        var id = read.columnLong(0);
        statements.give(READ, read);
        return id;
    }

    /// Undoes what a statement did to SQLite's rowid without a row of the client's: `VACUUM` and virtual tables
    /// insert rows of their own. It would show after an insert that makes no rowid, unless a group was given up
    /// in between.
    ///
    /// Does nothing if there is nothing to undo: it sets `changes()` to 1, and a statement that fails on all nodes
    /// comes here only where it was compiled before.
    void keepRowid() {
        if (read() != lastInsertId) set(lastInsertId);
    }

    /// The rows of the last statement were taken back.
    void undone() {
        rowsAffected = 0;
    }

    /// Sets both in SQLite too, `changes()` to 0: for requests whose SQL looks at them.
    ///
    /// @param insertId the same on all nodes
    void begin(long insertId) {
        restore(insertId, 0);
        execute(CHANGE_NOTHING, SqliteStatement.NO_VALUES);
    }

    /// Goes back to what was before changes that were undone.
    void restore(long insertId, long rows) {
        set(insertId);
        lastInsertId = insertId;
        rowsAffected = rows;
    }

    private void set(long insertId) {
        if (++tableRows > ROWS_MAX) {
            execute(CLEAR, SqliteStatement.NO_VALUES);
            tableRows = 1;
        }
        execute(SET, new Object[] {insertId});
    }

    private void execute(String sql, Object[] values) {
        var statement = statements.take(sql);
        setting = true;
        try {
            statement.execute(values);
        } finally {
            setting = false;
        }
        statements.give(sql, statement);
    }
}
