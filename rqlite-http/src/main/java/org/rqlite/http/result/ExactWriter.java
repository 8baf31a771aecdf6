// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.result;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Changes;
import org.rqlite.api.Column;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Row;
import org.rqlite.api.Served;
import org.rqlite.api.TransactionCall;
import org.rqlite.http.json.JsonWriter;

/// Writes an answer in the exact form: each value in its own storage class, whatever its column's type.
///
/// An error may follow what has left already, so the answer is always whole JSON.
public final class ExactWriter implements AnswerWriter {
    private static final double NANOS_PER_SECOND = 1e9;

    private final JsonWriter json;
    private final boolean timings;
    private final Consumer<String> elsewhere;
    private final Supplier<Whereabouts> whereabouts;
    private final JsonWriter.Mark start;
    private @Nullable TransactionCall call;
    private String digest = ""; // of the result under way
    private String stamp = ""; // of the next result
    private boolean inResult;
    private boolean inRows;
    private boolean counted; // the result has rows or counters

    /// What each answer tells a client about the cluster.
    ///
    /// @param index the last one that this node has applied
    /// @param leader the URL of its API; empty if it is unknown or this node
    public record Whereabouts(long index, String leader) {}

    /// Begins an answer.
    ///
    /// @param json takes it as one value
    /// @param timings whether times are told
    /// @param elsewhere told which other node serves the request, before any of the answer has left
    /// @param whereabouts asked at the end
    public ExactWriter(
            JsonWriter json, boolean timings, Consumer<String> elsewhere, Supplier<Whereabouts> whereabouts) {
        this.json = json;
        this.timings = timings;
        this.elsewhere = elsewhere;
        this.whereabouts = whereabouts;
        start = json.mark();
        json.beginObject();
        json.name("results");
        json.beginArray();
    }

    /// The request is a call of a transaction, of which the answer tells whether it is still open.
    ///
    /// @param given the call
    public void answers(TransactionCall given) {
        call = given;
    }

    @Override
    public void stamp(String text) {
        stamp = text;
    }

    @Override
    public void digest(String text) {
        digest = text;
    }

    private void beginResult() {
        json.beginObject();
        if (!stamp.isEmpty()) member("stamp", stamp);
        stamp = "";
    }

    private void endResult() {
        if (!digest.isEmpty()) member("digest", digest);
        digest = "";
        json.endObject();
        inResult = false;
    }

    @Override
    public void servedBy(String raftAddress) {
        elsewhere.accept(raftAddress);
    }

    /// Comes only for a result that is not told: of a partial answer, or of a statement that was rechecked.
    @Override
    public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {
        json.beginObject();
        json.endObject();
    }

    @Override
    public void failed(int code, String message) {
        endRows();
        if (!inResult) beginResult();
        member("error", message);
        member("sqlite_code", code);
        endResult();
    }

    @Override
    public void columns(List<Column> columns) {
        beginResult();
        inResult = true;
        counted = !columns.isEmpty();
        if (columns.isEmpty()) return;
        json.name("columns");
        json.beginArray();
        for (var column : columns) {
            json.beginObject();
            member("name", column.name());
            if (!column.declaredType().isEmpty()) member("type", column.declaredType());
            if (!column.table().isEmpty()) member("table", column.table());
            json.endObject();
        }
        json.endArray();
        json.name("rows");
        json.beginArray();
        inRows = true;
    }

    @Override
    public void row(Row row) {
        if (!inRows) return; // of a PRAGMA without columns
        var before = json.mark();
        json.beginArray();
        var whole = false;
        try {
            for (var i = 0; i < row.size(); i++) value(row, i);
            whole = true;
        } finally { // a value may be too large to be read, which fails the statement
            if (whole || !json.reset(before)) json.endArray();
        }
    }

    private void value(Row row, int column) {
        switch (row.kind(column)) {
            case NULL -> json.nothing();
            case INTEGER -> json.value(row.integer(column));
            case REAL -> json.real(row.real(column));
            case TEXT -> json.value(row.bytes(column));
            case BLOB -> {
                var bytes = row.bytes(column);
                json.beginObject();
                json.name("blob");
                json.base64(bytes);
                json.endObject();
            }
        }
    }

    @Override
    public void changed(Changes changes) {
        endRows();
        member("rows_affected", changes.rowsAffected());
        changes.rowid().ifPresent(rowid -> member("rowid", rowid));
        counted = true;
    }

    @Override
    public void rowsEnd(long elapsedNanos) {
        endRows();
        if (!counted) member("rows_affected", 0);
        time(elapsedNanos);
        endResult();
    }

    private void endRows() {
        if (inRows) json.endArray();
        inRows = false;
    }

    @Override
    public void end(Served served, long elapsedNanos) {
        json.endArray();
        if (!served.transaction().isEmpty()) member("tx", served.transaction());
        if (call != null) open(!served.transaction().isEmpty());
        whereabouts(served.raftIndex());
        AnswerWriter.repetition(json, served);
        time(elapsedNanos);
        json.endObject();
    }

    /// Ends the answer to a request that was not served.
    ///
    /// @param fault why not
    /// @return whether the error is all of the answer; otherwise results have left before it, with the status 200
    public boolean end(DatabaseException fault) {
        var alone = json.reset(start);
        if (alone) {
            json.beginObject();
        } else {
            endRows();
            if (inResult) json.endObject();
            json.endArray();
        }
        var message = String.valueOf(fault.getMessage());
        member("error", message);
        member("code", fault.code().general().text());
        if (fault.sqliteCode() != 0) member("sqlite_code", fault.sqliteCode());
        if (call != null && !call.action().begins()) open(!fault.code().endsTransaction() && !fault.mayHaveCommitted());
        whereabouts(
                fault instanceof RefusedException refusal ? refusal.expiredAt().orElse(0) : 0);
        json.endObject();
        return alone;
    }

    private void open(boolean isOpen) {
        json.name("open");
        json.value(isOpen);
    }

    private void whereabouts(long indexMin) {
        var now = whereabouts.get();
        member("index", Math.max(indexMin, now.index()));
        if (!now.leader().isEmpty()) member("leader", now.leader());
    }

    private void time(long elapsedNanos) {
        if (!timings) return;
        json.name("time");
        json.value(elapsedNanos / NANOS_PER_SECOND);
    }

    private void member(String name, String text) {
        json.name(name);
        json.value(text);
    }

    private void member(String name, long number) {
        json.name(name);
        json.value(number);
    }
}
