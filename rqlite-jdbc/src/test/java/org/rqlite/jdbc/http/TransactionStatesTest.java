// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.jdbc.http.ScriptedNode.failure;
import static org.rqlite.jdbc.http.ScriptedNode.http;
import static org.rqlite.jdbc.http.ScriptedNode.ok;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.rqlite.jdbc.RqliteDriver;

/// Each cell of the table of states in `DESIGN.md`, and what the driver tells a node about a transaction.
@Timeout(60)
class TransactionStatesTest {
    private static final String DONE = http(
            200, "{\"results\":[{\"stamp\":\"s\",\"rows_affected\":1,\"digest\":\"d\"}],\"tx\":\"w1\",\"index\":7}");
    private static final String CANCELLED =
            http(409, "{\"error\":\"x\",\"code\":\"failed\",\"sqlite_code\":9,\"index\":7}");

    private ScriptedNode node;
    private ScriptedNode spare;
    private Connection connection;

    private void connect(String... script) throws IOException, SQLException {
        node = new ScriptedNode(script);
        spare = new ScriptedNode(DONE);
        connection =
                new RqliteDriver().connect("jdbc:rqlite://" + node.address() + "," + spare.address(), new Properties());
        connection.setAutoCommit(false);
    }

    @AfterEach
    void close() throws IOException, SQLException {
        connection.close();
        node.close();
        spare.close();
    }

    static List<Arguments> cells() throws IOException {
        var rows = Files.readAllLines(Path.of("DESIGN.md")).stream()
                .dropWhile(line -> !line.startsWith("| state |"))
                .takeWhile(line -> !line.isEmpty())
                .map(line -> List.of(
                        line.substring(2, line.length() - 2).replace("`", "").split(" \\| ", -1)))
                .toList();
        var cells = new ArrayList<Arguments>();
        for (var row : rows.subList(2, rows.size())) {
            for (var i = 1; i < row.size(); i++)
                cells.add(Arguments.of(row.get(0), rows.get(0).get(i), row.get(i)));
        }
        return cells;
    }

    @ParameterizedTest
    @MethodSource("cells")
    void eachCallInEachState(String state, String call, String cell) throws Exception {
        switch (state) {
            case "none" -> connect(DONE);
            case "open" -> enter(DONE, "statement", "");
            case "lost" -> enter(failure(413, "too_large"), "statement", "54000");
            case "conflict" -> enter(failure(409, "conflict"), "statement", "40001");
            case "failed" -> enter(CANCELLED, "statement", "57014");
            case "commit failed" -> enter(failure(503, "busy"), "commit()", "55006");
            case "commit in doubt" -> enter(http(500, ""), "commit()", "08007");
            default -> throw new AssertionError(state);
        }
        node.calls.replaceAll(earlier -> "");

        var error = make(call);

        var sent = node.calls.stream()
                .filter(one -> !one.isEmpty())
                .map(TransactionStatesTest::meaning)
                .collect(Collectors.joining(", "));
        assertThat(error + sent).isEqualTo(cell.equals("returns") ? "" : cell);
        if (call.equals("rollback()"))
            assertThat(make("commit()") + make("statement")).isEmpty();
    }

    private void enter(String answer, String call, String error) throws Exception {
        connect(DONE, answer, DONE);
        assertThat(make("statement") + make(call)).isEqualTo(error);
    }

    private static String meaning(String request) {
        if (request.contains("/commit")) return "commits";
        if (request.contains("resumes=")) return "resumes";
        return request.contains("mode=") ? "begins" : "runs";
    }

    @Test
    void aFailedCommitOutlastsAQueryForMetadataButNotTheLoanFromAPool() throws Exception {
        enter(failure(503, "busy"), "commit()", "55006");

        connection.getMetaData().getTables(null, null, "%", null).close();
        assertThat(make("commit()")).isEqualTo("25P02");

        connection.beginRequest();
        assertThat(make("commit()")).isEmpty();
    }

    @Test
    void aResumptionHasTheStampsAndACommitCountsTheCalls() throws Exception {
        enter(failure(410, "lost"), "statement", "");

        connection.commit();

        assertThat(node.calls.get(2)).contains("&resumes=w1", "\"expect\":\"d\",\"stamp\":\"s\"");
        assertThat(node.calls.get(4)).startsWith("POST /db/tx/w1/commit?calls=2 ");
    }

    @ParameterizedTest
    @CsvSource({"9, 57014, false", "7, 53200, false", "9, 57014, true", "7, 53200, true"})
    void aStoppedDraftIsNeverResumed(int code, String state, boolean whileResuming) throws Exception {
        var fatal = ok("[{\"error\":\"x\",\"sqlite_code\":" + code + "}]");
        connect(DONE, whileResuming ? failure(410, "lost") : fatal, fatal);

        assertThat(List.of(make("statement"), make("statement"), make("statement"), make("commit()")))
                .containsExactly("", state, "25P02", "25P02");
        assertThat(node.calls).hasSize(whileResuming ? 3 : 2);
        assertThat(spare.calls).isEmpty();
    }

    @Test
    void aStoppedWriteOutsideATransactionIsSentOnce() throws Exception {
        connect(failure(409, "stopped"));
        connection.setAutoCommit(true);

        assertThat(make("statement")).isEqualTo("57014");
        assertThat(node.calls).hasSize(1);
        assertThat(spare.calls).isEmpty();
    }

    /// The SQLState of its error, or nothing.
    private String make(String call) {
        try (var statement = connection.createStatement()) {
            switch (call) {
                case "statement" -> statement.executeUpdate("UPDATE t SET a = 1");
                case "commit()" -> connection.commit();
                case "rollback()" -> connection.rollback();
                case "setAutoCommit(true)" -> connection.setAutoCommit(true);
                default -> throw new AssertionError(call);
            }
            return "";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }
}
