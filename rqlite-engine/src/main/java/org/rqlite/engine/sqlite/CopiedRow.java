// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import org.rqlite.api.Row;

/// A row that holds its values, and so outlives the cursor or message that they came from. Text stays the bytes that
/// SQLite had.
public final class CopiedRow implements Row {
    private final Kind[] kinds;
    private final Object[] values;

    /// Creates a row whose values have yet to be set.
    ///
    /// @param size the number of columns
    public CopiedRow(int size) {
        kinds = new Kind[size];
        values = new Object[size];
    }

    /// Sets one value.
    ///
    /// @param column counted from 0
    /// @param kind its storage class
    /// @param value a `Long`, a `Double` or a `byte[]`, as the kind demands; not used for `NULL`
    public void set(int column, Kind kind, Object value) {
        kinds[column] = kind;
        values[column] = value;
    }

    @Override
    public int size() {
        return kinds.length;
    }

    @Override
    public Kind kind(int column) {
        return kinds[column];
    }

    @Override
    public long integer(int column) {
        if (values[column] instanceof Long value) return value;
        throw new IllegalStateException("no integer in column " + column);
    }

    @Override
    public double real(int column) {
        if (values[column] instanceof Double value) return value;
        throw new IllegalStateException("no real number in column " + column);
    }

    @Override
    public byte[] bytes(int column) {
        if (values[column] instanceof byte[] value) return value;
        throw new IllegalStateException("no bytes in column " + column);
    }
}
