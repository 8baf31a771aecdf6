// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.sql;

import java.util.Locale;
import java.util.stream.Stream;

/// A piece of SQL text. A doubled quote ends one token and begins the next.
///
/// @param closed false if the text ends inside its quotes or its comment
public record Token(Kind kind, int start, int end, boolean closed) {
    public enum Kind {
        BLANK,
        COMMENT,
        WORD,
        NUMBER,
        STRING,
        QUOTED_NAME,
        SEMICOLON,
        OTHER
    }

    /// The tokens of a text, read as they are needed.
    public static Stream<Token> all(String sql) {
        var text = new StringBuilder(sql);
        return Stream.iterate(at(text, 0), token -> token.start < sql.length(), token -> at(text, token.end));
    }

    static Token at(StringBuilder sql, int start) {
        if (start >= sql.length()) return new Token(Kind.BLANK, start, start, true);
        char first = sql.charAt(start);
        char second = start + 1 < sql.length() ? sql.charAt(start + 1) : ' ';
        if (first == '\'') return until(Kind.STRING, sql, start, "'");
        if (first == '"' || first == '`') return until(Kind.QUOTED_NAME, sql, start, String.valueOf(first));
        if (first == '[') return until(Kind.QUOTED_NAME, sql, start, "]");
        if (first == '-' && second == '-') return until(Kind.COMMENT, sql, start, "\n");
        if (first == '/' && second == '*') return until(Kind.COMMENT, sql, start, "*/");
        int end = start + 1;
        if (first == ';') return new Token(Kind.SEMICOLON, start, end, true);
        if (!isInWord(first)) return new Token(first <= ' ' ? Kind.BLANK : Kind.OTHER, start, end, true);
        var number = first >= '0' && first <= '9';
        while (end < sql.length() && (isInWord(sql.charAt(end)) || (number && sql.charAt(end) == '.'))) end++;
        return new Token(number ? Kind.NUMBER : Kind.WORD, start, end, true);
    }

    private static Token until(Kind kind, StringBuilder sql, int start, String close) {
        int found = sql.indexOf(close, start + close.length());
        return new Token(kind, start, found < 0 ? sql.length() : found + close.length(), found >= 0);
    }

    private static boolean isInWord(char c) {
        return c >= 0x80 || c == '_' || c == '$' || Character.isLetterOrDigit(c);
    }

    public boolean isSignificant() {
        return kind != Kind.BLANK && kind != Kind.COMMENT;
    }

    /// Its text in capitals if it is a word, and otherwise empty.
    public String word(CharSequence sql) {
        return kind == Kind.WORD ? sql.subSequence(start, end).toString().toUpperCase(Locale.ROOT) : "";
    }
}
