// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.engine.sql.SqlScript;
import org.rqlite.engine.sql.SqlStatement;

/// Keeps the temporary triggers of capture in step with the schema (C1). They are changed in the transaction
/// that changes the schema, so a rollback takes both back. Apply thread only.
final class CaptureTriggers {
    private static final System.Logger LOG = System.getLogger(CaptureTriggers.class.getName());
    private static final Set<String> BUILT_IN_MODULES =
            Set.of("fts3", "fts4", "fts4aux", "fts3tokenize", "fts5", "fts5vocab", "rtree", "rtree_i32", "dbstat");
    private static final String REPLACEMENT_CHARACTER = Character.toString(0xFFFD);
    private static final Pattern SHADOW = Pattern.compile(SchemaFacts.SHADOW_SUFFIX);

    private final SqliteConnection connection;
    // both also hold earlier forms of tables, whose notes wait or which a rollback brings back
    private final Map<CapturedTable.Source, CapturedTable> bySource = new HashMap<>();
    private final Map<Integer, CapturedTable> byId = new HashMap<>();
    private Map<String, Traits> traits = Map.of(); // by the text in the schema
    private int lastId;

    private record Traits(Set<String> references, boolean replaces) {
        static Traits of(String sql) {
            var replaces = SqlScript.split(sql).statements().stream()
                    .anyMatch(statement -> statement.features().contains(SqlStatement.Feature.REPLACES));
            return new Traits(SchemaText.namesAfter("REFERENCES", sql), replaces);
        }
    }

    private record Definition(String type, String name, String table, String sql, boolean virtual) {}

    CaptureTriggers(SqliteConnection connection) {
        this.connection = connection;
    }

    CapturedTable table(int id) {
        return Objects.requireNonNull(byId.get(id));
    }

    /// Drops and creates the triggers of those tables alone that have changed.
    ///
    /// @return the tables that are captured now
    List<CapturedTable> update(CaptureRules rules) {
        var tables = sources(rules).stream()
                .map(source -> bySource.computeIfAbsent(source, this::read))
                .toList();
        var wanted = tables.stream().map(CapturedTable::triggerPrefix).collect(Collectors.toSet());
        var present = new HashSet<String>();
        for (var row : ours("trigger")) {
            var prefix = row.getFirst().substring(0, row.getFirst().indexOf('_') + 1);
            if (wanted.contains(prefix)) present.add(prefix);
            else connection.run("DROP TRIGGER temp." + row.getFirst());
        }
        for (var table : tables) if (!present.contains(table.triggerPrefix())) create(table);
        return tables.stream().map(table -> table(table.id())).toList();
    }

    /// Forgets the earlier forms of tables. No transaction may be open, and no note may wait.
    void keepOnly(List<CapturedTable> tables) {
        var kept = Set.copyOf(tables);
        bySource.values().retainAll(kept);
        byId.values().retainAll(kept);
    }

    /// Drops the triggers of a table that is about to be altered: `DROP COLUMN` would fail over them.
    void drop(String table) {
        for (var row : ours("trigger"))
            if (row.getLast().equalsIgnoreCase(table)) connection.run("DROP TRIGGER temp." + row.getFirst());
    }

    /// The names of the tables of notes that exist.
    Set<String> noteTables() {
        return ours("table").stream().map(List::getFirst).collect(Collectors.toSet());
    }

    private List<List<String>> ours(String type) {
        return SavedTable.rows(
                connection,
                "SELECT name, tbl_name FROM temp.sqlite_schema WHERE type = '" + type + "' AND name GLOB '"
                        + SchemaText.CAPTURE_PREFIX + "*'");
    }

    private CapturedTable read(CapturedTable.Source source) {
        var layout = TableLayout.read(connection, source.name(), source.indexes());
        var isGarbled = layout.fields().stream().anyMatch(field -> field.name().contains(REPLACEMENT_CHARACTER));
        var table = new CapturedTable(++lastId, source, layout, isGarbled ? "the name of a column is not UTF-8" : "");
        byId.put(table.id(), table);
        return table;
    }

    // all nodes fail alike, and must not end over it
    private void create(CapturedTable table) {
        var obstacle = tryCreate(table);
        if (obstacle.isEmpty()) return;
        drop(table.source().name());
        var reduced = table.reduced(obstacle.get());
        bySource.put(reduced.source(), reduced);
        byId.put(reduced.id(), reduced);
        // a loaded file may hold a table that no SQL text can name
        tryCreate(reduced)
                .ifPresent(error -> LOG.log(
                        System.Logger.Level.ERROR,
                        "cannot capture the changes of a table, table="
                                + table.source().name() + " error=" + error));
    }

    private Optional<String> tryCreate(CapturedTable table) {
        connection.run(Notes.definition(table.width()));
        try {
            table.triggers().forEach(connection::run);
            return Optional.empty();
        } catch (SqliteException e) {
            if (e.primaryCode() == ResultCodes.INTERRUPT
                    || ResultCodes.broken(e).isPresent()) throw e;
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private List<CapturedTable.Source> sources(CaptureRules rules) {
        var all = SavedTable.rows(
                        connection,
                        "SELECT type, name, tbl_name, sql, type = 'table' AND rootpage = 0 FROM main.sqlite_schema WHERE sql NOT NULL"
                                + " UNION ALL SELECT type, name, tbl_name, sql, 0 FROM temp.sqlite_schema WHERE type = 'trigger'"
                                + " AND name NOT GLOB '" + SchemaText.CAPTURE_PREFIX + "*'")
                .stream()
                .map(row -> new Definition(
                        row.get(0),
                        row.get(1),
                        row.get(2),
                        row.get(3),
                        row.get(4).equals("1")))
                .toList();
        var now = new HashMap<String, Traits>();
        var indexes = new HashMap<String, Map<String, String>>();
        for (var one : all) {
            now.put(one.sql(), Objects.requireNonNullElseGet(traits.get(one.sql()), () -> Traits.of(one.sql())));
            if (one.type().equals("index"))
                indexes.computeIfAbsent(lower(one.table()), _ -> new HashMap<>())
                        .put(one.name(), one.sql());
        }
        traits = now;
        var referenced =
                now.values().stream().flatMap(one -> one.references().stream()).collect(Collectors.toSet());
        var replaces = now.values().stream().anyMatch(Traits::replaces);
        var virtual = all.stream().filter(Definition::virtual).toList();
        return all.stream()
                .filter(one -> one.type().equals("table")
                        && !one.virtual()
                        && !lower(one.name()).startsWith("sqlite_"))
                .filter(one ->
                        rules.covers(one.name()) && virtual.stream().noneMatch(owner -> owns(owner, lower(one.name()))))
                .map(one -> new CapturedTable.Source(
                        one.name(),
                        one.sql(),
                        indexes.getOrDefault(lower(one.name()), Map.of()),
                        rules.hasValues(one.name()),
                        referenced.contains(lower(one.name())),
                        replaces))
                .toList();
    }

    // the modules of extensions do not declare all of their tables
    private static boolean owns(Definition virtual, String table) {
        var name = lower(virtual.name());
        return table.startsWith(name + "_")
                && (SHADOW.matcher(table.substring(name.length())).matches()
                        || !BUILT_IN_MODULES.containsAll(SchemaText.namesAfter("USING", virtual.sql())));
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
