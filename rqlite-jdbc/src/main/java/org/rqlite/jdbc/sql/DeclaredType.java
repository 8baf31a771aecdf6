// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.Types;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The type of a column as it was written in `CREATE TABLE`.
///
/// @param name in upper case, without its numbers; empty if the column has no type
/// @param precision the first number, or 0
/// @param scale the second number, or 0
record DeclaredType(String name, int precision, int scale) {
    private static final Pattern NUMBERS = Pattern.compile("\\(\\s*(\\d{1,9})\\s*(?:,\\s*(\\d{1,9})\\s*)?\\)");

    static DeclaredType parse(String text) {
        int open = text.indexOf('(');
        String name = (open < 0 ? text : text.substring(0, open)).strip().toUpperCase(Locale.ROOT);
        Matcher numbers = NUMBERS.matcher(text);
        if (!numbers.find()) return new DeclaredType(name, 0, 0);
        int scale = numbers.group(2) == null ? 0 : Integer.parseInt(numbers.group(2));
        return new DeclaredType(name, Integer.parseInt(numbers.group(1)), scale);
    }

    /// One of [Types].
    int code() {
        return switch (name) {
            case "BOOLEAN", "BOOL" -> Types.BOOLEAN;
            case "TINYINT" -> Types.TINYINT;
            case "SMALLINT", "INT2" -> Types.SMALLINT;
            case "BIGINT", "INT8", "UNSIGNED BIG INT" -> Types.BIGINT;
            case "DATE" -> Types.DATE;
            case "TIME" -> Types.TIME;
            case "DATETIME", "TIMESTAMP" -> Types.TIMESTAMP;
            case "DECIMAL" -> Types.DECIMAL;
            case "NUMERIC" -> Types.NUMERIC;
            case "CHAR", "CHARACTER", "NCHAR", "NATIVE CHARACTER" -> Types.CHAR;
            case "CLOB" -> Types.CLOB;
            case "BINARY" -> Types.BINARY;
            case "VARBINARY" -> Types.VARBINARY;
            default -> codeByAffinity();
        };
    }

    /// See <https://sqlite.org/datatype3.html#determination_of_column_affinity>.
    private int codeByAffinity() {
        if (name.contains("INT")) return Types.INTEGER;
        if (name.contains("CHAR") || name.contains("CLOB") || name.contains("TEXT")) return Types.VARCHAR;
        if (name.contains("BLOB")) return Types.BLOB;
        if (name.contains("REAL")) return Types.REAL;
        if (name.contains("FLOA")) return Types.FLOAT;
        return name.contains("DOUB") ? Types.DOUBLE : Types.OTHER;
    }

    /// One of [Types] for a value in such a column. SQLite lets any column hold any value, so the value may overrule.
    int code(@Nullable Object value) {
        if (value == null) return name.isEmpty() ? Types.NUMERIC : code();
        boolean fits = switch (code()) {
            case Types.BOOLEAN, Types.TINYINT, Types.SMALLINT, Types.BIGINT -> value instanceof Long;
            case Types.DATE, Types.TIME, Types.TIMESTAMP -> value instanceof Long || value instanceof String;
            case Types.DECIMAL, Types.NUMERIC -> value instanceof Number;
            case Types.REAL, Types.DOUBLE -> value instanceof Double;
            case Types.CHAR, Types.CLOB -> value instanceof String;
            case Types.BINARY, Types.VARBINARY -> value instanceof byte[];
            default -> false;
        };
        if (fits) return code();
        if (value instanceof Long number) return number == number.intValue() ? Types.INTEGER : Types.BIGINT;
        if (value instanceof Double) return Types.FLOAT;
        return value instanceof String ? Types.VARCHAR : Types.BLOB;
    }

    /// The name for a value in such a column; never empty.
    String name(@Nullable Object value) {
        if (!name.isEmpty()) return name;
        if (value == null) return "NUMERIC";
        if (value instanceof Number) return value instanceof Long ? "INTEGER" : "FLOAT";
        return value instanceof String ? "TEXT" : "BLOB";
    }
}
