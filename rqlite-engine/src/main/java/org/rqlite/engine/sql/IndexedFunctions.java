// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.rqlite.engine.sql.Tokenizer.Kind;

/// Finds inside an index or a generated column what other moments, machines or builds of SQLite reckon differently:
/// functions of time, the current time, the local time zone, mathematics of the C library.
///
/// SQLite's own functions refuse it when they run; those that are bound to a request's time cannot tell,
/// and an index over them would no longer fit its table at the next change (S7).
final class IndexedFunctions {
    /// SQLite's functions of time.
    private static final Set<String> TIME_FUNCTIONS =
            Set.of("date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff");

    private static final Set<String> ZONES = Set.of("localtime", "utc");

    // not sqrt, which is exact everywhere
    private static final Set<String> MATHEMATICS = Set.of(
            "acos", "acosh", "asin", "asinh", "atan", "atan2", "atanh", "atn2", "cos", "cosh", "cot", "coth", "exp",
            "ln", "log", "log10", "log2", "pow", "power", "sin", "sinh", "tan", "tanh");

    // after one of these words, LIKE was the name of a column
    private static final Set<String> AFTER_A_NAME = Set.of(
            "and", "as", "asc", "between", "collate", "desc", "else", "end", "escape", "glob", "in", "is", "isnull",
            "not", "notnull", "or", "then", "when");

    // an operand follows each of these words, so LIKE is the name of a column there
    private static final Set<String> BEFORE_OPERAND =
            Set.of("and", "between", "case", "collate", "else", "escape", "from", "is", "or", "then", "when", "where");

    private final String sql;
    private final List<Token> tokens;
    private final Set<String> functions = new HashSet<>();
    private final Set<String> calls = new HashSet<>();
    private boolean now;
    private boolean zone;
    private boolean mathematics;
    private boolean like;
    private boolean doubtfulLike;

    private IndexedFunctions(String sql, List<Token> tokens) {
        this.sql = sql;
        this.tokens = tokens;
    }

    /// Looks at a `CREATE` or `ALTER`.
    static IndexedFunctions in(String sql, List<Token> tokens) {
        var found = new IndexedFunctions(sql, tokens);
        found.look();
        return found;
    }

    /// Names of the functions of time found, in lower case; also of those in common tables of a view, which stand
    /// behind `AS (` as well. At feature level 1 entries are judged by this set.
    Set<String> functions() {
        return functions;
    }

    /// The calls of these functions, as they stand.
    Set<String> calls() {
        return calls;
    }

    /// Whether one of them means the current time.
    boolean now() {
        return now;
    }

    /// Whether one of them asks for the machine's time zone.
    boolean zone() {
        return zone;
    }

    /// Whether there is a function whose last digits depend on the C library.
    boolean mathematics() {
        return mathematics;
    }

    /// Whether there is the operator or function `LIKE`.
    boolean like() {
        return like;
    }

    /// The same, and also where the word may be the name of a column, as in `a LIKE -1`.
    boolean mayBeLike() {
        return like || doubtfulLike;
    }

    private void look() {
        if (is(0, "CREATE") && (is(1, "INDEX") || (is(1, "UNIQUE") && is(2, "INDEX")))) {
            lookWithin(0, tokens.size(), true);
            return;
        }
        var alter = is(0, "ALTER");
        var table = alter || is(1, "TABLE") || is(2, "TABLE");
        var depth = 0;
        for (var i = 0; i + 1 < tokens.size(); i++) {
            var kind = tokens.get(i).kind();
            if (kind == Kind.OPEN) depth++;
            if (kind == Kind.CLOSE) depth--;
            if (!is(i, "AS") || tokens.get(i + 1).kind() != Kind.OPEN) continue;
            lookWithin(i + 1, closing(i + 1), table && depth == (alter ? 0 : 1));
        }
    }

    /// @param indexed whether this is an index or a generated column for certain
    private void lookWithin(int from, int to, boolean indexed) {
        var inExpressions = false; // behind the names of an index and its table
        for (var i = from; i + 1 < to; i++) {
            inExpressions |= tokens.get(i).kind() == Kind.OPEN;
            like |= indexed && inExpressions && isLike(i);
            doubtfulLike |= indexed && inExpressions && is(i, "LIKE") && mayFollowOperand(i);
            if (tokens.get(i + 1).kind() != Kind.OPEN) continue;
            mathematics |= indexed && isOneOf(MATHEMATICS, i);
            if (!isOneOf(TIME_FUNCTIONS, i)) continue;
            functions.add(tokens.get(i).name().toLowerCase(Locale.ROOT));
            if (!indexed) continue;
            var end = Math.min(closing(i + 1), tokens.size() - 1);
            calls.add(sql.substring(tokens.get(i).start(), tokens.get(end).end()));
            now |= meansNow(i);
            zone |= tokens.subList(i + 2, end).stream()
                    .filter(token -> token.kind() == Kind.STRING)
                    .anyMatch(token -> ZONES.contains(token.name().toLowerCase(Locale.ROOT)));
        }
    }

    private boolean isLike(int at) {
        var next = tokens.get(at + 1);
        if (next.kind() == Kind.OPEN) return isOneOf(Set.of("like"), at);
        if (!is(at, "LIKE") || next.kind() == Kind.SIGN || next.kind() == Kind.CLOSE) return false;
        return next.kind() != Kind.WORD || !isOneOf(AFTER_A_NAME, at + 1);
    }

    private boolean mayFollowOperand(int at) {
        var before = at - (is(at - 1, "NOT") ? 2 : 1);
        var kind = tokens.get(before).kind();
        if (kind == Kind.WORD) return !isOneOf(BEFORE_OPERAND, before);
        return kind != Kind.SIGN && kind != Kind.OPEN;
    }

    private boolean isOneOf(Set<String> names, int at) {
        var token = tokens.get(at);
        return token.isName() && names.contains(token.name().toLowerCase(Locale.ROOT));
    }

    // without an argument, strftime without a second one, with the word itself, or with a modifier in its place
    private boolean meansNow(int at) {
        var name = tokens.get(at).name().toLowerCase(Locale.ROOT);
        var timeAt = name.equals("strftime") ? 2 : 1;
        var end = closing(at + 1);
        var arguments = end > at + 2 ? 1 : 0;
        var depth = 0;
        for (var i = at + 2; i < end; i++) {
            var token = tokens.get(i);
            if (token.kind() == Kind.OPEN) depth++;
            if (token.kind() == Kind.CLOSE) depth--;
            if (depth == 0 && token.isSign(',')) arguments++;
            // a bare word is a column's name
            if (token.kind() == Kind.STRING && token.name().equalsIgnoreCase("now")) return true;
            var isTime = arguments == timeAt || name.equals("timediff");
            if (isTime && token.kind() == Kind.STRING && isSubsecond(token.name())) return true;
        }
        return arguments < timeAt;
    }

    private static boolean isSubsecond(String name) {
        return name.equalsIgnoreCase("subsec") || name.equalsIgnoreCase("subsecond");
    }

    private int closing(int open) {
        var depth = 0;
        for (var i = open; i < tokens.size(); i++) {
            if (tokens.get(i).kind() == Kind.OPEN) depth++;
            if (tokens.get(i).kind() == Kind.CLOSE && --depth == 0) return i;
        }
        return tokens.size();
    }

    private boolean is(int index, String keyword) {
        return index < tokens.size() && tokens.get(index).is(keyword);
    }
}
