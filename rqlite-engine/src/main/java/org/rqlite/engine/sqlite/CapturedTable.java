// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.rqlite.engine.sqlite.SqlDump.quoted;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.engine.sqlite.TableLayout.Field;
import org.rqlite.engine.sqlite.TableLayout.Term;
import org.rqlite.engine.sqlite.TableLayout.UniqueKey;

/// The SQL that notes the changes of one table. It follows from the [Source] alone, apart from its id (C1).
final class CapturedTable {
    private static final String ROW = SchemaText.CAPTURE_PREFIX + "_row"; // a table may be named `new` or `old`

    private final int id;
    private final Source source;
    private final TableLayout layout;
    private final Optional<String> rowid;
    private final List<String> noted; // the columns that are copied
    private final List<Term> identity; // what tells its rows apart; empty if nothing can
    private final boolean hasValues;
    private final String error;
    private final String replacedQuery;

    /// All that the triggers of a table depend on.
    ///
    /// @param indexes the statements of its indexes, by name
    /// @param values whether its values are wanted
    /// @param referenced whether a foreign key refers to it
    /// @param alwaysProbes whether the schema has a `REPLACE`, which any statement may reach
    record Source(
            String name,
            String sql,
            Map<String, String> indexes,
            boolean values,
            boolean referenced,
            boolean alwaysProbes) {}

    /// @param obstacle why only its rowids can be noted; usually empty
    CapturedTable(int id, Source source, TableLayout layout, String obstacle) {
        this.id = id;
        this.source = source;
        this.layout = layout;
        rowid = layout.rowid();
        identity = rowid.map(name -> List.of(new Term(name, Optional.empty(), "")))
                .or(() -> layout.primary().map(UniqueKey::terms).filter(terms -> terms.size() <= Notes.KEY_COLUMNS_MAX))
                .filter(_ -> obstacle.isEmpty())
                .orElse(List.of());
        var stored =
                layout.fields().stream().filter(Field::stored).map(Field::name).toList();
        hasValues = source.values() && obstacle.isEmpty() && stored.size() <= Notes.WIDTH_MAX;
        noted = List.copyOf(
                hasValues
                        ? stored
                        : identity.stream()
                                .flatMap(term -> term.field().stream())
                                .map(Field::name)
                                .toList());
        if (!obstacle.isEmpty()) error = "the values and the rows that REPLACE deletes are missing: " + obstacle;
        else if (identity.isEmpty())
            error = "the rowid or key of the table cannot be read, so rows that REPLACE deletes are missing";
        else if (hasValues != source.values()) error = "the table has more than " + Notes.WIDTH_MAX + " columns";
        else error = "";
        replacedQuery = identity.isEmpty() ? "" : replacedSql();
    }

    /// The same table with the simplest triggers, which note rowids alone.
    CapturedTable reduced(String obstacle) {
        return new CapturedTable(id, source, layout, obstacle);
    }

    int id() {
        return id;
    }

    Source source() {
        return source;
    }

    /// The columns of its changes.
    List<String> columns() {
        return hasValues ? noted : List.of();
    }

    /// What its changes lack; usually nothing.
    String error() {
        return error;
    }

    int width() {
        return Notes.width(noted.size());
    }

    /// Selects the notes after number `?1` whose rows `REPLACE` has deleted; empty if that cannot be told.
    String replacedQuery() {
        return replacedQuery;
    }

    /// How the names of its triggers begin.
    String triggerPrefix() {
        return SchemaText.CAPTURE_PREFIX + id + "_";
    }

    /// The statements that create its triggers.
    List<String> triggers() {
        var triggers = new ArrayList<String>();
        triggers.add(trigger("AFTER INSERT", "", note(Notes.INSERTED, "NEW", "")));
        var update = note(Notes.UPDATED_FROM, "OLD", "");
        var delete = note(Notes.DELETED, "OLD", "");
        if (source.referenced() && !identity.isEmpty()) {
            // cascades run first, and may have changed this very row, or have put another in its place
            update += lookUp(Notes.UPDATED_TO, is("NEW")) + lookUp(Notes.INSERTED, is("OLD") + " AND NOT " + is("NEW"));
            delete += lookUp(Notes.INSERTED, is("OLD"));
        } else {
            update += note(Notes.UPDATED_TO, "NEW", "");
        }
        triggers.add(trigger("AFTER UPDATE", "", update));
        triggers.add(trigger("AFTER DELETE", "", delete));
        if (identity.isEmpty()) return triggers;
        var when = source.alwaysProbes() ? "" : " WHEN " + Capture.REPLACES + "()";
        triggers.add(trigger("BEFORE INSERT", when, probes("")));
        triggers.add(trigger("BEFORE UPDATE", when, probes(" AND NOT " + is("OLD"))));
        return triggers;
    }

    private String trigger(String event, String when, String body) {
        return "CREATE TEMP TRIGGER " + triggerPrefix() + event.replace(' ', '_') + " " + event + " ON main."
                + quoted(source.name()) + when + " BEGIN " + body + "END";
    }

