// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import org.rqlite.api.ErrorCode;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Row;

/// The current row of a statement, read from it value by value.
final class CursorRow implements Row, AutoCloseable {
    private static final Kind[] KINDS = {Kind.INTEGER, Kind.REAL, Kind.TEXT, Kind.BLOB, Kind.NULL};

    private final SqliteStatement statement;
    private final int size;
    private final ReadLimit limit;
    private final LargeValues largeValues;
    private long heldBytes; // of the large values that were taken from the current row

    CursorRow(SqliteStatement statement, int size, ReadLimit limit, LargeValues largeValues) {
        this.limit = limit;
        this.largeValues = largeValues;
        this.statement = statement;
        this.size = size;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Kind kind(int column) {
        return KINDS[statement.columnType(column) - 1];
    }

    @Override
    public long integer(int column) {
        return statement.columnLong(column);
    }

    @Override
    public double real(int column) {
        return statement.columnDouble(column);
    }

    @Override
    public byte[] bytes(int column) {
        var bytes = statement.columnBytes(column);
        if (bytes.length >= LargeValues.BYTES_MIN) {
            // both fail the whole request, because the sink is in the middle of a row
            if (limit.reached()) throw new OverloadedException(ErrorCode.STOPPED, limit.reason());
            largeValues.hold(bytes.length, heldBytes);
            heldBytes += bytes.length;
        }
        return bytes;
    }

    /// Says that the sink is done with the current row.
    void release() {
        if (heldBytes > 0) largeValues.release(heldBytes);
        heldBytes = 0;
    }

    @Override
    public void close() {
        release();
    }
}
