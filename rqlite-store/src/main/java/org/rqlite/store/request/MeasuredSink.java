// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.util.List;
import org.rqlite.api.Changes;
import org.rqlite.api.Column;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.Statement;
import org.rqlite.engine.sql.NormalizedSql;

/// Adds each result of a request to the [StatementTable] on its way to the client. Calls come one after the other.
final class MeasuredSink implements ResultSink {
    private static final List<String> CHANGING = List.of("INSERT", "UPDATE", "DELETE", "REPLACE", "WITH");

    private final ResultSink sink;
    private final List<Statement> statements;
    private final StatementTable table;
    private long accountedNanos = System.nanoTime(); // the request's start plus the time of its results so far
    private int next;
    private long rows;
    private String sql = "";
    private String normalized = ""; // of sql, which a batch usually repeats

    MeasuredSink(ResultSink sink, List<Statement> statements, StatementTable table) {
        this.sink = sink;
        this.statements = statements;
        this.table = table;
    }

    @Override
    public void servedBy(String raftAddress) {
        sink.servedBy(raftAddress);
    }

    @Override
    public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {
        if (advance()) add(changesRows() ? rowsAffected : 0, elapsedNanos, false);
        sink.executed(lastInsertId, rowsAffected, elapsedNanos);
    }

    // any other statement repeats the count of an earlier one
    private boolean changesRows() {
        for (var verb : CHANGING) if (normalized.regionMatches(true, 0, verb, 0, verb.length())) return true;
        return false;
    }

    @Override
    public void failed(int code, String message) {
        countFailure();
        sink.failed(code, message);
    }

    /// A failure comes without a time, yet a statement that had to be stopped is the one that an operator looks for.
    void countFailure() {
        if (advance()) add(0, Math.max(0, System.nanoTime() - accountedNanos), true);
    }

    @Override
    public void columns(List<Column> columns) {
        sink.columns(columns);
    }

    @Override
    public void row(Row row) {
        rows++;
        sink.row(row);
    }

    @Override
    public void changed(Changes changes) {
        rows = Math.max(rows, changes.rowsAffected());
        sink.changed(changes);
    }

    @Override
    public void stamp(String text) {
        sink.stamp(text);
    }

    @Override
    public void digest(String digest) {
        sink.digest(digest);
    }

    @Override
    public void rowsEnd(long elapsedNanos) {
        if (advance()) add(rows, elapsedNanos, false);
        sink.rowsEnd(elapsedNanos);
    }

    /// Finds the statement of a result. An empty text has no result, and the result of a commit has no statement.
    private boolean advance() {
        while (next < statements.size()) {
            var text = statements.get(next++).sql();
            if (text.isEmpty()) continue;
            if (!text.equals(sql)) normalized = NormalizedSql.of(text);
            sql = text;
            return !normalized.isEmpty();
        }
        return false;
    }

    private void add(long rowCount, long nanos, boolean failed) {
        table.add(normalized, rowCount, nanos, failed);
        accountedNanos += nanos;
        rows = 0;
    }
}
