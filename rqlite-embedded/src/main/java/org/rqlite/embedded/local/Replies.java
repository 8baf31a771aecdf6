// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Changes;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.jdbc.transport.Column;
import org.rqlite.jdbc.transport.Receipt;
import org.rqlite.jdbc.transport.Reply;

/// Gathers the results of one request as the driver's values.
final class Replies implements ResultSink {
    private static final int VALUE_BYTES = 24; // about, for the object and its reference

    private final long pieceBytes;
    private final Consumer<Piece> overflow;
    private final List<Reply> all = new ArrayList<>(1);
    // of the result under way
    private List<Column> columns = List.of();
    private List<@Nullable Object[]> rows = List.of();
    private long bytes;
    private Changes changes = Changes.NONE;
    private String digest = "";
    private String stamp = "";

    /// Rows that are handed over before their statement has ended.
    record Piece(String stamp, List<Column> columns, List<@Nullable Object[]> rows) {}

    /// Keeps all rows.
    Replies() {
        this(Long.MAX_VALUE, _ -> {});
    }

    /// @param overflow is given the rows whenever they have grown to `pieceBytes`; may block
    Replies(long pieceBytes, Consumer<Piece> overflow) {
        this.pieceBytes = pieceBytes;
        this.overflow = overflow;
    }

    /// One for each statement, with the rows that were not handed over before.
    List<Reply> all() {
        return all;
    }

    /// Comes only for a result that is not told: of a partial answer, or of a statement that was rechecked.
    @Override
    public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {
        end(OptionalLong.empty(), Optional.empty(), 0);
    }

    @Override
    public void failed(int code, String message) {
        end(OptionalLong.empty(), Optional.of(message), code);
    }

    @Override
    public void columns(List<org.rqlite.api.Column> given) {
        columns = new ArrayList<>(given.size());
        for (var column : given) columns.add(new Column(column.name(), column.declaredType(), column.table()));
        rows = new ArrayList<>();
    }

    @Override
    public void row(Row row) {
        if (columns.isEmpty()) return; // of a PRAGMA without columns
        @Nullable Object[] values = new @Nullable Object[row.size()];
        for (var i = 0; i < values.length; i++) {
            bytes += VALUE_BYTES;
            values[i] = switch (row.kind(i)) {
                case NULL -> null;
                case INTEGER -> Long.valueOf(row.integer(i));
                case REAL -> Double.valueOf(row.real(i));
                case TEXT -> new String(counted(row.bytes(i)), StandardCharsets.UTF_8);
                case BLOB -> counted(row.bytes(i)).clone(); // the application may change it
            };
        }
        rows.add(values);
        if (bytes < pieceBytes) return;
        overflow.accept(new Piece(stamp, columns, rows));
        rows = new ArrayList<>();
        bytes = 0;
    }

    private byte[] counted(byte[] value) {
        bytes += value.length;
        return value;
    }

    @Override
    public void changed(Changes given) {
        changes = given;
    }

    @Override
    public void stamp(String text) {
        stamp = text;
    }

    @Override
    public void digest(String given) {
        digest = given;
    }

    @Override
    public void rowsEnd(long elapsedNanos) {
        end(OptionalLong.of(changes.rowsAffected()), Optional.empty(), 0);
    }

    private void end(OptionalLong rowsAffected, Optional<String> failure, int code) {
        all.add(new Reply(columns, rows, rowsAffected, changes.rowid(), failure, code, new Receipt(stamp, digest)));
        stamp = "";
        columns = List.of();
        rows = List.of();
        changes = Changes.NONE;
        digest = "";
    }
}
