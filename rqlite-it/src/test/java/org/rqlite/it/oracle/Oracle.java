// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/// Plain SQLite, by sqlite-jdbc. It shares no code with a node. One thread.
///
/// It departs from SQLite in three ways, as a node does:
/// - It refuses the highest rowid.
/// - Within a transaction it undoes each failed statement whose conflict resolution is not `FAIL`.
/// - What virtual tables write for themselves at an update, a delete or a savepoint does not move the counters.
final class Oracle implements AutoCloseable {
    static final String HIGHEST_ROWID = "9223372036854775807";

    private final Connection connection;
    // as the client's last insert and last row change left them
    private long lastRowid;
    private long changes;

    sealed interface Outcome {}

    record Done(List<List<String>> rows) implements Outcome {}

    /// An error of SQLite, with its extended code.
    record Failed(int code, String message) implements Outcome {}

    /// An error that only a node has, by a part of its message.
    record Refused(String words) implements Outcome {}

    Oracle() throws SQLException {
        connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        own("CREATE TEMP TABLE counters(id INTEGER PRIMARY KEY)");
    }

    long lastRowid() {
        return lastRowid;
    }

    void lastRowid(long rowid) {
        lastRowid = rowid;
    }

    long changes() {
        return changes;
    }

    boolean inTransaction() throws SQLException {
        try {
            own("BEGIN");
        } catch (SQLiteException _) {
            return true;
        }
        own("COMMIT");
        return false;
    }

    /// Runs one statement.
    ///
    /// @param rowsMax after so many rows a read stops, while a write goes on in silence; 0 for no limit
    Outcome run(String sql, int rowsMax) throws SQLException {
        if (sql.contains(HIGHEST_ROWID)) return new Refused(HIGHEST_ROWID);
        var guarded = Text.changesRows(sql) && inTransaction();
        if (guarded) own("SAVEPOINT oracle"); // for some errors SQLite keeps no statement journal
        restoreCounters();
        var outcome = attempt(sql, rowsMax);
        if (sql.startsWith("INSERT")) lastRowid = number("SELECT last_insert_rowid()");
        if (Text.changesRows(sql)) changes = number("SELECT changes()");
        if (guarded && inTransaction()) {
            if (outcome instanceof Failed failed && !mayKeepRows(sql, failed)) own("ROLLBACK TO oracle");
            own("RELEASE oracle");
        }
        return outcome;
    }

    /// Conflict resolution applies to constraints, but neither to types nor to foreign keys.
    private static boolean mayKeepRows(String sql, Failed failed) {
        return (failed.code() & 0xff) == SQLiteErrorCode.SQLITE_CONSTRAINT.code
                && failed.code() != SQLiteErrorCode.SQLITE_CONSTRAINT_DATATYPE.code
                && failed.code() != SQLiteErrorCode.SQLITE_CONSTRAINT_FOREIGNKEY.code
                && (sql.contains("OR FAIL") || failed.message().contains(Schema.KEEPS));
    }

    private void restoreCounters() throws SQLException {
        if (number("SELECT last_insert_rowid()") == lastRowid && number("SELECT changes()") == changes) return;
        own("REPLACE INTO counters VALUES(%d)".formatted(lastRowid));
        own("REPLACE INTO counters WITH n(id) AS (VALUES(%d) UNION ALL SELECT id FROM n LIMIT %d) SELECT id FROM n"
                .formatted(lastRowid, changes));
    }

    private Outcome attempt(String sql, int rowsMax) throws SQLException {
        var limit = rowsMax == 0 ? Integer.MAX_VALUE : rowsMax;
        try (var statement = connection.prepareStatement(sql)) {
            var rows = rows(statement, Text.reads(sql) ? limit : Integer.MAX_VALUE);
            return new Done(rows.stream().limit(limit).toList());
        } catch (SQLiteException e) {
            // the driver puts SQLite's message in parentheses behind its own
            var message = e.getMessage().substring(e.getResultCode().toString().length() + 2);
            return new Failed(e.getResultCode().code, message.substring(0, message.length() - 1));
        }
    }

    private static List<List<String>> rows(PreparedStatement statement, int limit) throws SQLException {
        var rows = new ArrayList<List<String>>();
        if (!statement.execute()) return rows;
        try (var cursor = statement.getResultSet()) {
            while (rows.size() < limit && cursor.next()) {
                var row = new ArrayList<String>();
                for (var i = 1; i <= cursor.getMetaData().getColumnCount(); i++) row.add(cursor.getString(i));
                rows.add(row);
            }
        }
        return rows;
    }

    private long number(String query) throws SQLException {
        try (var statement = connection.prepareStatement(query)) {
            return Long.parseLong(rows(statement, 1).getFirst().getFirst());
        }
    }

    /// Runs a statement that is not the client's, and must succeed.
    void own(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
