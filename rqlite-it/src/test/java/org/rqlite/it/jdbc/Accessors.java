// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;

/// The setters with their values, and the getters, that [Transcript] combines. Java 17, as that class is.
@SuppressWarnings("JavaUtilDate")
final class Accessors {
    private static final Instant INSTANT = Instant.parse("2024-03-05T10:11:12.123456789Z");

    interface Setter {
        void set(PreparedStatement statement, int parameter) throws SQLException;
    }

    interface Getter {
        Object get(ResultSet rows, int column) throws SQLException;
    }

    private Accessors() {}

    private static Calendar tokyo() {
        return new GregorianCalendar(TimeZone.getTimeZone("Asia/Tokyo"));
    }

    static Map<String, Setter> setters() {
        var all = new LinkedHashMap<String, Setter>();
        byte[] bytes = {0, -1, 65};
        all.put("null", (s, i) -> s.setNull(i, Types.INTEGER));
        all.put("null string", (s, i) -> s.setString(i, null));
        all.put("boolean", (s, i) -> s.setBoolean(i, true));
        all.put("byte", (s, i) -> s.setByte(i, Byte.MIN_VALUE));
        all.put("short", (s, i) -> s.setShort(i, Short.MAX_VALUE));
        all.put("int", (s, i) -> s.setInt(i, Integer.MIN_VALUE));
        all.put("float", (s, i) -> s.setFloat(i, 1.25f));
        for (long n : new long[] {0, 5_000_000_000L, Long.MAX_VALUE, Long.MIN_VALUE})
            all.put("long " + n, (s, i) -> s.setLong(i, n));
        for (double x : new double[] {
            1, -1.5, 0.5, 0.1 + 0.2, 1.0 / 3, 1e-5, 1e17, 1e300, 2_460_000.25, Double.NaN, Double.NEGATIVE_INFINITY
        }) {
            all.put("double " + x, (s, i) -> s.setDouble(i, x));
        }
        for (var text : List.of(
                "",
                "abc",
                "true",
                "12",
                "1.50",
                "12abc",
                "x'ab'",
                "é€😀\"\\\n",
                "a\0b",
                "2024-03-05",
                "2024-07-05 01:02:03",
                "2024-03-05 01:02:03.456",
                "2024-03-05 01:02:03.4")) {
            all.put("string " + text, (s, i) -> s.setString(i, text));
        }
        all.put("decimal", (s, i) -> s.setBigDecimal(i, new BigDecimal("1234.50")));
        all.put("bytes", (s, i) -> s.setBytes(i, bytes));
        all.put("no bytes", (s, i) -> s.setBytes(i, new byte[0]));
        all.put("date", (s, i) -> s.setDate(i, Date.valueOf("2024-03-05")));
        all.put("time", (s, i) -> s.setTime(i, Time.valueOf("10:11:12")));
        all.put("timestamp", (s, i) -> s.setTimestamp(i, Timestamp.from(INSTANT)));
        all.put("date in Tokyo", (s, i) -> s.setDate(i, Date.valueOf("1960-03-05"), tokyo()));
        all.put("time in Tokyo", (s, i) -> s.setTime(i, Time.valueOf("10:11:12"), tokyo()));
        all.put("timestamp in Tokyo", (s, i) -> s.setTimestamp(i, Timestamp.from(INSTANT), tokyo()));
        all.put("binary stream", (s, i) -> s.setBinaryStream(i, new ByteArrayInputStream(bytes), 2));
        all.put("ascii stream", (s, i) -> s.setAsciiStream(i, new ByteArrayInputStream(new byte[] {97, 98, 99}), 3));
        all.put("reader", (s, i) -> s.setCharacterStream(i, new StringReader("abc"), 3));
        all.put("text as integer", (s, i) -> s.setObject(i, "12", Types.INTEGER));
        all.put("long as bigint", (s, i) -> s.setObject(i, 12L, Types.BIGINT));
        for (var value : List.of(
                true,
                (byte) 1,
                (short) 1,
                1,
                1L,
                1.1f,
                1.5,
                'c',
                "abc",
                bytes,
                BigInteger.TEN,
                BigDecimal.TEN,
                new UUID(1, 2),
                DayOfWeek.MONDAY,
                Timestamp.from(INSTANT),
                java.util.Date.from(INSTANT),
                INSTANT,
                LocalDate.of(2024, 3, 5),
                LocalTime.of(1, 2, 3),
                LocalDateTime.of(2024, 3, 5, 1, 2),
                INSTANT.atOffset(ZoneOffset.ofHours(2)))) {
            all.put("object " + value.getClass().getName(), (s, i) -> s.setObject(i, value));
        }
        return all;
    }

    static Map<String, Getter> getters() {
        var all = new LinkedHashMap<String, Getter>();
        all.put("Object", ResultSet::getObject);
        all.put("String", ResultSet::getString);
        all.put("Boolean", ResultSet::getBoolean);
        all.put("Byte", ResultSet::getByte);
        all.put("Short", ResultSet::getShort);
        all.put("Int", ResultSet::getInt);
        all.put("Long", ResultSet::getLong);
        all.put("Float", ResultSet::getFloat);
        all.put("Double", ResultSet::getDouble);
        all.put("BigDecimal", ResultSet::getBigDecimal);
        all.put("Bytes", ResultSet::getBytes);
        all.put("BinaryStream", ResultSet::getBinaryStream);
        all.put("CharacterStream", ResultSet::getCharacterStream);
        all.put("Date", ResultSet::getDate);
        all.put("Time", ResultSet::getTime);
        all.put("Timestamp", ResultSet::getTimestamp);
        all.put("DateInTokyo", (rows, i) -> rows.getDate(i, tokyo()));
        all.put("TimestampInTokyo", (rows, i) -> rows.getTimestamp(i, tokyo()));
        all.put("wasNull", (rows, i) -> rows.getString(i) == null && rows.wasNull());
        for (var type : List.of(
                String.class,
                Long.class,
                Double.class,
                BigDecimal.class,
                LocalDate.class,
                LocalTime.class,
                LocalDateTime.class)) {
            all.put("As" + type.getSimpleName(), (rows, i) -> rows.getObject(i, type));
        }
        return all;
    }
}
