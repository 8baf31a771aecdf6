// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.sql;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rqlite.shell.value.Value;

/// SQL text with the values of its parameters.
public record Sql(String text, List<Value> values) {
    private static final Set<String> QUERIES = Set.of("SELECT", "VALUES", "EXPLAIN");
    private static final Set<String> WRITING = Set.of("INTO", "UPDATE", "DELETE");
    private static final Pattern CONTROL = Pattern.compile(
            "(BEGIN( DEFERRED| IMMEDIATE| EXCLUSIVE)?|COMMIT|END|ROLLBACK)( TRANSACTION( (?!TO$)\\w*)?)?");

    /// What a statement does to the transaction.
    public enum Control {
        NONE,
        BEGIN,
        BEGIN_IMMEDIATE,
        COMMIT,
        ROLLBACK;

        public boolean begins() {
            return this == BEGIN || this == BEGIN_IMMEDIATE;
        }
    }

    public Sql(String text) {
        this(text, List.of());
    }

    /// A name in quotes.
    public static String name(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /// The first words in capitals, with a blank between them.
    public String opening(int count) {
        return words().limit(count).collect(Collectors.joining(" "));
    }

    /// For a single statement without its semicolon.
    public Control control() {
        var parts = CONTROL.matcher(opening(5));
        if (!parts.matches()) return Control.NONE;
        return switch (parts.group(1)) {
            case "BEGIN", "BEGIN DEFERRED" -> Control.BEGIN;
            case "COMMIT", "END" -> Control.COMMIT;
            case "ROLLBACK" -> Control.ROLLBACK;
            default -> Control.BEGIN_IMMEDIATE;
        };
    }

    /// Whether its words prove that it writes nothing.
    public boolean onlyReads() {
        return Splitter.split(text).stream().map(Sql::new).allMatch(Sql::isQuery);
    }

    private boolean isQuery() {
        var first = opening(1);
        return QUERIES.contains(first) || (first.equals("WITH") && words().noneMatch(WRITING::contains));
    }

    private Stream<String> words() {
        return Token.all(text).filter(Token::isSignificant).map(token -> token.word(text));
    }
}
