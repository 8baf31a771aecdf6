// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rqlite.api.Change;
import org.rqlite.api.Change.Operation;
import org.rqlite.api.Value;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.SchemaText;

/// The copies of changed rows that wait in temporary tables until their transaction has ended. SQLite takes
/// them back with whatever it takes back (C2). They are numbered across the tables, of which there is one for
/// each width. Apply thread only.
final class Notes {
    static final int WIDTH_MIN = 8;
    static final int WIDTH_MAX = 1990; // SQLite allows 2,000 columns
    static final int KEY_COLUMNS_MAX = 500; // a window over the key needs several columns for each

    // kinds of notes
    static final int INSERTED = 1;
    static final int UPDATED_FROM = 2;
    static final int UPDATED_TO = 3;
    static final int DELETED = 4;
    static final int PROBED = 5;
    static final int SCHEMA = 6;

    private static final int ROW_BYTES_MAX = 4 << 20; // values pass through the heap of every node
    private static final String TOO_LARGE =
            "the row is larger than " + (ROW_BYTES_MAX >> 20) + " MB: read it with a query";
    private static final int FIRST_VALUE = 4;

    private final Writer writer;
    private final IntFunction<CapturedTable> tables;
    private final Set<Integer> widths = new HashSet<>(); // of the tables that were written to
    private final BitSet replaced = new BitSet(); // by number
    private final BitSet large = new BitSet();
    private final ArrayDeque<Start> starts = new ArrayDeque<>();
    private int last;

    /// @param after the number of the last note before the request
    private record Start(LoggedRequest request, int after) {}

    private record Note(int number, int kind, CapturedTable table, long rowid, List<Value> values) {}

    Notes(Writer writer, IntFunction<CapturedTable> tables) {
        this.writer = writer;
        this.tables = tables;
    }

    /// The width of the table that takes rows of so many columns.
    static int width(int columns) {
        return Math.clamp(2L * Integer.highestOneBit(columns - 1), WIDTH_MIN, WIDTH_MAX);
    }

    static String table(int width) {
        return SchemaText.CAPTURE_PREFIX + "_notes" + width;
    }

    static String columns(int values) {
        return IntStream.range(0, values)
                .mapToObj(i -> ", c" + i)
                .collect(Collectors.joining("", "number, kind, source, id", ""));
    }

    // without rowids, so that neither the last rowid nor the update hook tells of notes
    static String definition(int width) {
        return "CREATE TEMP TABLE IF NOT EXISTS " + table(width) + "(" + columns(width)
                + ", PRIMARY KEY(number)) WITHOUT ROWID";
    }

    /// The notes from now on are of this request.
    void begin(LoggedRequest request) {
        starts.add(new Start(request, last));
    }

    int last() {
        return last;
    }

    /// The number of a new note.
    int next(int width, long bytes) {
        widths.add(width);
        last++;
        if (bytes > ROW_BYTES_MAX) large.set(last);
        return last;
    }

    /// Notes a statement that has changed the schema.
    void schema(String sql) {
        writer.connection().run(definition(WIDTH_MIN));
        try (var insert = writer.connection()
                .prepare("INSERT INTO temp." + table(WIDTH_MIN) + "(number, kind, c0) VALUES(?, " + SCHEMA + ", ?)")) {
            insert.execute(new Object[] {
                (long) next(WIDTH_MIN, 0), sql.substring(0, Math.min(sql.length(), ROW_BYTES_MAX))
            });
        }
    }

    /// Finds the rows that the last statement has replaced. It writes nothing, or `changes()` would show that.
    ///
    /// @param after the number of the last note before the statement
    void findReplaced(CapturedTable table, long after) {
        var sql = table.replacedQuery();
        if (sql.isEmpty()) return;
        var query = writer.statements().take(sql);
        try {
            for (var row = query.execute(new Object[] {after}); row; row = query.step())
                replaced.set((int) query.columnLong(0));
        } finally {
            writer.statements().give(sql, query);
        }
    }

