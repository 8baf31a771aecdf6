// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.util.List;

/// What the words of an SQL text tell without its schema. When in doubt, a text may write and may return rows (J3).
///
/// @param onlyReads whether it certainly writes nothing
/// @param mayReturnRows whether its last statement may have a result set
public record SqlKind(boolean onlyReads, boolean mayReturnRows) {
    private enum Word {
        SELECT,
        VALUES,
        EXPLAIN,
        WITH,
        PRAGMA,
        INTO,
        UPDATE,
        DELETE,
        RETURNING,
        OTHER
    }

    private static final List<Word> WORDS = List.of(Word.values());

    /// Reads a text.
    public static SqlKind of(String sql) {
        var onlyReads = true;
        var rows = false;
        Word first = null; // of the statement
        for (int at = 0, end; at < sql.length(); at = end) {
            end = endOfToken(sql, at);
            if (sql.charAt(at) == ';') first = null;
            if (!isInWord(sql.charAt(at))) continue;
            var word = word(sql, at, end);
            if (first == null) {
                first = word;
                var query = word == Word.SELECT || word == Word.VALUES || word == Word.EXPLAIN || word == Word.WITH;
                onlyReads &= query;
                rows = query || word == Word.PRAGMA;
            } else if (first == Word.WITH && (word == Word.INTO || word == Word.UPDATE || word == Word.DELETE)) {
                onlyReads = false;
                rows = false;
            }
            rows |= word == Word.RETURNING;
        }
        return new SqlKind(onlyReads, rows);
    }

    private static Word word(String sql, int at, int end) {
        for (var word : WORDS) {
            if (word.name().length() == end - at && sql.regionMatches(true, at, word.name(), 0, end - at)) return word;
        }
        return Word.OTHER;
    }

    private static int endOfToken(String sql, int at) {
        var first = sql.charAt(at);
        if (first == '\'' || first == '"' || first == '`') return after(sql, String.valueOf(first), at + 1);
        if (first == '[') return after(sql, "]", at + 1);
        if (sql.startsWith("--", at)) return after(sql, "\n", at + 2);
        if (sql.startsWith("/*", at)) return after(sql, "*/", at + 2);
        var parameter = first == ':' || first == '@' || first == '$' || first == '#';
        var end = at + 1;
        while ((parameter || isInWord(first)) && end < sql.length() && isInWord(sql.charAt(end))) end++;
        // SQLite takes $name(anything) for one parameter, even with a quote in it.
        return parameter && sql.startsWith("(", end) ? after(sql, ")", end) : end;
    }

    private static int after(String sql, String close, int from) {
        var found = sql.indexOf(close, from);
        return found < 0 ? sql.length() : found + close.length();
    }

    private static boolean isInWord(char c) {
        return c >= 0x80 || c == '_' || c == '$' || Character.isLetterOrDigit(c);
    }
}
