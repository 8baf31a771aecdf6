// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;

/// Converts what SQLite holds (a `Long`, a `Double`, a `String` or a `byte[]`) to what a getter returns.
final class Values {
    private static final int NUMBER_LENGTH_MAX = 10_000; // parsing takes quadratic time

    private Values() {}

    static Object object(Object value) {
        if (value instanceof Long number && number == number.intValue()) return number.intValue();
        return value instanceof byte[] bytes ? bytes.clone() : value;
    }

    static String text(Object value) {
        if (value instanceof Double real) return format(real);
        return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value.toString();
    }

    /// SQLite's layout, with the fewest digits that give the same number again.
    private static String format(double real) {
        if (Double.isInfinite(real)) return real > 0 ? "Inf" : "-Inf";
        var exact = new BigDecimal(real);
        BigDecimal rounded = exact.round(new MathContext(15));
        for (int digits = 16; digits <= 17 && rounded.doubleValue() != real; digits++) {
            rounded = exact.round(new MathContext(digits));
        }
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= -4 && exponent < 17) return withPoint(rounded);
        return withPoint(rounded.scaleByPowerOfTen(-exponent)) + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    private static String withPoint(BigDecimal number) {
        String plain = number.stripTrailingZeros().toPlainString();
        return plain.contains(".") ? plain : plain + ".0";
    }

    static byte[] bytes(Object value) {
        return value instanceof byte[] bytes ? bytes.clone() : text(value).getBytes(StandardCharsets.UTF_8);
    }

    static BigDecimal decimal(Object value) throws SQLException {
        if (value instanceof Long number) return BigDecimal.valueOf(number);
        String text = text(value).strip();
        if (text.length() > NUMBER_LENGTH_MAX) throw Errors.cannotConvert("a number");
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw Errors.cannotConvert("a number");
        }
    }

    /// Rounds to a scale, unless an exponent would make that take all memory.
    static BigDecimal scaled(BigDecimal number, int scale, RoundingMode rounding) throws SQLException {
        if (Math.abs((long) number.scale() - scale) > NUMBER_LENGTH_MAX) throw Errors.outOfRange("a decimal");
        return number.setScale(scale, rounding);
    }

    static double real(Object value) throws SQLException {
        if (value instanceof Number number) return number.doubleValue();
        return switch (text(value)) {
            case "" -> 0;
            case "Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> decimal(value).doubleValue();
        };
    }

    static float single(Object value) throws SQLException {
        double real = real(value);
        if (Double.isFinite(real) && Float.isInfinite((float) real)) throw Errors.outOfRange("float");
        return (float) real;
    }

    /// An integer of so many bits. A fraction is cut off.
    static long integer(Object value, int bits) throws SQLException {
        if (value instanceof Long number && number >> (bits - 1) == number >> 63) return number;
        if (!(value instanceof Double real) || Double.isFinite(real)) {
            BigInteger whole = whole(value);
            if (whole.bitLength() < bits) return whole.longValue();
        }
        throw Errors.outOfRange("an integer of " + bits + " bits");
    }

    private static BigInteger whole(Object value) throws SQLException {
        if (value instanceof Double real && Double.isFinite(real)) return new BigDecimal(real).toBigInteger();
        if (text(value).isEmpty()) return BigInteger.ZERO;
        return scaled(decimal(value), 0, RoundingMode.DOWN).toBigInteger();
    }

    static boolean truth(Object value) throws SQLException {
        if (value instanceof String text && text.equalsIgnoreCase("true")) return true;
        if (value instanceof String text && text.equalsIgnoreCase("false")) return false;
        return real(value) != 0;
    }

    static URL url(Object value) throws SQLException {
        try {
            return URI.create(text(value)).toURL();
        } catch (IllegalArgumentException | MalformedURLException e) {
            throw Errors.cannotConvert("a URL");
        }
    }

    private static UUID uuid(Object value) throws SQLException {
        if (value instanceof byte[] bytes && bytes.length == 16) {
            var buffer = ByteBuffer.wrap(bytes);
            return new UUID(buffer.getLong(), buffer.getLong());
        }
        try {
            return UUID.fromString(text(value));
        } catch (IllegalArgumentException e) {
            throw Errors.cannotConvert("a UUID");
        }
    }

    static Object as(Object value, Class<?> type) throws SQLException {
        if (type == Object.class) return object(value);
        if (type == String.class) return text(value);
        if (type == Long.class || type == long.class) return integer(value, Long.SIZE);
        if (type == Integer.class || type == int.class) return (int) integer(value, Integer.SIZE);
        if (type == Short.class || type == short.class) return (short) integer(value, Short.SIZE);
        if (type == Byte.class || type == byte.class) return (byte) integer(value, Byte.SIZE);
        if (type == Boolean.class || type == boolean.class) return truth(value);
        if (type == Double.class || type == double.class) return real(value);
        if (type == Float.class || type == float.class) return single(value);
        if (type == BigDecimal.class) return decimal(value);
        if (type == BigInteger.class) return whole(value);
        if (type == byte[].class) return bytes(value);
        if (type == UUID.class) return uuid(value);
        if (type == URL.class) return url(value);
        if (type == Blob.class) return new MemoryBlob(bytes(value));
        if (type == Clob.class || type == NClob.class) return new MemoryClob(text(value));
        if (type == InputStream.class) return new ByteArrayInputStream(bytes(value));
        if (type == Reader.class) return new StringReader(text(value));
        if (Times.TYPES.contains(type)) return Times.as(value, type, TimeZone.getDefault());
        throw Errors.noType(type.getName());
    }

    /// A text or a blob cut to at most so many bytes, and not within a character.
    static Object cut(Object value, int sizeMax) {
        if (value instanceof byte[] bytes && bytes.length > sizeMax) return Arrays.copyOf(bytes, sizeMax);
        if (!(value instanceof String text) || text.length() <= sizeMax / 3) return value;
        var rest = CharBuffer.wrap(text);
        StandardCharsets.UTF_8.newEncoder().encode(rest, ByteBuffer.allocate(sizeMax), true);
        return text.substring(0, rest.position());
    }
}
