// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rqlite.api.RefusedException;
import org.rqlite.engine.sql.SqlScript;

/// What a database file says about one of its tables.
///
/// @param name as the schema spells it
/// @param definition its `CREATE` statement
/// @param columns quoted names of what is copied: the rowid if it has one, then the columns that are not
///     computed; none for a virtual table that keeps no rows of its own
/// @param sequence its counter for `AUTOINCREMENT`
/// @param completion what follows its rows: indexes, triggers, and the settings of a full-text index
/// @param derived whether it is a full-text index over another table, from which it is built again
record SavedTable(
        String name,
        String definition,
        List<String> columns,
        Optional<Long> sequence,
        List<String> completion,
        boolean derived) {
    private static final String KIND = "SELECT name, type, wr FROM pragma_table_list"
            + " WHERE schema = 'main' AND name = ?1 COLLATE NOCASE AND name NOT GLOB 'sqlite_*'";
    private static final String SCHEMA = "SELECT sql FROM sqlite_schema WHERE tbl_name = ?1 COLLATE NOCASE"
            + " AND sql NOT NULL ORDER BY type <> 'table', rowid"; // the order in which triggers were made counts
    private static final String COLUMNS = "SELECT name, hidden FROM pragma_table_xinfo(?1, 'main')";
    private static final String SHADOWS = "SELECT name FROM pragma_table_list WHERE type = 'shadow'"
            + " AND substr(name, 1, length(?1) + 1) = ?1 || '_' AND instr(substr(name, length(?1) + 2), '_') = 0";
    private static final Pattern CONTENT = Pattern.compile("(?i)[(,]\\s*content\\s*=\\s*(\\S{0,3})");
    private static final Pattern NO_CONTENT = Pattern.compile("(?s)(''(?!')|\"\"(?!\")|[,)]).*");
    private static final Pattern LANGUAGE = Pattern.compile("(?i)[(,]\\s*languageid\\s*=");

    /// @param wanted its name in any case
    /// @throws RefusedException if the file has no such table, or it cannot be restored by itself
    static SavedTable read(SqliteConnection file, String wanted) {
        var kind = rows(file, KIND, wanted).stream()
                .findAny()
                .orElseThrow(() -> new RefusedException("the backup has no table named " + wanted
                        + ": rqlited backup verify prints its tables, and rqlited backup list shows older backups"));
        var name = kind.getFirst();
        if (kind.get(1).equals("view")) throw new RefusedException(name + " is a view: name the tables that it reads");
        if (kind.get(1).equals("shadow") || ExtensionTables.parts(file).containsKey(name))
            throw new RefusedException(name + " is a part of a virtual table: name that table instead");
        // SQLite reads the first statement of an entry of its schema, and ignores what a file may have behind it
        var schema = rows(file, SCHEMA, name).stream()
                .map(row ->
                        SqlScript.split(row.getFirst()).statements().getFirst().text())
                .toList();
        if (kind.get(1).equals("virtual")) return virtual(file, name, schema.getFirst());
        var columns = columns(rows(file, COLUMNS, name), kind.get(2).equals("0"));
        return new SavedTable(
                name, schema.getFirst(), columns, sequence(file, name), schema.subList(1, schema.size()), false);
    }

    // by its rows, not by its shadow tables: a module does not expect others to write those
    private static SavedTable virtual(SqliteConnection file, String name, String definition) {
        var content = CONTENT.matcher(definition);
        var derived = content.find();
        if (derived && NO_CONTENT.matcher(content.group(1)).matches()) {
            throw new RefusedException(name + " is a contentless full-text table, whose rows cannot be read:"
                    + " create it again and fill it from the original text, or load the whole backup");
        }
        var shadows = rows(file, SHADOWS, name).stream().map(List::getFirst).toList();
        var table = SqlDump.quoted(name);
        var completion = new ArrayList<String>();
        if (shadows.contains(name + "_config")) {
            var settings =
                    "SELECT quote(k), quote(v) FROM " + SqlDump.quoted(name + "_config") + " WHERE k <> 'version'";
            for (var setting : rows(file, settings))
                completion.add(
                        "INSERT INTO %s(%s, rank) VALUES(%s)".formatted(table, table, String.join(", ", setting)));
        }
        if (derived) completion.add("INSERT INTO %s(%s) VALUES('rebuild')".formatted(table, table));
        var columns = new ArrayList<String>();
        var hasParts = !shadows.isEmpty() || ExtensionTables.parts(file).containsValue(name);
        var all = columnsOfVirtual(file, name);
        if (!derived && hasParts) {
            columns.addAll(columns(all, !ExtensionTables.holdsVectors(definition)));
            if (LANGUAGE.matcher(definition).find())
                columns.add(SqlDump.quoted(all.getLast().getFirst()));
        }
        return new SavedTable(name, definition, columns, Optional.empty(), completion, derived);
    }

    // without its module a table would seem to have no rows
    private static List<List<String>> columnsOfVirtual(SqliteConnection file, String name) {
        try {
            return rows(file, COLUMNS, name);
        } catch (SqliteException e) {
            if (!String.valueOf(e.getMessage()).startsWith("no such module")) throw e;
            throw new RefusedException(
                    name + " cannot be read, " + e.getMessage() + ": name its extension in -extensions-path");
        }
    }

    private static List<String> columns(List<List<String>> all, boolean hasRowid) {
        // a column may have taken one of the rowid's names
        var rowid = Stream.of("rowid", "_rowid_", "oid")
                .filter(alias ->
                        all.stream().noneMatch(column -> column.getFirst().equalsIgnoreCase(alias)))
                .limit(hasRowid ? 1 : 0);
        var stored = all.stream().filter(column -> column.get(1).equals("0")).map(List::getFirst);
        return Stream.concat(rowid, stored).map(SqlDump::quoted).toList();
    }

    private static Optional<Long> sequence(SqliteConnection file, String name) {
        if (rows(file, "SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_sequence'")
                .isEmpty()) return Optional.empty();
        return rows(file, "SELECT CAST(seq AS INTEGER) FROM sqlite_sequence WHERE name = ?1 AND seq NOT NULL", name)
                .stream()
                .map(row -> Long.valueOf(row.getFirst()))
                .findFirst();
    }

    /// The result of a query, as texts.
    static List<List<String>> rows(SqliteConnection file, String sql, Object... values) {
        var rows = new ArrayList<List<String>>();
        try (var statement = file.prepare(sql)) {
            for (var more = statement.execute(values); more; more = statement.step()) {
                var row = new ArrayList<String>();
                for (var column = 0; column < statement.columnCount(); column++)
                    row.add(Texts.fromUtf8(statement.columnBytes(column)));
                rows.add(row);
            }
        }
        return rows;
    }
}
