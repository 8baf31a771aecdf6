// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;

/// Runs scripts of SQLite's sqllogictest through the driver. Their format is described at
/// <https://sqlite.org/sqllogictest/doc/trunk/about.wiki>.
@Tag("full")
class SqlLogicIT {
    private static final int QUERIES_MAX = 1500;
    private static final Pattern HASHED = Pattern.compile("\\d+ values hashing to \\w+");

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select1",
                "select2",
                "evidence/in2",
                "evidence/slt_lang_update",
                "random/expr/slt_good_0",
                "random/aggregates/slt_good_0",
                "random/groupby/slt_good_0",
                "index/orderby/10/slt_good_0"
            })
    void givesTheResultsThatTheScriptExpects(String script) throws Exception {
        int queries = 0;
        try (var node = new TestNode(temp.resolve("data")).start();
                var connection = DriverManager.getConnection("jdbc:rqlite://" + node.api());
                var statement = connection.createStatement()) {
            for (var record : read(script).split("\n\n+", -1)) {
                var lines = new ArrayList<>(
                        record.lines().filter(line -> !line.startsWith("#")).toList());
                if (!isForSqlite(lines)) continue;
                String[] head = lines.removeFirst().split(" ", -1);
                if (head[0].equals("halt") || queries == QUERIES_MAX) break;
                if (head[0].equals("query")) {
                    query(statement, head, lines);
                    queries++;
                } else if (head[0].equals("statement") && head[1].equals("ok")) {
                    statement.execute(String.join("\n", lines));
                } else if (head[0].equals("statement")) {
                    assertThatThrownBy(() -> statement.execute(String.join("\n", lines)), "%s", record)
                            .isInstanceOf(SQLException.class);
                }
            }
        }
        assertThat(queries).isGreaterThan(5);
    }

    private static String read(String script) throws IOException {
        try (var stream = SqlLogicIT.class.getResourceAsStream("/test/" + script + ".test")) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8).replace("\r", "");
        }
    }

    /// Takes the conditions from the start of a record.
    private static boolean isForSqlite(List<String> lines) {
        while (!lines.isEmpty() && lines.getFirst().matches("(skipif|onlyif) .*")) {
            String[] words = lines.removeFirst().split(" ", -1);
            if (words[0].equals("skipif") == words[1].equals("sqlite")) return false;
        }
        return !lines.isEmpty();
    }

    private static void query(Statement statement, String[] head, List<String> lines)
            throws SQLException, NoSuchAlgorithmException {
        int rule = lines.contains("----") ? lines.indexOf("----") : lines.size();
        String sql = String.join("\n", lines.subList(0, rule));
        List<String> expected = lines.subList(Math.min(rule + 1, lines.size()), lines.size());
        String order = head.length > 2 ? head[2] : "nosort";
        var rows = new ArrayList<String[]>();
        try (var result = statement.executeQuery(sql)) {
            while (result.next()) {
                var row = new String[head[1].length()];
                for (int i = 0; i < row.length; i++) row[i] = value(result, i + 1, head[1].charAt(i));
                rows.add(row);
            }
        }
        if (order.equals("rowsort")) rows.sort(Arrays::compare);
        var values = new ArrayList<>(rows.stream().flatMap(Arrays::stream).toList());
        if (order.equals("valuesort")) Collections.sort(values);
        if (expected.size() == 1 && HASHED.matcher(expected.getFirst()).matches()) {
            var md5 = MessageDigest.getInstance("MD5");
            for (var value : values) md5.update((value + "\n").getBytes(StandardCharsets.UTF_8));
            values = new ArrayList<>(List.of(
                    values.size() + " values hashing to " + HexFormat.of().formatHex(md5.digest())));
        }
        assertThat(values).as("%s", sql).isEqualTo(expected);
    }

    private static String value(ResultSet result, int column, char type) throws SQLException {
        if (result.getObject(column) == null) return "NULL";
        if (type == 'I') return Long.toString(result.getLong(column));
        if (type == 'R') return String.format(Locale.ROOT, "%.3f", result.getDouble(column));
        String text = result.getString(column);
        return text.isEmpty() ? "(empty)" : text.replaceAll("[^ -~]", "@");
    }
}
