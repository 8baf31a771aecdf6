// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Rewrites the statements with which `.dump` of the `sqlite3` shell restores virtual tables. One thread.
///
/// The shell inserts their definitions into `sqlite_schema`, which no client may do, and dumps their shadow tables like
/// any others. `CREATE VIRTUAL TABLE` has the same effect if it comes before the first shadow table, and if the dumped
/// rows replace the initial ones. After a `VACUUM` the shadow tables come first, so a text is read twice.
final class ShellDump {
    private static final int TOKENS_MAX = 32;
    private static final Set<String> SCHEMA_TABLES = Set.of("sqlite_master", "sqlite_schema");
    private static final Pattern SHADOW =
            Pattern.compile("(?s)(.*)_(config|content|data|docsize|idx|node|parent|rowid|segdir|segments|stat)");
    private static final Set<String> WITH_INITIAL_ROWS = Set.of("config", "data", "node");
    // SQLite makes sqlite_sequence for the first table that needs it, and keeps it
    private static final String MAKES_SEQUENCE =
            "CREATE TABLE rqlite_sequence(id INTEGER PRIMARY KEY AUTOINCREMENT);" + "DROP TABLE rqlite_sequence";

    private final Map<String, String> definitions = new HashMap<>(); // by name in lower case
    private final Set<String> created = new HashSet<>(); // in this reading

    /// Begins to read the same text again.
    void rewind() {
        created.clear();
    }

    /// The statements that take the place of the next one; mostly just itself.
    List<SqlStatement> rewrite(SqlStatement statement) {
        if (statement
                .pragma()
                .filter(pragma -> pragma.name().equals("writable_schema"))
                .isPresent()) return List.of();
        if (statement.verb() != Verb.INSERT && statement.verb() != Verb.CREATE) return List.of(statement);
        var tokens = firstTokens(statement.text(), 6);
        if (begins(tokens, "INSERT", "INTO"))
            return insert(statement, lower(tokens.get(2).name()));
        if (!begins(tokens, "CREATE", "TABLE", "IF", "NOT", "EXISTS")) return List.of(statement);
        var table = lower(tokens.get(5).name());
        if (table.equals("sqlite_sequence")) return split(MAKES_SEQUENCE);
        var shadow = SHADOW.matcher(table);
        // a table with that ending may be the user's own, from which the virtual table takes its columns
        if (!shadow.matches() || (shadow.group(2).equals("content") && hasExternalContent(shadow.group(1))))
            return List.of(statement);
        var statements = new ArrayList<>(create(shadow.group(1)));
        statements.add(statement);
        return statements;
    }

    /// Whether a statement still writes the schema table, which SQLite would refuse only when it comes to it.
    static boolean writesSchema(SqlStatement statement) {
        if (!statement.verb().changesRows()) return false;
        var target = firstTokens(statement.text(), statement.verb() == Verb.UPDATE ? 2 : 3)
                .getLast();
        return SCHEMA_TABLES.contains(lower(target.name()));
    }

    private List<SqlStatement> insert(SqlStatement statement, String table) {
        if (SCHEMA_TABLES.contains(table)) {
            return noteDefinition(statement).map(this::create).orElse(List.of(statement));
        }
        var shadow = SHADOW.matcher(table);
        var replaces =
                shadow.matches() && WITH_INITIAL_ROWS.contains(shadow.group(2)) && created.contains(shadow.group(1));
        if (!replaces) return List.of(statement);
        var verb = firstTokens(statement.text(), 1).getFirst();
        return split("REPLACE" + statement.text().substring(verb.end()));
    }

    /// Reads `… VALUES('table', name, name, 0, 'CREATE VIRTUAL TABLE …')`.
    ///
    /// @return the name; empty for any other row
    private Optional<String> noteDefinition(SqlStatement statement) {
        var texts = firstTokens(statement.text(), TOKENS_MAX).stream()
                .filter(token -> token.kind() == Tokenizer.Kind.STRING)
                .map(Token::name)
                .toList();
        if (texts.size() != 4 || !texts.getFirst().equals("table")) return Optional.empty();
        var definition = split(texts.getLast());
        if (definition.size() != 1 || !definition.getFirst().features().contains(SqlStatement.Feature.VIRTUAL))
            return Optional.empty();
        definitions.put(lower(texts.get(1)), texts.getLast());
        return Optional.of(lower(texts.get(1)));
    }

    private List<SqlStatement> create(String name) {
        var definition = definitions.get(name);
        return definition != null && created.add(name) ? split(definition) : List.of();
    }

    private boolean hasExternalContent(String name) {
        return LocalNames.content(definitions.getOrDefault(name, "")).isPresent();
    }

    private static List<Token> firstTokens(String sql, int count) {
        var tokens = new TokenList(sql);
        var tokenizer = new Tokenizer(sql);
        while (tokens.size() < count && tokenizer.advance()) tokens.add(tokenizer);
        return tokens;
    }

    /// Whether these keywords come first, and then a name.
    private static boolean begins(List<Token> tokens, String... keywords) {
        if (tokens.size() <= keywords.length) return false;
        for (var i = 0; i < keywords.length; i++) if (!tokens.get(i).is(keywords[i])) return false;
        return true;
    }

    private static List<SqlStatement> split(String sql) {
        return SqlScript.split(sql).statements();
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
