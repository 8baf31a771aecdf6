// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.TimeZone;
import java.util.random.RandomGenerator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Seeds;

class ConversionTest {
    private static final TimeZone TOKYO = TimeZone.getTimeZone("Asia/Tokyo");

    @ParameterizedTest
    @CsvSource({
        "0,0.0",
        "-1,-1.0",
        "0.1,0.1",
        "1e-4,0.0001",
        "1e-5,1.0e-05",
        "1e16,10000000000000000.0",
        "1e17,1.0e+17",
        "2e23,2.0e+23",
        "0.3333333333333333,0.3333333333333333",
        "-Infinity,-Inf"
    })
    void writesARealInTheLayoutOfSqlite(double real, String text) {
        assertThat(Values.text(real)).isEqualTo(text);
    }

    @ParameterizedTest
    @Seeds(3)
    void theTextOfARealLosesNothing(RandomGenerator random) throws SQLException {
        for (int i = 0; i < 300; i++) {
            double real = Double.longBitsToDouble(random.nextLong());
            if (!Double.isNaN(real)) assertThat(Values.real(Values.text(real))).isEqualTo(real);
        }
    }

    @Test
    void anIntegerLosesItsFractionButNeverOverflows() throws SQLException {
        assertThat(List.of(
                        Values.integer(-128L, 8),
                        Values.integer(127.9, 8),
                        Values.integer(" 1.9e2 ", 16),
                        Values.integer(-0x1p63, 64)))
                .containsExactly(-128L, 127L, 190L, Long.MIN_VALUE);
        for (Object value : List.of(128L, -129L, 128.0, "128", Double.POSITIVE_INFINITY, "1e999999999"))
            fails("22003", () -> Values.integer(value, 8));
        fails("22003", () -> Values.integer(0x1p63, 64));
        fails("22018", () -> Values.integer("12abc", 64));
        fails("22003", () -> Values.single(1e300));
    }

    @ParameterizedTest
    @CsvSource({
        "2024-03-05,2024-03-04T15:00:00Z",
        "2024-03-05 10:11,2024-03-05T01:11:00Z",
        "2024-03-05 10:11:12.4,2024-03-05T01:11:12.400Z",
        "2024-03-05T10:11:12.123456789Z,2024-03-05T10:11:12.123456789Z",
        "2024-03-05 10:11:12 -0130,2024-03-05T11:41:12Z",
        "2024-03-05T10:11+01:00[Europe/Berlin],2024-03-05T09:11:00Z",
        "10:11:12,1970-01-01T01:11:12Z",
        "-1,1969-12-31T23:59:59.999Z"
    })
    void readsATextInItsOwnOffsetOrElseInTheZone(String text, Instant instant) throws SQLException {
        assertThat(Times.as(text, Instant.class, TOKYO)).isEqualTo(instant);
        assertThat(Times.as(text, Timestamp.class, TOKYO)).isEqualTo(Timestamp.from(instant));
    }

    @Test
    void readsARealAsAJulianDayOrElseAsMilliseconds() throws SQLException {
        assertThat(Times.as(2_460_000.25, LocalDateTime.class, TOKYO)).isEqualTo(LocalDateTime.of(2023, 2, 24, 18, 0));
        assertThat(Times.as(1e12, Instant.class, TOKYO)).isEqualTo(Instant.ofEpochSecond(1_000_000_000));
    }

    @Test
    void anOldDateKeepsItsDay() throws SQLException {
        var zone = TimeZone.getDefault();

        assertThat(Times.as("1500-01-01", Date.class, zone)).hasToString("1500-01-01");
        assertThat(Times.as(Arguments.stored(Date.valueOf("1500-01-01")), LocalDate.class, zone))
                .hasToString("1500-01-01");
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", " ", "2024-02-30", "2024-03-05 25:00", "2024-03-0510:11", "9999999999999999999"})
    void refusesWhatIsNoTime(String text) {
        fails("22007", () -> Times.as(text, Timestamp.class, TOKYO));
    }

    @Test
    void convertsAnArgumentToTheTypeThatIsAskedFor() throws SQLException {
        assertThat(List.of(
                        Arguments.stored("12", Types.INTEGER),
                        Arguments.stored(12, Types.VARCHAR),
                        Arguments.stored(12, Types.DOUBLE),
                        Arguments.stored("true", Types.BOOLEAN),
                        Arguments.stored(1.255, Types.DECIMAL, 2),
                        Arguments.stored(new StringReader("abc"), Types.CLOB, 2)))
                .containsExactly(12L, "12", 12.0, 1L, "1.26", "ab");
        fails("22018", () -> Arguments.stored("a", Types.DECIMAL));
        fails("0A000", () -> Arguments.stored(1, Types.ARRAY));
        fails("0A000", () -> Arguments.stored(new Object()));
        fails("22003", () -> Arguments.stored(Float.NaN));
        fails("22026", () -> Arguments.read(new ByteArrayInputStream(new byte[2]), 3));
        fails("22026", () -> Arguments.readExactly(new StringReader("ab"), 3));
    }

    @Test
    void cutsATextBetweenCharacters() {
        assertThat(List.of(Values.cut("aé😀", 6), Values.cut("aé😀", 7), Values.cut(12_345L, 1)))
                .containsExactly("aé", "aé😀", 12_345L);
    }

    @Test
    void aBlobCanBeWrittenSearchedAndFreed() throws Exception {
        var blob = new MemoryBlob(new byte[] {1, 2});
        try (var stream = blob.setBinaryStream(2)) {
            stream.write(new byte[] {3, 4});
            stream.write(5);
        }

        assertThat(blob.getBytes(1, 100)).containsExactly(1, 3, 4, 5);
        assertThat(blob.position(new MemoryBlob(new byte[] {4, 5}), 1)).isEqualTo(3);
        blob.truncate(3);
        assertThat(blob.position(new byte[] {5}, 1)).isEqualTo(-1);
        assertThat(blob.getBinaryStream(2, 2).readAllBytes()).containsExactly(3, 4);
        fails("22023", () -> blob.getBytes(0, 1));
        fails("22023", () -> blob.getBinaryStream(2, 3));
        blob.free();
        fails("HY010", blob::length);
    }

    @Test
    void aClobCanBeWrittenSearchedAndFreed() throws Exception {
        var clob = new MemoryClob("ab");
        try (var writer = clob.setCharacterStream(2)) {
            writer.write("éd");
        }
        try (var stream = clob.setAsciiStream(4)) {
            stream.write('e');
        }

        assertThat(clob.getSubString(1, 100)).isEqualTo("aéde");
        assertThat(clob.position(new MemoryClob("de"), 2)).isEqualTo(3);
        clob.truncate(3);
        assertThat(Arguments.stored(clob)).isEqualTo("aéd");
        fails("22023", () -> clob.setString(5, "x"));
        clob.free();
        fails("HY010", clob::length);
    }

    private static void fails(String state, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
    }
}
