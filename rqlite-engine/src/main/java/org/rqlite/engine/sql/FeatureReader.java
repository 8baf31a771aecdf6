// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Tokenizer.Kind;

/// Finds the traits of one statement that decide where it may run.
final class FeatureReader {
    private static final Set<String> CHECKS = Set.of("integrity_check", "quick_check");
    private static final String FUNCTION = "pragma_"; // what the table-valued forms begin with
    private static final String OURS = "rqlite_counters"; // see `Counters`

    private static final int NAME_LENGTH_MAX = 64; // of those that are looked for, with room for quotes

    private final List<Token> tokens;
    private final Verb verb;
    private final EnumSet<Feature> found = EnumSet.noneOf(Feature.class);

    FeatureReader(List<Token> tokens, Verb verb) {
        this.tokens = tokens;
        this.verb = verb;
    }

    Set<Feature> read() {
        var schema = verb == Verb.CREATE || verb == Verb.ALTER;
        for (var i = 0; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (!token.isName() || token.end() - token.start() > NAME_LENGTH_MAX) continue;
            if (verb == Verb.VACUUM && token.is("INTO")) found.add(Feature.INTO);
            if (i == 1 && verb == Verb.CREATE && token.is("VIRTUAL")) found.add(Feature.VIRTUAL);
            if (verb == Verb.ROLLBACK && token.is("TO")) found.add(Feature.TO_SAVEPOINT);
            if (schema && token.is("DEFERRED")) found.add(Feature.DEFERRED);
            var name = token.name().toLowerCase(Locale.ROOT);
            if (name.startsWith("sqlite_stat") && isWritten(i)) found.add(Feature.WRITES_STATISTICS);
            if (name.equals(OURS) && (token.kind() != Kind.STRING || isWritten(i) || is(i - 1, "FROM")))
                found.add(Feature.NAMES_OURS);
            readForCapture(i, name);
            var function = LocalNames.isPragmaFunction(name);
            if (function || name.equals(LocalNames.PAGES)) found.add(Feature.NAMES_LOCAL_TABLE);
            if (function && isRead(i) && !isViewOfTables(name)) found.add(Feature.READS_NODE);
            if (checksIntegrity(name)) found.add(Feature.CHECKS_INTEGRITY);
            if (name.equals(LocalNames.PAGES) && isRead(i)) found.add(Feature.READS_PAGES);
        }
        if (verb == Verb.CREATE && makesTemporary()) found.add(Feature.TEMPORARY);
        if (found.contains(Feature.TEMPORARY) && (is(1, "TRIGGER") || is(2, "TRIGGER")))
            found.add(Feature.DISTURBS_CAPTURE);
        return found;
    }

    private void readForCapture(int at, String name) {
        if (name.startsWith(SchemaText.CAPTURE_PREFIX)) found.add(Feature.NAMES_CAPTURE);
        if (is(at, "REPLACE") && (at + 1 == tokens.size() || tokens.get(at + 1).kind() != Kind.OPEN))
            found.add(Feature.REPLACES);
        if (!name.startsWith("sqlite_")) return;
        var isOfTemporary = at > 1
                && tokens.get(at - 1).isSign('.')
                && tokens.get(at - 2).name().equalsIgnoreCase("temp");
        if (isOfTemporary || name.equals("sqlite_temp_schema") || name.equals("sqlite_temp_master"))
            found.add(Feature.DISTURBS_CAPTURE);
    }

    // CREATE TEMP ..., or CREATE [UNIQUE | VIRTUAL] kind [IF NOT EXISTS] temp.name
    private boolean makesTemporary() {
        if (is(1, "TEMP") || is(1, "TEMPORARY")) return true;
        var name = is(1, "UNIQUE") || is(1, "VIRTUAL") ? 3 : 2;
        if (is(name, "IF") && is(name + 1, "NOT") && is(name + 2, "EXISTS")) name += 3;
        return name + 1 < tokens.size()
                && tokens.get(name).name().equalsIgnoreCase("temp")
                && tokens.get(name + 1).isSign('.');
    }

    private boolean checksIntegrity(String name) {
        if (verb == Verb.PRAGMA) return CHECKS.contains(name);
        return name.startsWith(FUNCTION) && CHECKS.contains(name.substring(FUNCTION.length()));
    }

    // a view of the list of tables is common, and only a write that reads it does harm
    private boolean isViewOfTables(String name) {
        return name.equals("pragma_table_list") && verb == Verb.CREATE && (is(1, "VIEW") || is(2, "VIEW"));
    }

    /// Whether a name may stand for a table that is read, and for none that the statement itself
    /// defines. A column behind a comma or a parenthesis is taken for one, too.
    private boolean isRead(int at) {
        if (at + 1 < tokens.size() && tokens.get(at + 1).isSign('.')) return false;
        var before = at - 1;
        if (before > 1 && tokens.get(before).isSign('.')) before -= 2;
        if (before < 0 || isWritten(at)) return false;
        var token = tokens.get(before);
        var listed = token.is("FROM") || token.is("JOIN") || token.is("IN") || token.kind() == Kind.OPEN;
        return (listed || token.isSign(',')) && !isCommonTable(tokens.get(at).name());
    }

    // one at the very beginning hides a table of its name from the whole statement
    private boolean isCommonTable(String name) {
        if (!is(0, "WITH")) return false;
        var depth = 0;
        for (var i = 1; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.kind() == Kind.OPEN) depth++;
            if (token.kind() == Kind.CLOSE) depth--;
            if (depth != 0 || !token.isName() || !token.name().equalsIgnoreCase(name)) continue;
            var defines = is(i - 1, "WITH")
                    || is(i - 1, "RECURSIVE")
                    || tokens.get(i - 1).isSign(',');
            if (defines
                    && (is(i + 1, "AS")
                            || (i + 1 < tokens.size() && tokens.get(i + 1).kind() == Kind.OPEN))) return true;
        }
        return false;
    }

    private boolean is(int index, String keyword) {
        return index >= 0 && index < tokens.size() && tokens.get(index).is(keyword);
    }

    // INTO t, UPDATE [OR x] t, DELETE FROM t, also inside a trigger's body; with or without a schema's name
    private boolean isWritten(int at) {
        var before = at - 1;
        if (before > 1 && tokens.get(before).isSign('.')) before -= 2;
        if (before < 0 || tokens.get(before).kind() != Kind.WORD) return false;
        return switch (tokens.get(before).name().toUpperCase(Locale.ROOT)) {
            case "INTO", "UPDATE", "TABLE", "EXISTS", "ON" -> true;
            case "FROM" -> before > 0 && tokens.get(before - 1).is("DELETE");
            default ->
                before > 1
                        && tokens.get(before - 1).is("OR")
                        && tokens.get(before - 2).is("UPDATE");
        };
    }
}
