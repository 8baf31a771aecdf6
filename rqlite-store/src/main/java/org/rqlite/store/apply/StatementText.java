// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.util.regex.Pattern;

/// Makes a client's SQL fit for one line of a log or a terminal.
public final class StatementText {
    /// The number of characters that a message shows of a statement.
    public static final int LENGTH_MAX = 200;

    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile("['\"]|(?<![\\w$])[0-9]|--|/\\*");

    private StatementText() {}

    /// The beginning of a text, with invisible characters escaped. `...` marks a cut.
    public static String shown(String sql, int lengthMax) {
        var text = new StringBuilder();
        sql.codePoints().limit(lengthMax).forEach(character -> append(text, character));
        return sql.codePoints().skip(lengthMax).findAny().isPresent() ? text + "..." : text.toString();
    }

    /// The same up to the first literal or comment, for callers who may not see any data.
    public static String withoutLiterals(String sql) {
        var literal = LITERAL_OR_COMMENT.matcher(sql).region(0, Math.min(sql.length(), 2 * LENGTH_MAX));
        return shown(literal.find() ? sql.substring(0, literal.start()) + "..." : sql, LENGTH_MAX);
    }

    private static void append(StringBuilder text, int character) {
        switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                text.append(character == '\n' ? "\\n" : character == '\t' ? "\\t" : "\\u%04x".formatted(character));
            default -> text.appendCodePoint(character);
        }
    }
}
