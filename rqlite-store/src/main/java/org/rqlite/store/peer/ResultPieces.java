// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.Arrays;
import java.util.List;
import org.rqlite.api.Changes;
import org.rqlite.api.Column;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.Served;
import org.rqlite.engine.log.ByteWriter;

/// Writes results as a run of events, each with its length, and hands the run out in pieces of one size: what a
/// reader has not taken stays at most one piece and one event long. One thread at a time.
final class ResultPieces implements ResultSink {
    /// Longest event, which is one row. SQLite's own limit is a little below for each value.
    static final int EVENT_BYTES_MAX = 1 << 30;

    static final int EXECUTED = 1;
    static final int FAILED = 2;
    static final int COLUMNS = 3;
    static final int ROW = 4;
    static final int ROWS_END = 5;
    static final int SERVED = 6;
    static final int FAULT = 7;
    // only in answers to exact requests, or to those with keys
    static final int COLUMNS_OF_TABLES = 8;
    static final int CHANGED = 9;
    static final int REPEATED = 10;
    static final int DIGEST = 11;
    static final int LEFT_OPEN = 12;
    static final int STAMP = 13; // from feature level 5

    static final int NULL = 0;
    static final int INTEGER = 1;
    static final int REAL = 2;
    static final int TEXT = 3;
    static final int BLOB = 4;

    /// Takes the pieces; may block, and throw [org.rqlite.api.SinkClosedException].
    interface Outlet {
        void put(byte[] piece);
    }

    private final int pieceBytes;
    private final long rowBytesMax;
    private final Outlet outlet;
    private final boolean withTables;
    private final ByteWriter out = new ByteWriter(256);

    ResultPieces(int pieceBytes, Outlet outlet) {
        this(pieceBytes, EVENT_BYTES_MAX, outlet, false);
    }

    /// @param rowBytesMax see [PeerLimits#rowBytesMax]
    /// @param withTables whether the other node is told the tables of columns
    ResultPieces(int pieceBytes, long rowBytesMax, Outlet outlet, boolean withTables) {
        this.rowBytesMax = Math.min(EVENT_BYTES_MAX - 64, rowBytesMax);
        this.withTables = withTables;
        this.pieceBytes = pieceBytes;
        this.outlet = outlet;
    }

    @Override
    public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {
        var start = begin(EXECUTED);
        out.putSigned(lastInsertId);
        out.putSigned(rowsAffected);
        out.putSigned(elapsedNanos);
        end(start);
    }

    @Override
    public void failed(int code, String message) {
        var start = begin(FAILED);
        out.putSigned(code);
        out.putText(message);
        end(start);
    }

    @Override
    public void columns(List<Column> columns) {
        var start = begin(withTables ? COLUMNS_OF_TABLES : COLUMNS);
        out.putVar(columns.size());
        for (var column : columns) {
            out.putText(column.name());
            out.putText(column.declaredType());
            if (withTables) out.putText(column.table());
        }
        end(start);
    }

    @Override
    public void row(Row row) {
        var start = begin(ROW);
        for (var column = 0; column < row.size(); column++) put(row, column, start);
        end(start);
    }

    @Override
    public void changed(Changes changes) {
        var start = begin(CHANGED);
        out.putSigned(changes.rowsAffected());
        out.putFlag(changes.rowid().isPresent());
        changes.rowid().ifPresent(out::putSigned);
        end(start);
    }

    @Override
    public void stamp(String text) {
        var start = begin(STAMP);
        out.putText(text);
        end(start);
    }

    @Override
    public void digest(String digest) {
        var start = begin(DIGEST);
        out.putText(digest);
        end(start);
    }

    @Override
    public void rowsEnd(long elapsedNanos) {
        var start = begin(ROWS_END);
        out.putSigned(elapsedNanos);
        end(start);
    }

    /// The last event of a request that was served.
    void served(Served served) {
        var repeated = served.answer() != Served.Answer.FIRST;
        var open = !served.transaction().isEmpty();
        var usual = open ? LEFT_OPEN : SERVED;
        var start = begin(repeated ? REPEATED : usual);
        out.putVar(served.raftIndex());
        if (repeated) out.putFlag(served.answer() == Served.Answer.PARTIAL);
        else if (open) out.putText(served.transaction());
        end(start);
        flush();
    }

    /// The last event of a request that was not.
    void fault(DatabaseException fault) {
        var start = begin(FAULT);
        FaultCodec.put(out, fault);
        end(start);
        flush();
    }

    private void put(Row row, int column, int start) {
        switch (row.kind(column)) {
            case NULL -> out.put(NULL);
            case INTEGER -> {
                out.put(INTEGER);
                out.putSigned(row.integer(column));
            }
            case REAL -> {
                out.put(REAL);
                out.putLong(Double.doubleToRawLongBits(row.real(column)));
            }
            case TEXT -> putRun(TEXT, row.bytes(column), start);
            case BLOB -> putRun(BLOB, row.bytes(column), start);
        }
    }

    private void putRun(int tag, byte[] run, int start) {
        if ((long) out.size() - start + run.length > rowBytesMax) {
            throw new RequestTooLargeException("a row of more than " + rowBytesMax
                    + " bytes cannot be forwarded: select less, or send the request to the leader");
        }
        out.put(tag);
        out.putRun(run); // a text's bytes as SQLite has them, malformed or not
    }

    private int begin(int tag) {
        var start = out.size();
        out.putInt(0); // the length, known at the end
        out.put(tag);
        return start;
    }

    private void end(int start) {
        out.setInt(start, out.size() - start - Integer.BYTES);
        if (out.size() >= pieceBytes) flush();
    }

    /// Also after an exception in the middle of an event, of which then nothing is kept.
    void drop() {
        out.take();
    }

    private void flush() {
        var run = out.take();
        if (run.length == 0) return;
        if (run.length <= pieceBytes) {
            outlet.put(run);
            return;
        }
        for (var from = 0; from < run.length; from += pieceBytes) {
            outlet.put(Arrays.copyOfRange(run, from, Math.min(run.length, from + pieceBytes)));
        }
    }
}
