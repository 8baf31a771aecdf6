// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.util.ArrayList;
import java.util.List;
import org.rqlite.it.oracle.Schema.Table;

/// Random statements over a schema. Values come from a small range, so that many statements fail at a later row.
record RandomSql(Dice dice, Schema schema) {
    /// One statement or several; `changes()` comes only behind a row change, as the manual demands.
    Text text() {
        var statements = new ArrayList<String>();
        for (var left = dice.oneIn(3) ? 2 + dice.below(3) : 1; left > 0; left--) {
            var counts = statements.stream().anyMatch(Text::changesRows) && dice.oneIn(3);
            statements.add(counts ? counters() : statement());
        }
        return new Text(statements);
    }

    String savepoint() {
        return dice.of("SAVEPOINT ", "SAVEPOINT ", "ROLLBACK TO ", "ROLLBACK TO ", "RELEASE ") + dice.of("s", "s", "t");
    }

    String select() {
        var table = dice.of(schema.tables());
        return switch (dice.below(6)) {
            case 0, 1 -> "SELECT json(j) FROM document WHERE id >= %d ORDER BY id".formatted(1 + dice.below(4));
            case 2 -> "SELECT count(*), 'AB' LIKE 'ab' FROM %s WHERE b LIKE 'a_'".formatted(table.name());
            case 3 -> table.isFullText() ? table.matches() : "SELECT last_insert_rowid()";
            default -> table.rows();
        };
    }

    private String counters() {
        if (dice.oneIn(3)) return "SELECT changes(), last_insert_rowid()";
        return "INSERT INTO %s(a, b) VALUES(changes(), last_insert_rowid())"
                .formatted(dice.of(schema.tables()).name());
    }

    private String statement() {
        var table = dice.of(schema.tables());
        if (dice.oneIn(25)) return rare(table);
        if (dice.oneIn(6)) return select();
        var change = switch (dice.below(8)) {
            case 0 -> "DELETE FROM " + table.name() + where(table);
            case 1, 2, 3 -> "UPDATE %s%s SET %s%s".formatted(resolution(), table.name(), set(table), where(table));
            default -> insert(table);
        };
        return !table.isVirtual() && dice.oneIn(6) ? change + " RETURNING quote(id), quote(a)" : change;
    }

    private String rare(Table table) {
        return dice.of(
                "INSERT INTO edge(rowid, a) VALUES(1, 'ab'), (" + Oracle.HIGHEST_ROWID + ", 'ab')",
                "INSERT INTO missing VALUES(1)",
                "CREATE UNIQUE INDEX extra_index ON " + table.name() + "(a)",
                "DROP INDEX extra_index",
                "CREATE TABLE extra AS SELECT json(j) FROM document WHERE id < " + dice.of("3", "5"),
                "DROP TABLE extra");
    }

    private String insert(Table table) {
        var into = "INSERT " + resolution() + "INTO " + table.name();
        var other = dice.of(schema.tables());
        return into
                + switch (dice.below(8)) {
                    case 0 ->
                        "(a, b) SELECT value, 8 FROM document, json_each(j) WHERE document.id < " + dice.of("3", "5");
                    case 1 -> "(a, b) SELECT a, b FROM %s ORDER BY %s LIMIT 3".formatted(other.name(), other.key());
                    case 2, 3, 4 ->
                        "(a, b) VALUES" + String.join(", ", dice.several(1, 3, () -> row(value(), value())));
                    default -> {
                        var rows = String.join(", ", dice.several(1, 3, () -> row(key(), value(), value())));
                        var upsert =
                                !table.isVirtual() && dice.oneIn(5) ? " ON CONFLICT DO UPDATE SET a = excluded.b" : "";
                        yield "(%s, a, b) VALUES%s%s".formatted(table.key(), rows, upsert);
                    }
                };
    }

    private static String row(String... values) {
        return "(" + String.join(", ", values) + ")";
    }

    private String resolution() {
        if (!dice.oneIn(3)) return "";
        return "OR " + dice.of("FAIL", "FAIL", "IGNORE", "IGNORE", "REPLACE", "REPLACE", "ABORT", "ROLLBACK") + " ";
    }

    private String set(Table table) {
        var choices = new ArrayList<>(List.of(
                "a = a * 1.5",
                "a = a + 1",
                "a = " + value(),
                "b = " + value(),
                "b = b LIKE 'a_'",
                "b = json(iif(a % 2, 'no json', 6))"));
        if (!table.isVirtual()) choices.add("id = " + dice.of("id + 1", "iif(a % 2, 'ab', id + 20)", key()));
        return dice.of(choices);
    }

    private String where(Table table) {
        var key = " WHERE " + table.key();
        return dice.of(
                "", key + " > 0", key + " = " + dice.below(5), " WHERE a < " + dice.below(9), " WHERE b LIKE 'a_'");
    }

    /// No program inserts enough rows to get from any of these to the highest rowid.
    private String key() {
        if (!dice.oneIn(5)) return String.valueOf(1 + dice.below(15));
        return dice.of(
                "NULL",
                "'ab'",
                "0",
                "-1",
                "4294967296",
                "9007199254740993",
                "9223372036854000000",
                "-9223372036854775808");
    }

    private String value() {
        if (!dice.oneIn(4)) return String.valueOf(dice.below(10));
        return dice.of("NULL", "'ab'", "'AB'", "2.5", "x'6162'", "last_insert_rowid()", "last_insert_rowid()");
    }
}
