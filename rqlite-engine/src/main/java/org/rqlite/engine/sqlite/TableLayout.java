// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.rqlite.engine.sqlite.SavedTable.rows;
import static org.rqlite.engine.sqlite.SqlDump.quoted;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rqlite.engine.sql.SchemaText;

/// The columns and the unique keys of a table, as SQLite's pragmas tell them.
///
/// @param fields its columns, sorted by name
/// @param keys its unique indexes, sorted by name
/// @param primary the key of a table `WITHOUT ROWID`
record TableLayout(List<Field> fields, List<UniqueKey> keys, Optional<UniqueKey> primary) {
    private static final String VIRTUAL = "2"; // in the column `hidden` of `table_xinfo`
    private static final String ROWID = "-1"; // in the column `cid` of `index_xinfo`
    private static final String EXPRESSION = "-2";

    /// @param fallback the default that `REPLACE` puts in the place of a forbidden NULL; empty if there is none
    /// @param isRowid whether it is the `INTEGER PRIMARY KEY`
    record Field(String name, boolean stored, boolean generated, String fallback, boolean isRowid) {}

    /// @param field empty for an expression
    record Term(String sql, Optional<Field> field, String collation) {}

    /// @param condition of a partial index, or `1`
    record UniqueKey(List<Term> terms, String condition) {}

    /// Reads the layout of a table. It uses no pragma function, because a user's table can hide those.
    ///
    /// @param indexes the statements of its indexes, by name
    static TableLayout read(SqliteConnection connection, String table, Map<String, String> indexes) {
        var listed = rows(connection, "PRAGMA main.index_list(" + quoted(table) + ")");
        var keyIsRowid = listed.stream().noneMatch(index -> index.get(3).equals("pk"));
        var fields = new TreeMap<String, Field>();
        for (var row : rows(connection, "PRAGMA main.table_xinfo(" + quoted(table) + ")")) {
            var fallback = row.get(3).equals("1") && !row.get(4).isEmpty() ? SchemaText.defaultValue(row.get(4)) : "";
            fields.put(
                    row.get(1),
                    new Field(
                            row.get(1),
                            !row.get(6).equals(VIRTUAL),
                            !row.get(6).equals("0"),
                            fallback,
                            keyIsRowid && row.get(5).equals("1")));
        }
        var keys = new TreeMap<String, UniqueKey>();
        var primary = Optional.<UniqueKey>empty();
        for (var index : listed) {
            if (!index.get(2).equals("1")) continue;
            var parts = rows(connection, "PRAGMA main.index_xinfo(" + quoted(index.get(1)) + ")");
            if (parts.isEmpty()) continue; // its name is not UTF-8
            var key = key(parts, SchemaText.index(indexes.getOrDefault(index.get(1), "")), fields);
            keys.put(index.get(1), key);
            if (index.get(3).equals("pk") && !parts.getLast().get(1).equals(ROWID)) primary = Optional.of(key);
        }
        return new TableLayout(List.copyOf(fields.values()), List.copyOf(keys.values()), primary);
    }

    private static UniqueKey key(List<List<String>> parts, SchemaText.Index text, Map<String, Field> fields) {
        var terms = new ArrayList<Term>();
        for (var part : parts) {
            if (!part.get(5).equals("1")) break;
            var collation = " COLLATE " + quoted(part.get(4));
            if (!part.get(1).equals(EXPRESSION))
                terms.add(new Term(quoted(part.get(2)), Optional.ofNullable(fields.get(part.get(2))), collation));
            else terms.add(new Term("(" + text.terms().get(terms.size()) + ")", Optional.empty(), collation));
        }
        return new UniqueKey(terms, text.condition());
    }

    /// A name of the rowid that no column hides; empty also for a table `WITHOUT ROWID`.
    Optional<String> rowid() {
        return Stream.of("rowid", "_rowid_", "oid")
                .filter(name -> primary.isEmpty()
                        && fields.stream().noneMatch(field -> field.name().equalsIgnoreCase(name)))
                .findFirst();
    }
}
