// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.rqlite.engine.sql.Tokenizer.Kind;

/// Reads the parts of schema statements that SQLite's pragmas do not tell.
public final class SchemaText {
    /// How the names of the temporary tables, triggers and functions of capture begin.
    public static final String CAPTURE_PREFIX = "rqlite$capture";

    private static final Pattern CAPITALS = Pattern.compile("[A-Z]+"); // SQLite folds no others
    private static final Set<String> VALUE_WORDS =
            Set.of("NULL", "TRUE", "FALSE", "CURRENT_TIME", "CURRENT_DATE", "CURRENT_TIMESTAMP");

    private SchemaText() {}

    /// The texts of an index.
    ///
    /// @param terms its columns and expressions, without `ASC` or `DESC`
    /// @param condition of a partial index; `1` for any other
    public record Index(List<String> terms, String condition) {}

    /// Reads a valid `CREATE INDEX`.
    public static Index index(String sql) {
        var tokens = tokens(sql);
        var terms = new ArrayList<String>();
        var depth = 0;
        var first = 0;
        for (var i = 0; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.kind() == Tokenizer.Kind.OPEN && depth++ == 0) first = i + 1;
            if (depth == 1 && (token.isSign(',') || token.kind() == Tokenizer.Kind.CLOSE)) {
                var isOrdered = i - 1 > first
                        && (tokens.get(i - 1).is("ASC") || tokens.get(i - 1).is("DESC"));
                terms.add(sql.substring(
                        tokens.get(first).start(),
                        tokens.get(i - (isOrdered ? 2 : 1)).end()));
                first = i + 1;
            }
            if (token.kind() == Tokenizer.Kind.CLOSE && --depth == 0) break;
        }
        if (first + 1 >= tokens.size()) return new Index(terms, "1");
        return new Index(terms, unqualified(tokens.subList(first + 1, tokens.size())));
    }

    // `main.t.a` becomes `a`
    private static String unqualified(List<Token> tokens) {
        var text = new StringBuilder();
        for (var i = 0; i < tokens.size(); i++) {
            var token = tokens.get(i);
            if (i > 0 && tokens.get(i - 1).end() < token.start()) text.append(' ');
            var qualifies = token.isSign('.')
                    || (i + 1 < tokens.size() && tokens.get(i + 1).isSign('.'));
            text.append(qualifies ? " " : token.sql().substring(token.start(), token.end()));
        }
        return text.toString();
    }

    /// The name of the table in an `ALTER TABLE`; empty if the statement has none.
    public static String alteredTable(String sql) {
        var tokens = tokens(sql);
        if (tokens.size() < 5) return "";
        return tokens.get(tokens.get(3).isSign('.') ? 4 : 2).name();
    }

    /// The name in a valid `SAVEPOINT`, `RELEASE` or `ROLLBACK TO`, in lower case.
    public static String savepoint(String sql) {
        return CAPITALS.matcher(tokens(sql).getLast().name())
                .replaceAll(found -> found.group().toLowerCase(Locale.ROOT));
    }

    /// The most values that the expressions of a definition can hold at once: one for each name and each
    /// concatenation.
    public static int operands(String sql) {
        var count = 0;
        var bars = 0;
        var inExpression = false;
        for (var token : tokens(sql)) {
            inExpression |= token.kind() == Kind.OPEN;
            if (token.isSign('|')) bars++;
            else if (inExpression && token.isName() && token.kind() != Kind.STRING) count++;
        }
        return count + bars / 2;
    }

    /// The names that follow a keyword, such as `REFERENCES` or `USING`, in lower case.
    public static Set<String> namesAfter(String keyword, String sql) {
        var tokens = tokens(sql);
        var names = new HashSet<String>();
        for (var i = 1; i < tokens.size(); i++)
            if (tokens.get(i - 1).is(keyword)) names.add(tokens.get(i).name().toLowerCase(Locale.ROOT));
        return names;
    }

    /// Everything in an expression that may be a name, in lower case.
    public static Set<String> names(String sql) {
        return tokens(sql).stream()
                .filter(Token::isName)
                .map(token -> token.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /// An expression for the default of a column, in which SQLite takes a name for a text.
    public static String defaultValue(String sql) {
        var tokens = tokens(sql);
        var isName = tokens.size() == 1
                && tokens.getFirst().isName()
                && VALUE_WORDS.stream().noneMatch(tokens.getFirst()::is);
        return isName ? "'" + tokens.getFirst().name().replace("'", "''") + "'" : "(" + sql + "\n)";
    }

    private static List<Token> tokens(String sql) {
        var tokens = new TokenList(sql);
        for (var tokenizer = new Tokenizer(sql); tokenizer.advance(); ) tokens.add(tokenizer);
        return tokens;
    }
}
