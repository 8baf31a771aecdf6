// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.Java17;
import org.rqlite.it.TestNode;
import org.rqlite.jdbc.RqliteDriver;

/// The same JDBC calls give the same results on sqlite-jdbc and on our driver, on the class path of Java 17.
class SameAsSqliteJdbcIT {
    private static final List<Difference> DIFFERENCES = List.of(
            new Difference(
                    "a number that does not fit is an error",
                    "get (Byte|Short|Int|Long|Float|AsLong) '?-?([\\d.e+]{5,}|Inf)'?",
                    ".*",
                    "error 0"),
            new Difference(
                    "a text that is no number is an error",
                    "get (Byte|Short|Int|Long|Float|Double|Boolean) (X'.+|'(?!-?[\\d.e+]*'|1.0e-05).*)",
                    ".*",
                    "error 0"),
            new Difference(
                    "a text is read as a whole number, not by its first digits",
                    "get (Byte|Short|Int|Long|Float|Double) '(1.0e-05|1.0e\\+17|-Inf)'",
                    "\\w+ (1|0.0)",
                    "\\w+ (0|10{17}|-Infinity)"),
            new Difference(
                    "whatever is not zero is true",
                    "get Boolean '?(-9.*|0\\.\\d*[1-9]|1.0e-05|-Inf|true)'?",
                    "false",
                    "true"),
            new Difference(
                    "a real is written with the fewest digits that keep it",
                    "get (\\w*String|\\w*BigDecimal|Bytes|\\w+Stream) (-?9.2233.*|0.3333.*|1.10000.*)",
                    ".*",
                    "(?!error).*"),
            new Difference(
                    "getObject with a class converts as the getters do",
                    "get As(Long|Double) (NULL|X?'.*)",
                    "error 0",
                    "null|(Long|Double) .*"),
            new Difference(
                    "only an SQLException is thrown", "get AsLocal.*", "error DateTimeParseException", "error 0"),
            new Difference(
                    "a blob or a huge real is no time",
                    "get \\w*(Date|Time)\\w* (X'.*|-?9.2233.*|1.0e\\+300|-9.0e\\+999)",
                    ".*",
                    "error 0"),
            new Difference(
                    "milliseconds and ISO 8601 are read from texts",
                    "get \\w*(Date|Time)\\w* '(-?\\d+|2024-03-05(T.*)?|01:02:03)'",
                    "error .*",
                    "(?!error).*"),
            new Difference(
                    "a real that is no Julian day of the years 0 to 9999 is milliseconds",
                    "get \\w*(Date|Time)\\w* (?!2460000.25)-?\\d+\\..*",
                    ".*",
                    "(?!error).*"),
            new Difference(
                    "the calendar gives the zone of a Julian day",
                    "get TimestampInTokyo 2460000.25",
                    ".*",
                    "2023-02-24T09:00:00Z"),
            new Difference(
                    "a year before 1 keeps its sign",
                    "get AsLocal\\w+ -9223372036854775808",
                    ".*",
                    "-292275055-.*|[\\d:.]+"),
            new Difference(".4 seconds are 400 ms", "get .* '2024-03-05 01:02:03.4'", ".*", ".*:03.400Z?"),
            new Difference("a LocalTime keeps its fraction", "get AsLocalTime .*", "[\\d:]+", "[\\d:]+\\.\\d+"),
            new Difference("NaN is refused, not stored as NULL", "set double NaN", "\\(NULL.*", "error 0"),
            new Difference(
                    "an integer is stored as one",
                    "set (text as integer|object java.lang.Byte)",
                    ".*,'12?'\\)",
                    ".*,12?\\)"),
            new Difference(
                    "the declared type counts if the value fits it",
                    "type of (NUMERIC|DECIMAL|TIME)\\b.*",
                    ".*",
                    "NUMERIC|DECIMAL|TIME"),
            new Difference("a blob is a byte[]", "class of .* with byte\\[]", "java.lang.Object", "\\[B"),
            new Difference(
                    "the first row gives an expression its type before next()",
                    "(type of|class of|column) expression [1-46]",
                    ".*(NUMERIC|Object).*",
                    "(?!error).*"),
            new Difference("CREATE does not repeat an earlier count", "execute CREATE TRIGGER .*", "1 null", "0 null"),
            new Difference("all statements of a text run", "execute SELECT 1; SELECT 2", "-1\\(1\\)", "-1\\(2\\)"),
            new Difference(
                    "executeQuery does not write before it fails",
                    "(after the )?query with an update",
                    "error 101|",
                    "error 0|\\(1\\)"),
            new Difference(
                    "a mistake of the caller is an error",
                    "update with a query|getter before next|next execution closes|parameter without a value",
                    ".*",
                    "error 0"),
            new Difference(
                    "each row has its key",
                    "keys INSERT INTO k\\(a\\) VALUES \\(4\\), \\(5\\)",
                    ".*",
                    "2\\(74\\)\\(75\\)\\(75\\)"),
            new Difference("an ignored row has no key", "keys INSERT OR IGNORE .*", ".*", "0\\(75\\)"),
            new Difference("an updated row has its own key", "keys .* ON CONFLICT .*", ".*", "1\\(70\\)\\(75\\)"),
            new Difference("keys can be named", "keys by name", "error 0", "1\\(77\\)"),
            new Difference(
                    "it is another driver",
                    "database (getURL|getUserName|getDriver.*|getJDBCMinorVersion|usesLocalFiles|getProcedureTerm)",
                    ".*",
                    "(?!error).*"),
            new Difference("there is no CallableStatement", "database supportsNamedParameters", "true", "false"),
            new Difference(
                    "results outlive commits",
                    "database (supportsOpen\\w+|getResultSetHoldability)",
                    "false|Integer 2",
                    "true|Integer 1"),
            new Difference(
                    "SQLite sorts NULL low and ignores the case of names",
                    "database (nullsAreSorted(High|AtStart)|supportsMixedCaseIdentifiers)",
                    "true",
                    "false"),
            new Difference(
                    "SQLite or the driver does that",
                    "database (nullsAreSortedLow|storesMixedCaseQuoted\\w+|locatorsUpdateCopy)",
                    "false",
                    "true"),
            new Difference(
                    "SQLite has that",
                    "database supports(\\w*Correlat\\w+|\\w+Unrelated|GroupBy\\w+|Like\\w+|SubqueriesInComparisons)",
                    "false",
                    "true"),
            new Difference(
                    "SQLite has a limit of 64 tables, and newer keywords",
                    "database (getMaxTablesInSelect|getSQLKeywords)",
                    ".*",
                    "Integer 64|.*RETURNING.*"),
            new Difference("sqlite-jdbc does not answer", "database .*", "error 0", "false"),
            new Difference(
                    "no temporary table outlives a call",
                    "list table types TABLE_TYPE",
                    ".*",
                    "\\[SYSTEM TABLE, TABLE, VIEW]"),
            new Difference(
                    "a column is described by its declared type",
                    "list columns (DATA_TYPE|TYPE_NAME|COLUMN_SIZE|DECIMAL_DIGITS)",
                    ".*",
                    ".*, (3, 2004, 1111|BLOB, BLOB|10, 2000000000, 2000000000|2, 0, 0), \\w+]"),
            new Difference(
                    "a foreign key is not deferrable unless it says so", "list \\w+ DEFERRABILITY", "\\[5]", "\\[7]"),
            new Difference("sqlite-jdbc finds no cross reference", "list cross .*", "\\[]", "\\[\\w+]"),
            new Difference(
                    "unique indexes come first, as JDBC demands",
                    "list indexes (NON_UNIQUE|INDEX_NAME|COLUMN_NAME)",
                    ".*",
                    "\\[(0, 0, 1, 1|sqlite_auto.*m_index|b, a, p, a)]"),
            new Difference("an index has a direction", "list .*indexes ASC_OR_DESC", ".*", "\\[A(, A)*]"));

