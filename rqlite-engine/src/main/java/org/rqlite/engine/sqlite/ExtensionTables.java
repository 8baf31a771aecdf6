// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// What SQL text must know to copy the virtual tables of extensions.
final class ExtensionTables {
    private static final String VIRTUAL =
            "SELECT name, sql FROM main.sqlite_schema WHERE type = 'table' AND rootpage = 0";
    private static final String MADE =
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN (?1, 'sqlite_sequence')";
    private static final Pattern VECTORS = Pattern.compile("(?is)CREATE VIRTUAL TABLE .*\\bUSING\\W+vec0\\b");

    private ExtensionTables() {}

    /// The tables that `CREATE VIRTUAL TABLE` makes by itself. sqlite-vec does not declare all of them as its own.
    ///
    /// @return the name of the virtual table for each
    static Map<String, String> parts(SqliteConnection connection) {
        var parts = new HashMap<String, String>();
        if (connection.extensions().all().isEmpty()) return parts;
        for (var table : SavedTable.rows(connection, VIRTUAL)) {
            try (var scratch = connection.extensions().forWriting(LowLevelSqlite::inMemory)) {
                scratch.run(table.getLast());
                for (var made : SavedTable.rows(scratch, MADE, table.getFirst()))
                    parts.put(made.getFirst(), table.getFirst());
            } catch (SqliteException e) {
                if (e.primaryCode() != ResultCodes.ERROR) throw e; // else it needs other tables, or a module
            }
        }
        return parts;
    }

    /// Whether a table is one of sqlite-vec, whose first column is its key.
    static boolean holdsVectors(String definition) {
        return VECTORS.matcher(definition).lookingAt();
    }

    /// The function through which a value must go into a column: sqlite-vec takes a plain BLOB for floats.
    ///
    /// @return empty if none is needed
    static String cast(String definition, String column) {
        if (!holdsVectors(definition)) return "";
        var type = Pattern.compile("(?i)\\b" + Pattern.quote(column) + "\\s+(int8|i8|bit)\\w*\\s*\\[")
                .matcher(definition);
        if (!type.find()) return "";
        return type.group(1).equalsIgnoreCase("bit") ? "vec_bit" : "vec_int8";
    }
}
