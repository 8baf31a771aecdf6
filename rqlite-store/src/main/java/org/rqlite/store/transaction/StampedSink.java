// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.util.List;
import org.rqlite.api.Changes;
import org.rqlite.api.Column;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.Stamp;

/// Puts the stamp of each step before its result, so that a client has it even if the rows break off. One thread at a
/// time.
final class StampedSink implements ResultSink {
    /// The feature level from which every node can pass a stamp on and take it back.
    static final int LEVEL = 5;

    private final List<Step> steps;
    private final ResultSink sink;
    private int ended; // so many results
    private boolean inRows;

    StampedSink(List<Step> steps, ResultSink sink) {
        this.steps = steps;
        this.sink = sink;
    }

    @Override
    public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {
        end();
        sink.executed(lastInsertId, rowsAffected, elapsedNanos);
    }

    @Override
    public void failed(int code, String message) {
        if (!inRows) begin();
        end();
        sink.failed(code, message);
    }

    @Override
    public void columns(List<Column> columns) {
        begin();
        inRows = true;
        sink.columns(columns);
    }

    @Override
    public void row(Row row) {
        sink.row(row);
    }

    @Override
    public void changed(Changes changes) {
        sink.changed(changes);
    }

    @Override
    public void digest(String digest) {
        sink.digest(digest);
    }

    @Override
    public void rowsEnd(long elapsedNanos) {
        end();
        sink.rowsEnd(elapsedNanos);
    }

    private void begin() {
        if (ended >= steps.size()) return; // the failure is that of the draft
        var step = steps.get(ended);
        sink.stamp(new Stamp(step.timeMillis(), step.seed()).text());
    }

    private void end() {
        ended++;
        inRows = false;
    }
}