    @TempDir
    Path temp;

    /// A deliberate difference. Its patterns match the name of a line of [Transcript], and the two outcomes.
    private record Difference(String reason, String name, String theirs, String ours) {
        boolean explains(String line, String theirOutcome, String ourOutcome) {
            return line.matches(name) && theirOutcome.matches(theirs) && ourOutcome.matches(ours);
        }
    }

    @Test
    void differsOnlyWhereItMeansTo() throws Exception {
        Path java = Java17.java();
        String sources = "src/test/java/org/rqlite/it/jdbc/";
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "--release",
                                "17",
                                "-proc:none",
                                "-cp",
                                temp.toString(),
                                "-d",
                                temp.toString(),
                                sources + "Transcript.java",
                                sources + "Accessors.java"))
                .isZero();
        Map<String, String> theirs = transcript(java, Class.forName("org.sqlite.JDBC"), "jdbc:sqlite::memory:");
        Map<String, String> ours;
        try (var node = new TestNode(temp.resolve("data")).start()) {
            ours = transcript(java, RqliteDriver.class, "jdbc:rqlite://" + node.api());
        }

        var unexplained = new ArrayList<String>();
        var unused = new ArrayList<>(DIFFERENCES);
        theirs.forEach((name, their) -> {
            String our = ours.getOrDefault(name, "no such line");
            if (their.equals(our)) return;
            DIFFERENCES.stream()
                    .filter(difference -> difference.explains(name, their, our))
                    .findFirst()
                    .ifPresentOrElse(
                            unused::remove, () -> unexplained.add(name + " :: " + their + " :: " + our + "\n"));
        });
        assertThat(ours).containsEntry("java", "17").hasSizeGreaterThan(2000);
        assertThat(unexplained).as("name :: sqlite-jdbc :: ours").isEmpty();
        assertThat(unused).as("differences that are gone").isEmpty();
    }

    /// Runs the program with nothing but this driver.
    private Map<String, String> transcript(Path java, Class<?> driver, String url) throws Exception {
        Path jar = Path.of(
                driver.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path output = temp.resolve(driver.getSimpleName() + ".txt");
        Path log = temp.resolve("log");
        var process = new ProcessBuilder(
                        java.toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdbc.drivers=" + driver.getName(),
                        "-cp",
                        temp + File.pathSeparator + jar,
                        Transcript.class.getName(),
                        url,
                        output.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as("%s", Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
        var lines = new LinkedHashMap<String, String>();
        for (var line : Files.readAllLines(output))
            lines.put(line.substring(0, line.indexOf('\t')), line.substring(line.indexOf('\t') + 1));
        return lines;
    }
}
