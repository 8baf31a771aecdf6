// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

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
    private static final int SIZE_DIGITS_MAX = 2; // enough for random identifiers

    private final List<Token> tokens;

    TargetReader(List<Token> tokens) {
        this.tokens = tokens;
    }

    /// Whether an expression may yield a value that is much larger than the values that it is given.
    boolean enlarges() {
        for (var i = 1; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.isSign('|')) return true;
            if (token.kind() != Kind.OPEN || !tokens.get(i - 1).isName()) continue;
            var function = name(i - 1);
            if (ENLARGING.contains(function) || (SIZED.contains(function) && !isSmallSize(i + 1))) return true;
        }
        return false;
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
