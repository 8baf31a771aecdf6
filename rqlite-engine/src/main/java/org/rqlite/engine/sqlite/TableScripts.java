// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.RefusedException;

/// Writes the SQL texts that bring some tables of a database file into another database, all at once. One thread.
///
/// The rows go into staging tables first, in texts of a bounded size. Those tables have no types and no constraints,
/// so each value stays as it is. The last text makes the real tables from them in one transaction. It does not rename
/// them, because `ALTER TABLE` would rewrite the definitions of other tables, views and triggers.
public final class TableScripts {
    private static final int TEXT_BYTES = 1 << 20;
    private static final int STATEMENT_BYTES = 32 << 10;

    private final String staging;
    private final Consumer<String> stage;
    private final ByteArrayOutputStream text = new ByteArrayOutputStream(); // that is being written
    private final SqlTextWriter out = new SqlTextWriter(text::write);

    /// Prepares for one restore.
    ///
    /// @param staging the prefix of the staging tables: a plain word that no other table begins with
    /// @param stage runs a text that only fills staging tables; not called for a few rows
    public TableScripts(String staging, Consumer<String> stage) {
        this.staging = staging;
        this.stage = stage;
    }

    /// What is left to do once the rows are staged.
    ///
    /// @param sql one transaction, which turns foreign keys off and leaves no staging table
    /// @param rows by table; empty for a virtual table that has none of its own
    public record Last(String sql, SequencedMap<String, OptionalLong> rows) {}

    /// Stages the rows. Blocks.
    ///
    /// @param file has passed [QuickCheck]
    /// @param names of the tables, in any case
    /// @param replace whether tables of these names are dropped; otherwise the first text fails if there is one
    /// @return the text that makes the tables
    /// @throws RefusedException if one of them cannot be restored; nothing was staged
    /// @throws InvalidDatabaseException if the file cannot be read
    public Last write(Path file, List<String> names, boolean replace, Extensions extensions) {
        try (var connection = extensions.active().forReading(() -> LowLevelSqlite.readOnly(file))) {
            var tables = names.stream()
                    .map(name -> SavedTable.read(connection, name))
                    .distinct()
                    .sorted(Comparator.comparing(SavedTable::derived)) // after the tables that they index
                    .toList();
            for (var i = 0; i < tables.size(); i++) prepare(tables.get(i), staging + i, replace);
            var rows = new LinkedHashMap<String, OptionalLong>();
            for (var i = 0; i < tables.size(); i++)
                rows.put(tables.get(i).name(), copy(connection, tables.get(i), staging + i));
            for (var i = 0; i < tables.size(); i++) make(tables.get(i), staging + i, replace);
            // triggers come after all rows, so none fires
            for (var table : tables) table.completion().forEach(this::statement);
            // with foreign keys on, DROP TABLE would delete the rows of other tables that refer to this one
            var settings = "PRAGMA foreign_keys = OFF;\nPRAGMA ignore_check_constraints = ON;\n";
            return new Last(settings + transaction(), rows);
        } catch (SqliteException e) {
            throw new InvalidDatabaseException(String.valueOf(e.getMessage()));
        }
    }

    /// The text that removes the staging tables after a failure. Any thread.
    ///
    /// @param staging as for the constructor
    /// @param count of the names that [#write] was given
    /// @return harmless if there are none
    public static String cleanUp(String staging, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "DROP TABLE IF EXISTS " + staging + i + ";\n")
                .collect(Collectors.joining());
    }

    private void prepare(SavedTable table, String staged, boolean replace) {
        if (!replace) { // fails now rather than after the last row
            statement("CREATE TABLE " + SqlDump.quoted(table.name()) + "(x)");
            statement("DROP TABLE " + SqlDump.quoted(table.name()));
        }
        if (table.columns().isEmpty()) return;
        // AUTOINCREMENT sees to it that sqlite_sequence exists, and that this table's rows there go with it
        var counter = table.sequence().isPresent() ? ", n INTEGER PRIMARY KEY AUTOINCREMENT" : "";
        statement("CREATE TABLE " + staged + "(" + stagedColumns(table) + counter + ")");
    }

    private OptionalLong copy(SqliteConnection connection, SavedTable table, String staged) {
        if (table.columns().isEmpty()) return OptionalLong.empty();
        var select = "SELECT " + String.join(", ", table.columns()) + " FROM " + SqlDump.quoted(table.name());
        var insert = "INSERT INTO " + staged + "(" + stagedColumns(table) + ") VALUES(";
        var count = 0L;
        try (var reals = connection.prepare("SELECT quote(?1)");
                var cursor = connection.prepare(select)) {
            var values = new SqlValues(cursor, reals, out);
            for (var row = cursor.execute(SqliteStatement.NO_VALUES); row; ) {
                var begin = text.size();
                for (var first = true; row && text.size() - begin < STATEMENT_BYTES; first = false, count++) {
                    out.text(first ? insert : ",(");
                    for (var column = 0; column < table.columns().size(); column++) {
                        if (column > 0) out.put(',');
                        values.write(column);
                    }
                    out.put(')');
                    out.handOver();
                    row = cursor.step();
                }
                out.text(";\n");
                if (text.size() >= TEXT_BYTES) stage.accept(transaction());
            }
        }
        return OptionalLong.of(count);
    }

    private void make(SavedTable table, String staged, boolean replace) {
        var name = SqlDump.quoted(table.name());
        var literal = "'" + table.name().replace("'", "''") + "'";
        if (table.sequence().isPresent()) {
            // IDs that the replaced table has given out since the backup must not come again
            statement("DELETE FROM sqlite_sequence WHERE name = '" + staged + "'");
            statement(
                    "UPDATE sqlite_sequence SET name = '%s' WHERE name = %s COLLATE NOCASE".formatted(staged, literal));
        }
        if (replace) statement("DROP TABLE IF EXISTS " + name);
        statement(table.definition());
        if (table.columns().isEmpty()) return;
        statement("INSERT INTO %s(%s) SELECT %s FROM %s ORDER BY rowid"
                .formatted(name, String.join(", ", table.columns()), castColumns(table), staged));
        table.sequence().ifPresent(saved -> {
            statement("DELETE FROM sqlite_sequence WHERE name = " + literal);
            statement(
                    "INSERT INTO sqlite_sequence SELECT %s, max(%s, ifnull(max(seq), 0)) FROM sqlite_sequence WHERE name = '%s'"
                            .formatted(literal, saved, staged));
        });
        statement("DROP TABLE " + staged);
    }

    private static String stagedColumns(SavedTable table) {
        return IntStream.range(0, table.columns().size()).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
    }

    private static String castColumns(SavedTable table) {
        return IntStream.range(0, table.columns().size())
                .mapToObj(i -> ExtensionTables.cast(
                                table.definition(), table.columns().get(i).replace("\"", "")) + "(c" + i + ")")
                .collect(Collectors.joining(","));
    }

    private void statement(String sql) {
        out.text(sql + ";\n");
    }

    /// Takes what was written.
    private String transaction() {
        out.handOver();
        var sql = "BEGIN;\n" + text.toString(UTF_8) + "COMMIT";
        text.reset();
        return sql;
    }
}
