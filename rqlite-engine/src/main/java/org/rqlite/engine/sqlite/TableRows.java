// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.rqlite.engine.sqlite.SqlDump.quoted;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rqlite.api.Value;

/// The rows of a table in the order of their key, from any of them on.
///
/// @param name of the table
/// @param keys what a row is told apart by; none if nothing of it can be named, then there is no going on
///     within it
/// @param columns that are stored
record TableRows(String name, List<Key> keys, List<String> columns) {
    private static final String SCHEMA = "sqlite_schema";
    private static final List<String> ROWIDS = List.of("rowid", "_rowid_", "oid");

    /// A column of the key.
    ///
    /// @param expression as in SQL
    /// @param falling whether its highest value comes first
    record Key(String expression, boolean falling) {}

    /// The schema, but for the pages where its tables begin.
    static TableRows ofSchema() {
        return new TableRows(SCHEMA, List.of(new Key("rowid", false)), List.of("type", "name", "tbl_name", "sql"));
    }

    static TableRows of(SqliteConnection connection, String table, boolean withoutRowid) {
        var columns =
                texts(connection, "SELECT name FROM pragma_table_xinfo(?1, 'main') WHERE hidden IN (0, 3)", table);
        if (withoutRowid) return new TableRows(table, primaryKey(connection, table), columns);
        var taken = columns.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        return new TableRows(table, rowid(taken), columns);
    }

    /// The statement that reads them, with the values of a key to begin behind as its parameters.
    String select(boolean fromStart) {
        var order = keys.stream()
                .map(key -> key.expression + (key.falling ? " DESC" : ""))
                .collect(Collectors.joining(", "));
        var all = keys.stream().map(Key::expression).collect(Collectors.toCollection(ArrayList::new));
        columns.forEach(column -> all.add(quoted(column)));
        return "SELECT " + String.join(", ", all) + " FROM main." + quoted(name) + " NOT INDEXED"
                + (fromStart ? "" : " WHERE " + behind()) + (keys.isEmpty() ? "" : " ORDER BY " + order);
    }

    /// Behind a key: the first column bounds what is looked at, the rest tells apart.
    private String behind() {
        var exact = "0";
        for (var i = keys.size() - 1; i >= 0; i--) {
            var key = keys.get(i);
            var later = key.expression + (key.falling ? " < ?" : " > ?") + (i + 1);
            exact = "(" + later + " OR (" + key.expression + " = ?" + (i + 1) + " AND " + exact + "))";
        }
        var first = keys.getFirst();
        return first.expression + (first.falling ? " <= ?1" : " >= ?1") + " AND " + exact;
    }

    private static List<Key> rowid(Set<String> taken) {
        return ROWIDS.stream()
                .filter(name -> !taken.contains(name))
                .limit(1)
                .map(name -> new Key(name, false))
                .toList();
    }

    private static List<Key> primaryKey(SqliteConnection connection, String table) {
        var index = texts(connection, "SELECT name FROM pragma_index_list(?1, 'main') WHERE origin = 'pk'", table);
        var keys = new ArrayList<Key>();
        var sql = "SELECT name, coll, \"desc\" FROM pragma_index_xinfo(?1, 'main') WHERE key ORDER BY seqno";
        try (var statement = connection.prepare(sql)) {
            for (var row = statement.execute(new Object[] {index.getFirst()}); row; row = statement.step()) {
                var column = quoted(Texts.fromUtf8(statement.columnBytes(0)));
                var collation = quoted(Texts.fromUtf8(statement.columnBytes(1)));
                keys.add(new Key(column + " COLLATE " + collation, statement.columnLong(2) != 0));
            }
        }
        return keys;
    }

    private static List<String> texts(SqliteConnection connection, String sql, Object... values) {
        var texts = new ArrayList<String>();
        try (var statement = connection.prepare(sql)) {
            for (var row = statement.execute(values); row; row = statement.step()) {
                texts.add(Texts.fromUtf8(statement.columnBytes(0)));
            }
        }
        return texts;
    }

    /// The key of the row that a statement stands on.
    List<Value> key(SqliteStatement row) {
        return IntStream.range(0, keys.size())
                .mapToObj(column -> value(row, column))
                .toList();
    }

    private static Value value(SqliteStatement row, int column) {
        return switch (row.columnType(column)) {
            case 1 -> new Value.Int(row.columnLong(column));
            case 2 -> new Value.Real(row.columnDouble(column));
            case 3 -> new Value.Text(Texts.fromUtf8(row.columnBytes(column)));
            case 4 -> new Value.Blob(org.rqlite.api.Bytes.copyOf(row.columnBytes(column)));
            default -> Value.NULL;
        };
    }
}
