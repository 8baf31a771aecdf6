// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the driver must know of an SQL text before it sends it.
final class Script {
    private static final Set<String> QUERIES = Set.of("SELECT", "VALUES", "EXPLAIN");
    private static final Set<String> CHANGES = Set.of("INSERT", "REPLACE", "UPDATE", "DELETE");
    private static final Set<String> DEFINITIONS = Set.of("CREATE", "ALTER", "DROP");
    private static final int PARAMETERS_MAX = 250_000; // SQLITE_MAX_VARIABLE_NUMBER of the nodes

    private final String text;
    private final List<Token> last; // the tokens of the last statement that are in no parentheses
    private final String verb; // of the last statement
    private final boolean single;
    private final boolean onlyReads;
    private final boolean changesSchema;
    private final boolean spansCalls;
    private final int parameterCount;

    private Script(String text, List<List<Token>> statements) throws SQLException {
        this.text = text;
        last = new ArrayList<>();
        int count = 0;
        boolean reads = !statements.isEmpty();
        boolean defines = false;
        for (var statement : statements) {
            last.clear();
            for (var token : statement) {
                if (token.depth() == 0) last.add(token);
            }
            reads &= QUERIES.contains(verbOf(last));
            defines |= DEFINITIONS.contains(verbOf(last));
            count += parametersOf(statement);
            if (count > PARAMETERS_MAX) throw tooManyParameters();
        }
        verb = verbOf(last);
        single = statements.size() == 1;
        onlyReads = reads;
        changesSchema = defines;
        spansCalls = spansCalls(statements);
        parameterCount = count;
    }

    /// Reads a text of any number of statements.
    ///
    /// @throws SQLException if it has JDBC escapes
    static Script parse(@Nullable String text) throws SQLException {
        if (text == null) throw Errors.invalid("the SQL text is null");
        var statements = new ArrayList<List<Token>>();
        var current = new ArrayList<Token>();
        for (var token : Token.split(text)) {
            if (token.is("{"))
                throw Errors.unsupported("JDBC escapes in braces are not supported: use SQLite's syntax");
            if (!token.is(";") || isInTrigger(current)) {
                current.add(token);
            } else if (!current.isEmpty()) {
                statements.add(current);
                current = new ArrayList<>();
            }
        }
        if (!current.isEmpty()) statements.add(current);
        return new Script(text, statements);
    }

    private static boolean isInTrigger(List<Token> tokens) {
        int at = Token.match(tokens, 0, "EXPLAIN", "QUERY", "PLAN") ? 3 : 0;
        if (at == 0 && Token.match(tokens, 0, "EXPLAIN")) at = 1;
        boolean trigger = Token.match(tokens, at, "CREATE", "TRIGGER")
                || (createsTemporary(tokens, at) && Token.match(tokens, at + 2, "TRIGGER"));
        return trigger && !Token.match(tokens, tokens.size() - 2, ";", "END");
    }

    private static boolean createsTemporary(List<Token> tokens, int at) {
        return Token.match(tokens, at, "CREATE", "TEMP") || Token.match(tokens, at, "CREATE", "TEMPORARY");
    }

    private static boolean spansCalls(List<List<Token>> statements) {
        var open = new ArrayList<String>(); // savepoints; a BEGIN has the empty name
        for (var statement : statements) {
            Token first = statement.get(0);
            String name = statement.get(statement.size() - 1).name().toUpperCase(Locale.ROOT);
            if (first.is("BEGIN")) {
                open.add("");
            } else if (first.is("SAVEPOINT")) {
                open.add(name);
            } else if (first.is("RELEASE")) {
                if (!open.contains(name)) return true;
                open.subList(open.lastIndexOf(name), open.size()).clear();
            } else if (first.is("COMMIT") || first.is("END") || first.is("ROLLBACK")) {
                if (open.isEmpty()) return true;
                boolean toSavepoint = statement.stream().anyMatch(token -> token.is("TO"));
                open.subList(toSavepoint ? open.lastIndexOf(name) + 1 : 0, open.size())
                        .clear();
            }
        }
        return !open.isEmpty();
    }