    /// Forgets the tables of notes that a rollback has taken away.
    void keepOnly(Set<String> existing) {
        widths.removeIf(width -> !existing.contains(table(width)));
    }

    /// Turns all notes into changes and deletes them. No transaction may be open.
    void drain(ChangeSink sink) {
        var queries = new HashMap<String, SqliteStatement>();
        try {
            var cursors = new ArrayList<SqliteStatement>();
            for (var width : widths) {
                var cursor = queries.computeIfAbsent(
                        "SELECT * FROM temp." + table(width) + " ORDER BY number", writer.statements()::take);
                if (cursor.step()) cursors.add(cursor);
            }
            merge(cursors, sink);
        } finally {
            queries.forEach(writer.statements()::give);
        }
        for (var width : widths) writer.run("DELETE FROM temp." + table(width));
        forget();
    }

    /// Begins to count anew, once the tables are empty.
    void forget() {
        widths.clear();
        replaced.clear();
        large.clear();
        starts.clear();
        last = 0;
    }

    private void merge(List<SqliteStatement> cursors, ChangeSink sink) {
        while (!cursors.isEmpty()) {
            var cursor = Collections.min(cursors, Comparator.comparingLong(one -> one.columnLong(0)));
            var number = (int) cursor.columnLong(0);
            var start = starts.remove();
            while (!starts.isEmpty() && starts.element().after() < number) start = starts.remove();
            starts.push(start);
            var request = start.request();
            if (!tell(cursor, number, change -> sink.changed(request, change))) cursors.remove(cursor);
        }
    }

    /// Tells the change at the cursor and moves past it.
    ///
    /// @return whether the cursor has another note
    private boolean tell(SqliteStatement cursor, int number, Consumer<Change> out) {
        var kind = (int) cursor.columnLong(1);
        if (kind == SCHEMA) out.accept(new Change.OfSchema(Texts.fromUtf8(cursor.columnBytes(FIRST_VALUE))));
        if (kind == SCHEMA || (kind == PROBED && !replaced.get(number))) return cursor.step();
        var note = read(cursor, number, kind);
        var more = cursor.step();
        if (kind == UPDATED_FROM && more && cursor.columnLong(1) == UPDATED_TO) {
            var before = note;
            note = read(cursor, (int) cursor.columnLong(0), UPDATED_TO);
            more = cursor.step();
            out.accept(change(Operation.UPDATE, before, note));
        } else if (kind == INSERTED) {
            out.accept(change(Operation.INSERT, note, note));
        }
        // an update without its second note is of a row that its own cascade has deleted
        if (note.kind() == DELETED || note.kind() == UPDATED_FROM || replaced.get(note.number()))
            out.accept(change(Operation.DELETE, note, note));
        return more;
    }

    private Note read(SqliteStatement cursor, int number, int kind) {
        var table = tables.apply((int) cursor.columnLong(2));
        var values = new Value[large.get(number) ? 0 : table.columns().size()];
        var reader = new WrittenRows();
        for (var i = 0; i < values.length; i++) values[i] = reader.value(cursor, FIRST_VALUE + i);
        return new Note(number, kind, table, cursor.columnLong(3), List.of(values));
    }

    private Change change(Operation operation, Note before, Note after) {
        var table = before.table();
        var fits = !large.get(before.number()) && !large.get(after.number());
        var hasOld = operation != Operation.INSERT;
        var hasNew = operation != Operation.DELETE;
        return new Change.OfRow(
                operation,
                table.source().name(),
                hasOld ? before.rowid() : 0,
                hasNew ? after.rowid() : 0,
                fits ? table.columns() : List.of(),
                fits && hasOld ? before.values() : List.of(),
                fits && hasNew ? after.values() : List.of(),
                fits ? table.error() : TOO_LARGE);
    }
}
