// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Column;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;

/// The keys of one execution of a statement or a batch.
final class GeneratedKeys {
    // the name that sqlite-jdbc gives it
    private List<Column> columns = List.of(new Column("last_insert_rowid()", "INTEGER", ""));
    private final List<@Nullable Object[]> rows = new ArrayList<>();
    private @Nullable SQLException missing;

    /// Reads all rows of a result, and keeps those that are keys.
    void add(Command command, Result.Done done) throws SQLException {
        List<@Nullable Object[]> returned = RqliteConnection.drain(done.rows());
        boolean returns = command.keys().areRows();
        if (done.rowsAffected() == Statement.SUCCESS_NO_INFO
                || (returns && done.columns().isEmpty())) {
            missing = new SQLNonTransientException(
                    "the statement was carried out, but its keys were lost with a node; do not run it again, read them with a query",
                    "RQ001");
        } else if (!returns) {
            addRowid(done);
        } else if (command.keys() == Command.Keys.RETURNED) {
            columns = done.columns();
            rows.addAll(returned);
        } else if (done.rowid().isPresent() && !has(returned, done.rowid().getAsLong())) {
            // SQLite evaluates RETURNING before a virtual table has chosen the rowid
            missing = Errors.unsupported("a virtual table tells the key of one row only: insert its rows one by one");
        } else {
            rows.addAll(returned);
        }
    }

    void addRowid(Result.Done done) {
        done.rowid().ifPresent(rowid -> rows.add(new Object[] {rowid}));
    }

    /// Notes that rows were inserted without a word of their rowids.
    void untold() {
        missing = Errors.misuse("within a transaction, a statement has keys only if it asks for them: pass"
                + " Statement.RETURN_GENERATED_KEYS or the names of the columns");
    }

    private static boolean has(List<@Nullable Object[]> returned, Long rowid) {
        return returned.stream().anyMatch(row -> rowid.equals(row[0]));
    }

    RqliteResultSet open(RqliteStatement statement) throws SQLException {
        if (missing != null) throw missing;
        return new RqliteResultSet(statement.connection, statement, columns, Rows.of(rows), 0);
    }
}