    /// `REPLACE` fires no delete trigger, so the rows that collide with the new one are noted beforehand.
    private String probes(String exception) {
        var probes = new LinkedHashSet<String>();
        if (rowid.isPresent()) probes.add(lookUp(Notes.PROBED, is("NEW") + exception));
        for (var key : layout.keys()) {
            for (var values : List.<Function<Field, String>>of(CapturedTable::newValue, this::withNextRowid)) {
                var collides =
                        all(key.terms(), term -> term.sql() + " = " + newValue(term, key, values) + term.collation());
                probes.add(lookUp(Notes.PROBED, "(" + key.condition() + ") AND " + collides + exception));
            }
        }
        return String.join("", probes);
    }

    /// The value of a term for the new row. The columns of `NEW` have no affinity, so empty selections from the
    /// table lend them theirs: a scalar subquery has the affinity of its last part, and a subquery in `FROM` has
    /// the collation of its first.
    private String newValue(Term term, UniqueKey key, Function<Field, String> value) {
        if (term.field().filter(field -> !field.generated()).isPresent())
            return newValue(term.field().orElseThrow());
        var used = SchemaText.names(term.sql() + " " + key.condition());
        var none = from() + " WHERE 0";
        var names = new StringJoiner(", ");
        var values = new StringJoiner(", ");
        // all of them, because SQLite computes a generated column of NEW only from those that the trigger names
        for (var field : layout.fields()) {
            names.add(quoted(field.name()));
            values.add(
                    used.contains(field.name().toLowerCase(Locale.ROOT))
                            ? "(SELECT " + value.apply(field) + " UNION ALL SELECT " + quoted(field.name()) + none + ")"
                            : newValue(field));
        }
        return "(SELECT " + term.sql() + " FROM (SELECT " + names + none + " UNION ALL SELECT " + values
                + " LIMIT 1) WHERE " + key.condition() + ")";
    }

    // a rowid that SQLite has yet to choose is -1
    private String withNextRowid(Field field) {
        if (!field.isRowid()) return newValue(field);
        var name = quoted(field.name());
        return "iif(NEW." + name + " = -1, (SELECT max(" + name + ") + 1" + from() + "), NEW." + name + ")";
    }

    private static String newValue(Field field) {
        var value = "NEW." + quoted(field.name());
        return field.fallback().isEmpty() ? value : "ifnull(" + value + ", " + field.fallback() + ")";
    }

    private String is(String row) {
        return all(identity, term -> ROW + "." + term.sql() + " = " + row + "." + term.sql() + term.collation());
    }

    private String lookUp(int kind, String condition) {
        return note(kind, ROW, from() + " WHERE " + condition);
    }

    private String from() {
        return " FROM main." + quoted(source.name()) + " AS " + ROW;
    }

    private String note(int kind, String row, String from) {
        var values = noted.stream().map(column -> row + "." + quoted(column)).toList();
        var sizes = values.stream()
                .map(value -> "ifnull(octet_length(" + value + "), 0)")
                .toList();
        var all = new ArrayList<>(List.of(
                Capture.NUMBER + "(" + id + ", " + (sizes.isEmpty() ? "0" : joined(sizes, " + ")) + ")",
                Integer.toString(kind),
                Integer.toString(id),
                rowid.map(name -> row + "." + name).orElse("0")));
        all.addAll(values);
        var list = String.join(", ", all);
        return "INSERT INTO " + Notes.table(width()) + "(" + Notes.columns(noted.size()) + ") "
                + (from.isEmpty() ? "VALUES(" + list + ")" : "SELECT " + list + from) + "; ";
    }

    // a noted row that arrives again without having left, or that has vanished, was deleted at its last note
    private String replacedSql() {
        var key = identity.stream().map(this::inNote).collect(Collectors.joining(", "));
        var partition =
                identity.stream().map(term -> inNote(term) + term.collation()).collect(Collectors.joining(", "));
        var same = all(identity, term -> ROW + "." + term.sql() + " = note." + inNote(term) + term.collation());
        var arrivals = Notes.INSERTED + ", " + Notes.UPDATED_TO;
        return "SELECT number FROM (SELECT number, kind, " + key + ", lead(kind) OVER (PARTITION BY " + partition
                + " ORDER BY number) AS later FROM temp." + Notes.table(width()) + " WHERE number > ?1 AND source = "
                + id
                + ") AS note WHERE kind IN (" + arrivals + ", " + Notes.PROBED + ") AND (later IN (" + arrivals
                + ") OR (later IS NULL AND NOT EXISTS (SELECT 1" + from() + " WHERE " + same + ")))";
    }

    private String inNote(Term term) {
        return term.field().map(field -> "c" + noted.indexOf(field.name())).orElse("id");
    }

    private static String all(List<Term> terms, Function<Term, String> condition) {
        return "(" + joined(terms.stream().map(condition).toList(), " AND ") + ")";
    }

    // as a balanced tree, because SQLite limits the depth of an expression
    private static String joined(List<String> operands, String operator) {
        if (operands.size() == 1) return operands.getFirst();
        var half = operands.size() / 2;
        return "(" + joined(operands.subList(0, half), operator) + operator
                + joined(operands.subList(half, operands.size()), operator) + ")";
    }
}
