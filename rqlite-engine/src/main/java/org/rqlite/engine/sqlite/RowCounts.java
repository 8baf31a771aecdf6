// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/// Counts the rows of all tables in a database file.
public final class RowCounts {
    // a virtual table has no pages: its rows are in plain tables, and its module may be missing here
    private static final String TABLES =
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND name NOT GLOB 'sqlite_*'";

    private RowCounts() {}

    /// Counts. Blocks, for less time than [QuickCheck] does.
    ///
    /// @param file has passed that check
    /// @return rows by table, without SQLite's own tables
    /// @throws IOException if a table cannot be read
    public static SortedMap<String, Long> of(Path file, Extensions extensions) throws IOException {
        var counts = new TreeMap<String, Long>();
        try (var connection = extensions.active().forReading(() -> LowLevelSqlite.readOnly(file));
                var tables = connection.prepare(TABLES)) {
            for (var row = tables.execute(SqliteStatement.NO_VALUES); row; row = tables.step()) {
                var name = Texts.fromUtf8(tables.columnBytes(0));
                try (var count = connection.prepare("SELECT count(*) FROM \"" + name.replace("\"", "\"\"") + "\"")) {
                    count.execute(SqliteStatement.NO_VALUES);
                    counts.put(name, count.columnLong(0));
                }
            }
        } catch (SqliteException e) {
            throw new IOException("rows cannot be counted: " + e.getMessage(), e);
        }
        return counts;
    }
}
