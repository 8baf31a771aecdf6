// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.Date;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Set;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads dates and times: milliseconds since 1970, a Julian day, or a text as SQLite and `java.time` write it.
///
/// A value without an offset is a reading of a clock in the given zone. `GregorianCalendar` converts it, because the
/// classes of `java.sql` follow that calendar, which differs from `java.time` in old dates.
@SuppressWarnings("JavaUtilDate")
final class Times {
    static final Set<Class<?>> TYPES = Set.of(
            Date.class,
            Time.class,
            Timestamp.class,
            java.util.Date.class,
            Calendar.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class);

    private static final double JULIAN_DAY_OF_1970 = 2_440_587.5;
    private static final double JULIAN_DAY_MIN = 1_721_059.5; // the start of the year 0
    private static final double JULIAN_DAY_MAX = 5_373_484.5; // the end of the year 9999
    private static final Pattern MILLIS = Pattern.compile("-?\\d{1,19}");
    private static final Pattern TEXT = Pattern.compile("(?<date>[-+]?\\d{4,9}-\\d\\d-\\d\\d)?"
            + "(?:(?:^|[T ])(?<time>\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)"
            + " ?(?<offset>Z|[-+]\\d\\d(?::?\\d\\d){0,2})?(?:\\[(?<region>[^]]+)])?)?");

    private Times() {}

    /// The value as one of [#TYPES].
    static Object as(Object value, Class<?> type, TimeZone zone) throws SQLException {
        try {
            TemporalAccessor time = parse(value);
            if (type == LocalDateTime.class) return local(time);
            if (type == LocalDate.class) return local(time).toLocalDate();
            if (type == LocalTime.class) return local(time).toLocalTime();
            if (type == Instant.class) return zoned(time, zone).toInstant();
            if (type == ZonedDateTime.class) return zoned(time, zone);
            if (type == OffsetDateTime.class) return zoned(time, zone).toOffsetDateTime();
            if (type == OffsetTime.class)
                return zoned(time, zone).toOffsetDateTime().toOffsetTime();
            Timestamp stamp = stamp(time, zone);
            if (type == Timestamp.class) return stamp;
            if (type == Date.class) return new Date(stamp.getTime());
            if (type == Time.class) return new Time(stamp.getTime());
            if (type == Calendar.class)
                return new Calendar.Builder().setInstant(stamp.getTime()).build();
            return new java.util.Date(stamp.getTime());
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
            throw new SQLDataException(
                    "the value is no date or time: expected milliseconds since 1970, a Julian day,"
                            + " or a text such as 2024-03-05 10:11:12",
                    "22007");
        }
    }

    /// An `Instant`, a `LocalDateTime` or a `ZonedDateTime`.
    private static TemporalAccessor parse(Object value) {
        if (value instanceof Long millis) return Instant.ofEpochMilli(millis);
        if (value instanceof Double real) {
            if (Math.abs(real) >= 0x1p63) throw new ArithmeticException();
            // a column of the type REAL turns milliseconds into a real
            if (real < JULIAN_DAY_MIN || real >= JULIAN_DAY_MAX) return Instant.ofEpochMilli(real.longValue());
            long millis = Math.round((real - JULIAN_DAY_OF_1970) * 86_400_000);
            return LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
        }
        String text = Values.text(value).strip();
        if (MILLIS.matcher(text).matches()) return Instant.ofEpochMilli(Long.parseLong(text));
        Matcher parts = TEXT.matcher(text);
        if (text.isEmpty() || !parts.matches()) throw new IllegalArgumentException();
        var local = LocalDateTime.of(
                parts.group("date") == null ? LocalDate.EPOCH : LocalDate.parse(parts.group("date")),
                parts.group("time") == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group("time")));
        if (parts.group("offset") == null) return local;
        ZonedDateTime zoned = local.atZone(ZoneOffset.of(parts.group("offset")));
        return parts.group("region") == null ? zoned : zoned.withZoneSameInstant(ZoneId.of(parts.group("region")));
    }

    private static LocalDateTime local(TemporalAccessor time) {
        if (!(time instanceof Instant instant)) return LocalDateTime.from(time);
        var local = LocalDateTime.ofInstant(instant, ZoneId.systemDefault());
        // a Timestamp drops the sign of a year
        return local.getYear() < 1 ? local : stamp(instant).toLocalDateTime();
    }

    private static ZonedDateTime zoned(TemporalAccessor time, TimeZone zone) {
        if (time instanceof Instant instant) return instant.atZone(ZoneOffset.UTC);
        return time instanceof LocalDateTime local ? local.atZone(zone.toZoneId()) : ZonedDateTime.from(time);
    }

    /// `Timestamp.from` overflows unnoticed on Java 17.
    private static Timestamp stamp(Instant instant) {
        var stamp = new Timestamp(instant.toEpochMilli());
        stamp.setNanos(instant.get(ChronoField.NANO_OF_SECOND));
        return stamp;
    }

    private static Timestamp stamp(TemporalAccessor time, TimeZone zone) {
        if (!(time instanceof LocalDateTime local)) return stamp(Instant.from(time));
        var calendar = new GregorianCalendar(zone);
        calendar.clear();
        calendar.set(
                local.getYear(),
                local.getMonthValue() - 1,
                local.getDayOfMonth(),
                local.getHour(),
                local.getMinute(),
                local.getSecond());
        var stamp = new Timestamp(calendar.getTimeInMillis());
        stamp.setNanos(local.getNano());
        return stamp;
    }
}
