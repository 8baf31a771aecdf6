// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.engine.sql.SqlScript;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Target;

/// Recognizes the statements whose work is bounded by their own size under one schema, so that they need no draft:
/// inserts of listed rows, and changes of one row by its key. Immutable.
final class SmallWrites {
    /// Recognizes no write as small.
    static final SmallWrites NONE = new SmallWrites();

    private static final Set<String> ROWID = Set.of("rowid");
    private static final String OBJECTS = "SELECT tbl_name, type, sql FROM main.sqlite_schema WHERE sql IS NOT NULL";
    private static final String TABLES = " FROM main.sqlite_schema t, ";
    private static final String STORED = " WHERE t.type = 'table' AND t.rootpage > 0";
    private static final String KEYS = "SELECT t.name, '', c.name" + TABLES + "pragma_table_info(t.name) c" + STORED
            + " AND c.pk > 0 UNION ALL SELECT t.name, i.name, ifnull(c.name, '')" + TABLES
            + "pragma_index_list(t.name) i, pragma_index_info(i.name) c" + STORED
            + " AND i.\"unique\" AND NOT i.partial";
    private static final String PARENTS = "SELECT k.\"table\"" + TABLES + "pragma_foreign_key_list(t.name) k" + STORED
            + " AND (k.on_update NOT IN ('NO ACTION', 'RESTRICT') OR k.on_delete NOT IN ('NO ACTION', 'RESTRICT'))";

    private final Set<String> simple = new HashSet<>(); // tables in which a row costs no more than its values
    private final Set<String> cascading = new HashSet<>(); // tables whose changes reach other tables
    // Tables with AUTOINCREMENT. A skipped row can use up their numbers unseen, which looks like a full disk (S19).
    private final Set<String> counted = new HashSet<>();
    private final Map<String, Map<String, Set<String>>> keys = new HashMap<>(); // columns by table and index

    private SmallWrites() {}

    /// Reads the schema of a connection.
    static SmallWrites read(SqliteConnection connection) {
        var read = new SmallWrites();
        var complex = new HashSet<String>();
        var replacing = new HashSet<String>();
        forEach(connection, OBJECTS, row -> {
            if (row.get(1).equals("table")) read.simple.add(row.getFirst());
            if (row.get(1).equals("trigger") || isComplex(row.get(2))) complex.add(row.getFirst());
            if (row.get(2).contains("replace")) replacing.add(row.getFirst()); // as in ON CONFLICT REPLACE
            if (!row.get(2).contains("autoincrement")) return;
            read.counted.add(row.getFirst());
            if (SchemaText.namesAfter("CONFLICT", row.get(2)).contains("ignore")) complex.add(row.getFirst());
        });
        forEach(connection, PARENTS, row -> read.cascading.add(row.getFirst()));
        replacing.retainAll(read.cascading);
        read.simple.removeAll(replacing);
        read.simple.removeAll(complex);
        forEach(
                connection,
                KEYS,
                row -> read.keys
                        .computeIfAbsent(row.getFirst(), _ -> new HashMap<>())
                        .computeIfAbsent(row.get(1), _ -> new HashSet<>())
                        .add(row.get(2)));
        return read;
    }

    private static boolean isComplex(String definition) {
        return SqlScript.split(definition).statements().stream()
                .map(SqlStatement::features)
                .anyMatch(features -> features.contains(Feature.VIRTUAL) || features.contains(Feature.ENLARGES));
    }

    private static void forEach(SqliteConnection connection, String sql, Consumer<List<String>> action) {
        try (var statement = connection.prepare(sql)) {
            for (var more = statement.execute(SqliteStatement.NO_VALUES); more; more = statement.step()) {
                var row = new ArrayList<String>();
                for (var i = 0; i < statement.columnCount(); i++)
                    row.add(Texts.fromUtf8(statement.columnBytes(i)).toLowerCase(Locale.ROOT));
                action.accept(row);
            }
        }
    }

    /// Whether all statements of a text are small.
    boolean covers(SqlScript script) {
        for (var statement : script.statements()) {
            if (statement.verb().controlsTransaction()) continue;
            if (statement.target().isEmpty() || !covers(statement.target().get())) return false;
            if (statement.features().contains(Feature.SKIPS_ROWS)
                    && counted.contains(statement.target().get().table())) return false;
        }
        return true;
    }

    private boolean covers(Target target) {
        if (!simple.contains(target.table())) return false;
        return switch (target.scope()) {
            case NEW_ROWS -> true;
            case CONFLICTING_ROWS -> !cascading.contains(target.table());
            case SELECTED_ROWS -> !cascading.contains(target.table()) && hasKey(target);
        };
    }

    private boolean hasKey(Target target) {
        for (var key : keys.getOrDefault(target.table(), Map.of()).values()) {
            if (target.fixedColumns().containsAll(key)) return true;
        }
        return target.fixedColumns().containsAll(ROWID);
    }
}
