// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.rqlite.engine.sql.SqlScript;
import org.rqlite.engine.sql.SqlStatement.Feature;

/// Indexes over `exp()`, `ln()` and the like, whose entries fit only the SQLite that has made them: its C library may
/// give other last digits than another's. New ones are refused; those that came with an earlier file go on (S7).
public final class PlatformIndexes {
    private static final String SCHEMA =
            "SELECT name, sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL ORDER BY name";

    private PlatformIndexes() {}

    /// Makes a file of whatever SQLite fit for the nodes: reckons these indexes anew, and drops samples of values.
    ///
    /// @param file nobody has it open; marked for a rollback journal
    /// @throws IOException if it cannot be written, such as for want of room
    public static void adapt(Path file, Extensions extensions) throws IOException {
        try (var connection = extensions.active().forReading(() -> LowLevelSqlite.readWrite(file))) {
            connection.run("PRAGMA journal_mode = MEMORY");
            connection.run("PRAGMA synchronous = OFF"); // a crash leaves nothing of it
            connection.limit(SqliteConnection.Limit.ATTACHED, 0);
            MathFunctions.install(connection);
            var names = new TreeSet<>(in(connection));
            names.addAll(
                    ExtensionChange.indexes(connection, connection.extensions().all())); // E3
            for (var name : names) connection.run("REINDEX main.\"" + name.replace("\"", "\"\"") + "\"");
            if (hasSamples(connection)) connection.run("DELETE FROM sqlite_stat4");
        } catch (SqliteException e) {
            throw new IOException("the file cannot be made ready: " + e.getMessage(), e);
        }
    }

    /// Their names.
    static List<String> in(SqliteConnection connection) {
        var names = new ArrayList<String>();
        try (var statement = connection.prepare(SCHEMA)) {
            for (var row = statement.execute(SqliteStatement.NO_VALUES); row; row = statement.step()) {
                var sql = SqlScript.split(Texts.fromUtf8(statement.columnBytes(1)));
                if (sql.statements().stream().anyMatch(one -> one.features().contains(Feature.INDEXES_MATHEMATICS))) {
                    names.add(Texts.fromUtf8(statement.columnBytes(0)));
                }
            }
        }
        return names;
    }

    private static boolean hasSamples(SqliteConnection connection) {
        try (var statement = connection.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_stat4'")) {
            return statement.execute(SqliteStatement.NO_VALUES);
        }
    }
}
