// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.util.ArrayList;
import java.util.List;

/// A random schema. Each of its tables has a key and the columns `a` and `b`.
///
/// Virtual tables, triggers and deferred constraints each make the engine take other paths, so many schemas lack them.
final class Schema {
    /// Is in the message of each error whose conflict resolution the schema sets to `FAIL`.
    static final String KEEPS = "keeps";

    private static final List<Table> ORDINARY = List.of(
            ordinary("loose", "(id INTEGER PRIMARY KEY, a, b)"),
            ordinary("typed", "(id INTEGER PRIMARY KEY, a INT, b ANY) STRICT"),
            ordinary("checked", "(id INTEGER PRIMARY KEY, a UNIQUE, b NOT NULL DEFAULT 0 CHECK (b <> 7))"),
            ordinary("counted", "(id INTEGER PRIMARY KEY AUTOINCREMENT, a INT, b TEXT) STRICT"),
            ordinary("keyed", "(id INT PRIMARY KEY DEFAULT 3, a INT, b ANY) STRICT, WITHOUT ROWID"),
            ordinary(KEEPS, "(id INTEGER PRIMARY KEY, a UNIQUE ON CONFLICT FAIL, b UNIQUE ON CONFLICT REPLACE)"));
    private static final List<Table> VIRTUAL = List.of(
            new Table("f4", "docid", "CREATE VIRTUAL TABLE f4 USING fts4(a, b)"),
            new Table("f5", "rowid", "CREATE VIRTUAL TABLE f5 USING fts5(a, b)"),
            new Table("box", "id", "CREATE VIRTUAL TABLE box USING rtree(id, a, b)"));

    private final Dice dice;
    private final List<Table> tables = new ArrayList<>();
    private final List<String> statements = new ArrayList<>();
    private final boolean indexesLike;

    record Table(String name, String key, String definition) {
        boolean isVirtual() {
            return definition.contains("VIRTUAL");
        }

        boolean isFullText() {
            return definition.contains("fts");
        }

        String rows() {
            return "SELECT quote(%s), quote(a), quote(b) FROM %s ORDER BY %1$s".formatted(key, name);
        }

        String matches() {
            return "SELECT %s FROM %s WHERE %2$s MATCH 'ab OR 1 OR 2 OR 3' ORDER BY 1".formatted(key, name);
        }
    }

    Schema(Dice dice) {
        this.dice = dice;
        indexesLike = dice.oneIn(5);
        statements.addAll(List.of(
                "CREATE TABLE turn(id INTEGER PRIMARY KEY, job)",
                "CREATE TABLE document(id INTEGER PRIMARY KEY, j)",
                "INSERT INTO document(j) VALUES('[1]'), ('[2, 3]'), ('no json'), ('[4]')"));
        dice.several(2, 4, () -> dice.of(ORDINARY)).stream().distinct().forEach(this::add);
        if (dice.oneIn(3)) addChild();
        var ordinary = List.copyOf(tables);
        if (indexesLike) addLike(dice.of(ordinary));
        if (dice.oneIn(3)) {
            dice.several(1, 3, () -> dice.of(VIRTUAL)).stream().distinct().forEach(this::add);
            statements.add("CREATE VIRTUAL TABLE edge USING fts5(a, content='', columnsize=0)");
        } else {
            statements.add("CREATE TABLE edge(a)");
        }
        if (dice.oneIn(2)) addTriggers(ordinary);
    }

    private static Table ordinary(String name, String columns) {
        return new Table(name, "id", "CREATE TABLE " + name + columns);
    }

    private void add(Table table) {
        tables.add(table);
        statements.add(table.definition());
        statements.add("INSERT INTO %s(%s, a, b) VALUES(1, 2, 4), (2, 1, 5)".formatted(table.name(), table.key()));
    }

    private void addChild() {
        var action = dice.of(
                "",
                "ON DELETE CASCADE ON UPDATE CASCADE",
                "ON DELETE SET NULL ON UPDATE RESTRICT",
                "DEFERRABLE INITIALLY DEFERRED");
        var parent = dice.of(tables).name();
        add(ordinary("child", "(id INTEGER PRIMARY KEY, a REFERENCES %s(id) %s, b)".formatted(parent, action)));
        statements.add("PRAGMA foreign_keys = ON");
    }

    private void addLike(Table table) {
        statements.add(dice.of(
                        "CREATE UNIQUE INDEX alike ON %s(b) WHERE b LIKE 'a_'",
                        "CREATE INDEX alike ON %s(b LIKE 'a_')", "ALTER TABLE %s ADD COLUMN alike INT AS (b LIKE 'a_')")
                .formatted(table.name()));
    }

    private void addTriggers(List<Table> ordinary) {
        if (dice.oneIn(3)) {
            // too deep for a = 5; no other trigger is on this table, so the work stays linear
            add(ordinary("deep", "(id INTEGER PRIMARY KEY, a, b)"));
            statements.add("CREATE TRIGGER deeper AFTER INSERT ON deep WHEN new.a IN (2, 3, 5)"
                    + " BEGIN INSERT INTO deep(a) VALUES(iif(new.a = 5, 5, new.a - 1)); END");
            statements.add("PRAGMA recursive_triggers = ON");
        }
        for (var left = 1 + dice.below(4); left > 0; left--) {
            var table = dice.of(ordinary);
            var event = dice.of("INSERT", "INSERT", "UPDATE", "DELETE");
            var row = event.equals("DELETE") ? "old" : "new";
            var body = String.join("; ", dice.several(1, 2, () -> action(table, row)));
            statements.add("CREATE TRIGGER g%d %s %s ON %s BEGIN %s; END"
                    .formatted(left, dice.of("BEFORE", "AFTER"), event, table.name(), body));
        }
    }

    /// Writes only to later tables: SQLite leaves undefined what follows if a trigger changes the row that fires it.
    private String action(Table table, String row) {
        var later = tables.subList(tables.indexOf(table) + 1, tables.size());
        if (later.isEmpty() || dice.oneIn(2)) {
            var raise = dice.of("IGNORE", "ABORT, 'aborts'", "FAIL, '" + KEEPS + "'", "ROLLBACK, 'rolls back'");
            return "SELECT RAISE(%s) WHERE %s.a = %d".formatted(raise, row, dice.below(8));
        }
        return dice.of(
                        "INSERT INTO %s(a, b) VALUES(%s.a, %2$s.b)",
                        "INSERT INTO %s(a, b) VALUES(%s.a, last_insert_rowid())",
                        "UPDATE %s SET b = %s.b WHERE a = %2$s.a",
                        "DELETE FROM %s WHERE a = %s.a")
                .formatted(dice.of(later).name(), row);
    }

    List<Table> tables() {
        return tables;
    }

    /// What makes it in an empty database.
    List<String> statements() {
        return statements;
    }

    /// If so, SQLite does not allow `case_sensitive_like` to change.
    boolean indexesLike() {
        return indexesLike;
    }

    /// Queries for all that programs change, but for the table `turn`.
    List<String> contents() {
        var queries = new ArrayList<String>();
        for (var table : tables) {
            queries.add(table.rows());
            if (table.isFullText()) queries.add(table.matches());
            if (table.definition().contains("AUTOINCREMENT")) queries.add("SELECT name, seq FROM sqlite_sequence");
        }
        var virtual = tables.stream().anyMatch(Table::isVirtual);
        queries.add("SELECT rowid FROM edge" + (virtual ? "('ab')" : ""));
        queries.add("SELECT name FROM sqlite_schema WHERE name GLOB 'extra*' ORDER BY name");
        return queries;
    }
}
