// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.net.URI;
import java.net.URL;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.List;
import java.util.UUID;

/// Converts what a setter is given to what SQLite holds: a `Long`, a `Double`, a `String` or a `byte[]`.
final class Arguments {
    private static final List<Class<?>> TEXTS = List.of(
            CharSequence.class,
            Character.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            TemporalAccessor.class,
            TemporalAmount.class,
            ZoneId.class,
            Enum.class,
            URL.class,
            URI.class);

    private Arguments() {}

    @SuppressWarnings("JavaUtilDate")
    static Object stored(Object value) throws SQLException {
        if (value instanceof String || value instanceof Long) return value;
        if (value instanceof Integer || value instanceof Short || value instanceof Byte)
            return ((Number) value).longValue();
        if (value instanceof Double || value instanceof Float) {
            double real = ((Number) value).doubleValue();
            if (Double.isNaN(real)) throw new SQLDataException("SQLite cannot store NaN: use NULL", "22003");
            return real;
        }
        if (value instanceof Boolean truth) return truth ? 1L : 0L;
        if (value instanceof byte[] bytes) return bytes.clone();
        if (value instanceof java.util.Date date) return date.getTime();
        if (value instanceof Calendar calendar) return calendar.getTimeInMillis();
        if (value instanceof InputStream stream) return read(stream);
        if (value instanceof Reader reader) return read(reader, Long.MAX_VALUE);
        if (value instanceof Blob blob) return read(blob.getBinaryStream(), blob.length());
        if (value instanceof Clob clob) return readExactly(clob.getCharacterStream(), clob.length());
        if (TEXTS.stream().anyMatch(type -> type.isInstance(value))) return value.toString();
        throw Errors.noType(value.getClass().getName());
    }

    /// The value converted to one of [Types]. Dates and times have no form of their own, and stay as they are.
    static Object stored(Object value, int type) throws SQLException {
        Object stored = stored(value);
        return switch (type) {
            case Types.BIT, Types.BOOLEAN -> Values.truth(stored) ? 1L : 0L;
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> Values.integer(stored, Long.SIZE);
            case Types.REAL, Types.FLOAT, Types.DOUBLE -> Values.real(stored);
            case Types.NUMERIC, Types.DECIMAL ->
                stored instanceof Number ? stored : Values.decimal(stored).toString();
            case Types.CHAR,
                    Types.VARCHAR,
                    Types.LONGVARCHAR,
                    Types.CLOB,
                    Types.NCHAR,
                    Types.NVARCHAR,
                    Types.LONGNVARCHAR,
                    Types.NCLOB ->
                value instanceof Number || value instanceof Boolean ? value.toString() : Values.text(stored);
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> Values.bytes(stored);
            case Types.DATE,
                    Types.TIME,
                    Types.TIMESTAMP,
                    Types.TIME_WITH_TIMEZONE,
                    Types.TIMESTAMP_WITH_TIMEZONE,
                    Types.OTHER,
                    Types.JAVA_OBJECT,
                    Types.DATALINK,
                    Types.NULL -> stored;
            default -> throw Errors.noType(type + " of java.sql.Types");
        };
    }

    static Object stored(Object value, int type, int scaleOrLength) throws SQLException {
        if (value instanceof InputStream stream) return stored(read(stream, scaleOrLength), type);
        if (value instanceof Reader reader) return stored(readExactly(reader, scaleOrLength), type);
        if (type != Types.NUMERIC && type != Types.DECIMAL) return stored(value, type);
        return Values.scaled(Values.decimal(stored(value)), scaleOrLength, RoundingMode.HALF_UP)
                .toString();
    }

    static byte[] read(InputStream stream) throws SQLException {
        try {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    static byte[] read(InputStream stream, long length) throws SQLException {
        try {
            byte[] bytes = stream.readNBytes(checked(length));
            if (bytes.length < length) throw tooShort(bytes.length, length);
            return bytes;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static String read(Reader reader, long lengthMax) throws SQLException {
        var text = new StringBuilder();
        var buffer = new char[4096];
        try {
            while (text.length() < lengthMax) {
                int count = reader.read(buffer, 0, (int) Math.min(buffer.length, lengthMax - text.length()));
                if (count < 0) break;
                text.append(buffer, 0, count);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        return text.toString();
    }

    static String readExactly(Reader reader, long length) throws SQLException {
        String text = read(reader, checked(length));
        if (text.length() < length) throw tooShort(text.length(), length);
        return text;
    }

    private static int checked(long length) throws SQLException {
        if (length < 0 || length > Integer.MAX_VALUE) throw Errors.invalid("the length is out of range: " + length);
        return (int) length;
    }

    private static SQLException tooShort(int found, long length) {
        return new SQLDataException("the stream ends after " + found + " of the stated length " + length, "22026");
    }

    private static SQLException unreadable(IOException cause) {
        return new SQLDataException("the stream of a parameter cannot be read: " + cause.getMessage(), "22000", cause);
    }
}
