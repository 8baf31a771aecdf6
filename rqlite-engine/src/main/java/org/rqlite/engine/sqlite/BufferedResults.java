// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.rqlite.api.Column;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.SinkClosedException;

/// Keeps the results of a trial until it has ended. Abandons the trial if they take more than 1 MB. One thread at a
/// time.
final class BufferedResults implements ResultSink {
    private static final int BYTES_MAX = 1 << 20;
    private static final int OVERHEAD_BYTES = 32; // of a call or a value

    private final ReadLimit trial;
    private final List<Consumer<ResultSink>> calls = new ArrayList<>();
    private long bytes;

    BufferedResults(ReadLimit trial) {
        this.trial = trial;
    }

    /// Repeats all calls on another sink.
    void handOver(ResultSink results) {
        for (var call : calls) call.accept(results);
    }

    @Override
    public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {
        add(results -> results.executed(lastInsertId, rowsAffected, elapsedNanos));
    }

    @Override
    public void failed(int code, String message) {
        count(message.length());
        add(results -> results.failed(code, message));
    }

    @Override
    public void columns(List<Column> columns) {
        for (var column : columns) count(column.name().length());
        add(results -> results.columns(columns));
    }

    @Override
    public void row(Row row) {
        var copy = new CopiedRow(row.size());
        for (var i = 0; i < copy.size(); i++) {
            var kind = row.kind(i);
            Object value = switch (kind) {
                case NULL -> kind;
                case INTEGER -> Long.valueOf(row.integer(i));
                case REAL -> Double.valueOf(row.real(i));
                case TEXT, BLOB -> row.bytes(i);
            };
            count(value instanceof byte[] run ? run.length : 0);
            copy.set(i, kind, value);
        }
        add(results -> results.row(copy));
    }

    @Override
    public void rowsEnd(long elapsedNanos) {
        add(results -> results.rowsEnd(elapsedNanos));
    }

    private void add(Consumer<ResultSink> call) {
        count(0);
        calls.add(call);
    }

    private void count(int size) {
        bytes += OVERHEAD_BYTES + size;
        if (bytes > BYTES_MAX) trial.abandon();
        if (trial.isAbandoned()) throw new SinkClosedException("the read starts again");
    }
}
