// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.util.ArrayList;
import java.util.List;

/// A word, a quoted text, a parameter or a sign of an SQL text.
///
/// @param text as it was written, with its quotes
/// @param start its offset in the SQL text
/// @param depth how many parentheses enclose it; a parenthesis does not enclose itself
record Token(String text, int start, int depth) {
    /// The tokens of any text, without spaces and comments. What is malformed is left for SQLite to refuse.
    static List<Token> split(String sql) {
        var tokens = new ArrayList<Token>();
        int depth = 0;
        int at = 0;
        while (at < sql.length()) {
            char first = sql.charAt(at);
            if (first == ' ' || (first >= '\t' && first <= '\r') || first == 0xFEFF) {
                at++;
            } else if (sql.startsWith("--", at)) {
                at = after(sql, "\n", at);
            } else if (sql.startsWith("/*", at)) {
                at = after(sql, "*/", at + 2);
            } else {
                int end = endOfToken(sql, at);
                if (first == ')') depth--;
                tokens.add(new Token(sql.substring(at, end), at, depth));
                if (first == '(') depth++;
                at = end;
            }
        }
        return tokens;
    }

    private static int endOfToken(String sql, int start) {
        char first = sql.charAt(start);
        int end = start + 1;
        if (first == '[') return after(sql, "]", end);
        if (first == '\'' || first == '"' || first == '`') {
            String quote = String.valueOf(first);
            end = after(sql, quote, end);
            while (sql.startsWith(quote, end)) end = after(sql, quote, end + 1);
        } else if (first == '?') {
            while (end < sql.length() && sql.charAt(end) >= '0' && sql.charAt(end) <= '9') end++;
        } else if (isInWord(first) || first == ':' || first == '@') {
            while (end < sql.length() && isInWord(sql.charAt(end))) end++;
        }
        return end;
    }

    private static boolean isInWord(char c) {
        return c >= 0x80 || c == '_' || c == '$' || Character.isLetterOrDigit(c);
    }

    private static int after(String sql, String mark, int from) {
        int found = sql.indexOf(mark, from);
        return found < 0 ? sql.length() : found + mark.length();
    }

    /// Whether the tokens from `at` on are these keywords or signs.
    static boolean match(List<Token> tokens, int at, String... words) {
        if (at < 0 || at + words.length > tokens.size()) return false;
        for (int i = 0; i < words.length; i++) {
            if (!tokens.get(at + i).is(words[i])) return false;
        }
        return true;
    }

    boolean is(String word) {
        return text.equalsIgnoreCase(word);
    }

    int end() {
        return start + text.length();
    }

    /// The name that it stands for, without quotes.
    String name() {
        String first = text.substring(0, 1);
        if (text.length() < 2 || !"['\"`".contains(first)) return text;
        String inner = text.substring(1, text.length() - 1);
        return first.equals("[") ? inner : inner.replace(first + first, first);
    }
}
