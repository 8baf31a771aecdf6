// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.rqlite.engine.sql.Target.Scope;
import org.rqlite.engine.sql.Tokenizer.Kind;

/// Finds the [Target] of a statement. In doubt it finds none, which only costs a draft.
final class TargetReader {
    private static final Set<String> SIZED = Set.of("zeroblob", "randomblob");
    private static final Set<String> ENLARGING =
            Set.of("concat", "concat_ws", "format", "json_pretty", "printf", "replace");
    private static final Set<String> KEYWORDS =
            Set.of("and", "as", "case", "else", "end", "is", "not", "null", "or", "then", "when");
    private static final int DOUBLINGS_MAX = 3; // of calls within each other
    private static final int USES_MAX = 8;
    private static final int SIZE_DIGITS_MAX = 2; // enough for random identifiers

    private final List<Token> tokens;

    TargetReader(List<Token> tokens) {
        this.tokens = tokens;
    }

    /// Whether an expression may yield a value that is much larger than the values that it is given.
    boolean enlarges() {
        var doubling = new BitSet(); // by the depth of the open parentheses
        var depth = 0;
        for (var i = 1; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.isSign('|')) return true;
            if (token.kind() == Kind.CLOSE && depth > 0) doubling.clear(depth--);
            if (token.kind() != Kind.OPEN) continue;
            depth++;
            if (!tokens.get(i - 1).isName()) continue;
            var function = name(i - 1);
            if (ENLARGING.contains(function) || (SIZED.contains(function) && !isSmallSize(i + 1))) return true;
            if (!function.equals("hex") && !function.endsWith("quote") && !function.startsWith("json")) continue;
            doubling.set(depth);
            if (doubling.cardinality() > DOUBLINGS_MAX) return true;
        }
        return false;
    }

    /// Whether a column or a parameter is used so often that the copies of its value matter.
    ///
    /// @param definesColumns whether the statement defines a table, whose expressions are in inner parentheses
    boolean repeats(boolean definesColumns) {
        if (tokens.size() <= 2 * USES_MAX) return false;
        var uses = new HashMap<String, Integer>();
        var depth = 0;
        var generated = 0;
        var readsColumns = false; // not in the rows that an INSERT lists
        for (var i = 0; i + 1 < tokens.size(); i++) {
            var token = tokens.get(i);
            readsColumns |= token.is("SELECT") || token.is("SET") || token.is("WHERE") || token.is("RETURNING");
            if (token.kind() == Kind.OPEN) depth++;
            if (token.kind() == Kind.CLOSE) depth--;
            if (definesColumns) readsColumns = depth > 1;
            if (beginsDerivedTable(i)) return true; // its copies are multiplied by those of the query around it
            if (definesColumns && token.is("AS") && ++generated > USES_MAX) return true; // each may copy the last
            var counts = switch (token.kind()) {
                case PARAMETER -> token.end() - token.start() > 1;
                case WORD, QUOTED_NAME ->
                    readsColumns
                            && !is(i + 1, Kind.OPEN)
                            && !tokens.get(i + 1).isSign('.')
                            && (token.kind() != Kind.WORD || !KEYWORDS.contains(name(i)));
                default -> token.isSign('*') && tokens.get(i + 1).isSign(',');
            };
            if (counts && uses.merge(name(i), 1, Integer::sum) > USES_MAX) return true;
        }
        return false;
    }

    private boolean beginsDerivedTable(int at) {
        if (!is(at + 1, Kind.OPEN) || !(is(at + 2, "SELECT") || is(at + 2, "WITH") || is(at + 2, "VALUES")))
            return false;
        return is(at, "FROM")
                || is(at, "JOIN")
                || is(at, "AS")
                || is(at, "MATERIALIZED")
                || is(at, Kind.OPEN)
                || tokens.get(at).isSign(',');
    }

    /// Whether an `INSERT` lists several rows, and may leave some of them out.
    boolean skipsRows() {
        var several = false;
        var skips = false;
        for (var i = 1; i < tokens.size(); i++) {
            several |= tokens.get(i).isSign(',') && is(i - 1, Kind.CLOSE) && is(i + 1, Kind.OPEN);
            several |= is(i, "UNION");
            skips |= is(i, "IGNORE") || is(i, "CONFLICT");
        }
        return several && skips;
    }

    private boolean isSmallSize(int at) {
        if (!is(at, Kind.NUMBER) || !is(at + 1, Kind.CLOSE)) return false;
        var digits = tokens.get(at).name();
        return digits.length() <= SIZE_DIGITS_MAX && digits.chars().allMatch(Character::isDigit);
    }

    /// @param verb of a row change that does not enlarge values
    /// @param parameterCount the number of values that the statement takes
    Optional<Target> target(Verb verb, int parameterCount) {
        if (!is(0, verb.name()) || !readsNothingElse(parameterCount)) return Optional.empty();
        var at = (is(1, "OR") ? 3 : 1) + (verb == Verb.UPDATE ? 0 : 1);
        var qualified = at + 1 < tokens.size() && tokens.get(at + 1).isSign('.');
        if (at >= tokens.size() || !tokens.get(at).isName() || qualified) return Optional.empty();
        if (verb == Verb.UPDATE || verb == Verb.DELETE)
            return Optional.of(new Target(name(at), Scope.SELECTED_ROWS, fixedColumns()));
        var conflicts = tokens.stream().anyMatch(token -> token.is("REPLACE") || token.is("UPDATE"));
        return Optional.of(new Target(name(at), conflicts ? Scope.CONFLICTING_ROWS : Scope.NEW_ROWS, Set.of()));
    }

    // a parameter that is used in many rows multiplies its value
    private boolean readsNothingElse(int parameterCount) {
        var uses = 0;
        for (var i = 2; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.kind() == Kind.PARAMETER) uses++;
            if (token.kind() != Kind.WORD) continue;
            if (token.is("SELECT") || token.is("FROM") || token.is("WITH")) return false;
            if (token.is("IN") && !is(i + 1, Kind.OPEN)) return false;
        }
        return uses <= 2 * parameterCount;
    }

    private Set<String> fixedColumns() {
        var columns = new HashSet<String>();
        var depth = 0;
        var where = false;
        for (var i = 0; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.kind() == Kind.OPEN) depth++;
            if (token.kind() == Kind.CLOSE) depth--;
            if (depth != 0) continue;
            if (token.is("RETURNING") || token.is("ORDER") || token.is("LIMIT")) break;
            where |= token.is("WHERE");
            // with these words an AND need not restrict the whole clause
            if (where && (token.is("OR") || token.is("BETWEEN") || token.is("CASE"))) return Set.of();
            if (where && (token.is("WHERE") || token.is("AND")) && isEquation(i + 1)) columns.add(name(i + 1));
        }
        return columns;
    }

    private boolean isEquation(int at) {
        return (is(at, Kind.WORD) || is(at, Kind.QUOTED_NAME))
                && (is(at + 2, Kind.PARAMETER) || is(at + 2, Kind.NUMBER) || is(at + 2, Kind.STRING))
                && tokens.get(at + 1).isSign('=')
                && (at + 3 == tokens.size() || is(at + 3, "AND") || is(at + 3, "RETURNING"));
    }

    private String name(int at) {
        return tokens.get(at).name().toLowerCase(Locale.ROOT);
    }

    private boolean is(int at, Kind kind) {
        return at < tokens.size() && tokens.get(at).kind() == kind;
    }

    private boolean is(int at, String keyword) {
        return at < tokens.size() && tokens.get(at).is(keyword);
    }
}
