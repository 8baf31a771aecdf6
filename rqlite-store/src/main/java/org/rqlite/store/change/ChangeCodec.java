// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.rqlite.api.Change;
import org.rqlite.api.Change.Operation;
import org.rqlite.api.Value;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.StatementCodec;

/// The bytes of a run of changes. The table and its columns stand before the first change that has them. One
/// thread.
final class ChangeCodec {
    private static final int TABLE = 1;
    private static final int INSERT = 2;
    private static final int UPDATE = 3;
    private static final int DELETE = 4;
    private static final int SCHEMA = 5;
    private static final Table NO_TABLE = new Table("", List.of(), "none");

    private final ByteWriter out = new ByteWriter(256);
    private Table table = NO_TABLE;

    private record Table(String name, List<String> columns, String error) {}

    int size() {
        return out.size();
    }

    /// Ends the run.
    byte[] bytes() {
        return out.toArray();
    }

    void add(Change change) {
        switch (change) {
            case Change.OfSchema(var sql) -> {
                out.put(SCHEMA);
                out.putText(sql);
            }
            case Change.OfRow row -> {
                name(new Table(row.table(), row.columns(), row.error()));
                out.put(
                        switch (row.operation()) {
                            case INSERT -> INSERT;
                            case UPDATE -> UPDATE;
                            case DELETE -> DELETE;
                        });
                out.putSigned(row.oldRowId());
                out.putSigned(row.newRowId());
                for (var value : row.before()) StatementCodec.put(out, value);
                for (var value : row.after()) StatementCodec.put(out, value);
            }
        }
    }

    private void name(Table next) {
        if (next.equals(table)) return;
        table = next;
        out.put(TABLE);
        out.putText(next.name());
        out.putVar(next.columns().size());
        next.columns().forEach(out::putText);
        out.putText(next.error());
    }

    /// @throws EntryFormatException if the bytes are no run of changes
    static List<Change> decode(byte[] bytes) {
        var changes = new ArrayList<Change>();
        var table = NO_TABLE;
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        while (in.left() > 0) {
            var tag = in.get();
            switch (tag) {
                case TABLE -> table = new Table(in.getText(), list(in.getCount(1), in::getText), in.getText());
                case INSERT -> changes.add(row(in, Operation.INSERT, table));
                case UPDATE -> changes.add(row(in, Operation.UPDATE, table));
                case DELETE -> changes.add(row(in, Operation.DELETE, table));
                case SCHEMA -> changes.add(new Change.OfSchema(in.getText()));
                default -> throw new EntryFormatException("no kind of change: " + tag);
            }
        }
        return changes;
    }

    private static Change row(ByteReader in, Operation operation, Table table) {
        var width = table.columns().size();
        Supplier<Value> value = () -> StatementCodec.getValue(in);
        return new Change.OfRow(
                operation,
                table.name(),
                in.getSigned(),
                in.getSigned(),
                table.columns(),
                list(operation == Operation.INSERT ? 0 : width, value),
                list(operation == Operation.DELETE ? 0 : width, value),
                table.error());
    }

    private static <T> List<T> list(int count, Supplier<T> next) {
        var all = new ArrayList<T>(count);
        for (var i = 0; i < count; i++) all.add(next.get());
        return List.copyOf(all);
    }
}
