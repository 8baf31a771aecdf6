// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

/// The text that statements share if they differ only in values, comments, spacing or the length of lists.
public final class NormalizedSql {
    static final int LENGTH_MAX = 1000;
    static final int READ_MAX = 8192; // characters, so that a huge statement costs no more than a long one

    private final String sql;
    private final Tokenizer tokens;
    private final StringBuilder text = new StringBuilder(128);
    private int previousEnd;
    private int open; // where the last parenthesis was opened in text
    private boolean inValues;

    private NormalizedSql(String sql) {
        this.sql = sql;
        this.tokens = new Tokenizer(sql);
    }

    /// Replaces each literal and parameter with `?`.
    ///
    /// @param sql any text, valid or not
    /// @return at most 1000 characters, followed by `...` if the text was cut
    public static String of(String sql) {
        var text = new NormalizedSql(sql.substring(0, Math.min(sql.length(), READ_MAX))).read();
        if (text.length() > LENGTH_MAX) {
            var splitsPair = Character.isHighSurrogate(text.charAt(LENGTH_MAX - 1));
            return text.substring(0, splitsPair ? LENGTH_MAX - 1 : LENGTH_MAX) + "...";
        }
        return sql.length() > READ_MAX ? text + "..." : text;
    }

    private String read() {
        while (text.length() <= LENGTH_MAX && tokens.advance()) {
            if (isValue()) value();
            else other();
            previousEnd = tokens.end();
        }
        if (endsWith(";")) drop(1);
        return text.toString();
    }

    private boolean isValue() {
        return switch (tokens.kind()) {
            case STRING, BLOB, NUMBER, PARAMETER, ILLEGAL -> true; // the last may be a literal without its end
            case QUOTED_NAME -> mayBeText();
            case WORD -> inValues && tokens.is("NULL");
            case SEMICOLON, OPEN, CLOSE, SIGN -> false;
        };
    }

    /// SQLite takes "text" for a literal if it names no column. And a JSON array that was sent as SQL reads as a name.
    private boolean mayBeText() {
        return inValues || text.isEmpty() || (endsWith("=") && !sql.startsWith(".", tokens.end()));
    }

    private void value() {
        if (endsWith("(-")) drop(1);
        else if (endsWith(", -")) drop(2);
        if (endsWith("...,")) drop(1);
        else if (endsWith("?,")) text.append(" ...");
        else spaced().append('?');
    }

    private void other() {
        var first = sql.charAt(tokens.start());
        if (first == ',' || first == ')' || first == ';') text.append(first);
        else spaced().append(sql, tokens.start(), tokens.end());
        if (first == '(') open = text.length() - 1;
        else if (first == ')') dropRepeatedRow();
        else if (!inValues) inValues = tokens.is("VALUES");
        else if (first == ';' || tokens.is("SELECT") || tokens.is("ON") || tokens.is("RETURNING")) inValues = false;
    }

    private void dropRepeatedRow() {
        if (open < 2 || text.charAt(open - 2) != ',') return;
        var row = text.substring(open);
        if (endsWith(row + ", " + row)) drop(row.length() + 2);
        open = 0;
    }

    private StringBuilder spaced() {
        var apart = endsWith(",") || (tokens.start() > previousEnd && !text.isEmpty() && !endsWith("("));
        return apart ? text.append(' ') : text;
    }

    private boolean endsWith(String end) {
        var from = text.length() - end.length();
        if (from < 0) return false;
        for (var i = 0; i < end.length(); i++) if (text.charAt(from + i) != end.charAt(i)) return false;
        return true;
    }

    private void drop(int count) {
        text.setLength(text.length() - count);
    }
}