    private static String verbOf(List<Token> outer) {
        if (outer.isEmpty()) return "";
        int at = 0;
        if (outer.get(0).is("WITH")) {
            // a parenthesis closes the columns of a common table, its query before the next one, or the last query
            for (int i = 2; i < outer.size() && at == 0; i++) {
                if (outer.get(i - 1).is(")")
                        && !outer.get(i).is("AS")
                        && !outer.get(i).is(",")) at = i;
            }
        }
        return outer.get(at).text().toUpperCase(Locale.ROOT);
    }

    /// The highest index of a parameter; see <https://sqlite.org/lang_expr.html#varparam>.
    private static int parametersOf(List<Token> statement) throws SQLException {
        var names = new HashSet<String>();
        int count = 0;
        for (var token : statement) {
            String word = token.text();
            if (word.equals("?")) {
                count++;
            } else if (word.charAt(0) == '?') {
                if (word.length() > 10) throw tooManyParameters();
                count = Math.max(count, Integer.parseInt(word.substring(1)));
            } else if (":@$".indexOf(word.charAt(0)) >= 0 && word.length() > 1 && names.add(word)) {
                count++;
            }
        }
        return count;
    }

    private static SQLException tooManyParameters() {
        return new SQLNonTransientException("an SQL text can have at most " + PARAMETERS_MAX + " parameters", "54000");
    }

    String text() {
        return text;
    }

    int parameterCount() {
        return parameterCount;
    }

    boolean isSingle() {
        return single;
    }

    /// Whether all its statements are queries.
    boolean onlyReads() {
        return onlyReads;
    }

    /// Whether its last statement is sure to have columns. Of a `PRAGMA` only SQLite knows that.
    boolean returnsRows() {
        return QUERIES.contains(verb) || hasReturning();
    }

    /// Whether it leaves a transaction or a savepoint open, or ends one that it has not begun.
    boolean spansCalls() {
        return spansCalls;
    }

    boolean changesSchema() {
        return changesSchema;
    }

    /// Whether it could stand in parentheses.
    boolean isSubquery() {
        return single && onlyReads && !verb.equals("EXPLAIN");
    }

    /// A query with the columns of this one, which must be one that [#isSubquery].
    String withoutRows() {
        var query =
                text.substring(last.get(0).start(), last.get(last.size() - 1).end());
        return "SELECT * FROM (" + query + ") LIMIT 0";
    }

    /// The table as it is written in the last statement, which must be one that [#changesRows]; empty if it has none.
    String target() {
        int at = inserts() ? find("INTO") : find(verb);
        if (verb.equals("DELETE")) at++;
        if (Token.match(last, at, "UPDATE", "OR")) at += 2;
        int end = Token.match(last, at + 2, ".") ? at + 3 : at + 1;
        if (at < 0 || end >= last.size()) return "";
        return text.substring(last.get(at + 1).start(), last.get(end).end());
    }

    boolean isPragma() {
        return verb.equals("PRAGMA");
    }

    boolean changesRows() {
        return CHANGES.contains(verb);
    }

    boolean inserts() {
        return verb.equals("INSERT") || verb.equals("REPLACE");
    }

    boolean hasReturning() {
        return changesRows() && find("RETURNING") >= 0;
    }

    /// Whether its last statement creates a temporary object, which nothing could use afterwards.
    boolean endsWithTemporary() {
        return createsTemporary(last, 0);
    }

    /// Whether an `INSERT` can touch no row but a single new one.
    boolean insertsOneRow() {
        int values = find("VALUES");
        return find("DEFAULT", "VALUES") >= 0 || (values >= 0 && values + 3 == last.size() && find("SELECT") < 0);
    }

    /// The text with a `RETURNING` clause in its last statement, which must be one that [#changesRows].
    String returning(String columns) {
        int next = inserts() ? -1 : find("ORDER", "BY");
        if (next < 0 && !inserts()) next = find("LIMIT");
        int at = last.get((next < 0 ? last.size() : next) - 1).end();
        return text.substring(0, at) + " RETURNING " + columns + " " + text.substring(at);
    }

    private int find(String... words) {
        for (int i = 0; i < last.size(); i++) {
            if (Token.match(last, i, words)) return i;
        }
        return -1;
    }
}
