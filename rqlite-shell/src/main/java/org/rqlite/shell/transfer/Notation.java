// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.rqlite.shell.value.Value;

/// The two ways to write numbers: `1,234.5` and `1.234,5`.
enum Notation {
    POINT('.', ','),
    COMMA(',', '.');

    private static final int EXACT_DIGITS = 15;
    private static final Pattern CODE = Pattern.compile("\\+.*|-0|-?0\\d.*|-?\\d+[eE]\\d+|.*\\.");

    private final char mark;

    @SuppressWarnings("ImmutableEnumChecker") // a pattern is immutable
    private final Pattern number;

    Notation(char mark, char group) {
        this.mark = mark;
        var grouped = "[1-9]\\d{0,2}([" + group + "'’\\h])\\d{3}(\\2\\d{3}){0,5}";
        this.number = Pattern.compile(
                "[-+−]?(?=[" + mark + "]?\\d)(\\d*|" + grouped + ")([" + mark + "]\\d*)?([eE][-+]?\\d{1,3})?");
    }

    /// The number as SQL writes it, or the empty text if it is none.
    String plain(String text) {
        if (isSimple(text, mark)) return text.replace(mark, '.');
        if (!number.matcher(text).matches()) return "";
        return text.replace('−', '-').replaceAll("[^-+\\deE" + mark + "]", "").replace(mark, '.');
    }

    /// What a plain number can be stored as without loss. `007`, `+4930123` and `12E3` are codes, so they are text.
    static Type type(String plain) {
        var whole = plain.indexOf('.') < 0 && plain.indexOf('e') < 0 && plain.indexOf('E') < 0;
        if (isSimple(plain, '.')) return whole ? Type.INTEGER : Type.REAL;
        if (plain.equals("9e999") || plain.equals("-9e999")) return Type.REAL; // infinity, as a node writes it
        if (plain.isEmpty() || CODE.matcher(plain).matches()) return Type.TEXT;
        if (whole) return new Value.Literal(plain).whole() == 0 ? Type.TEXT : Type.INTEGER;
        if (Double.isInfinite(Double.parseDouble(plain))) return Type.TEXT;
        // programs print a double with up to 17 digits
        return new BigDecimal(plain).stripTrailingZeros().precision() <= EXACT_DIGITS + 2 ? Type.REAL : Type.TEXT;
    }

    /// Whether a column of the type REAL could round this integer.
    static boolean isLong(String plain) {
        return plain.length() > EXACT_DIGITS;
    }

    /// A plain number for a parameter.
    static Value value(String plain) {
        if (isSimple(plain, '.')) return new Value.Literal(plain);
        return new Value.Literal(new BigDecimal(plain).toString());
    }

    /// The common case, without a pattern: a short number that JSON could have, with this mark and no exponent.
    private static boolean isSimple(String text, char mark) {
        int start = text.startsWith("-") ? 1 : 0;
        int point = text.indexOf(mark);
        int end = text.length();
        if (end == start || end > EXACT_DIGITS || point == start || point == end - 1) return false;
        if (text.charAt(start) == '0' && end > 1 && point != start + 1) return false;
        for (int i = start; i < end; i++)
            if (i != point && (text.charAt(i) < '0' || text.charAt(i) > '9')) return false;
        return true;
    }
}
