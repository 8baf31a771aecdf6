// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// The driver's errors, timeouts and large results, at one node.
@Timeout(300)
class DriverNodeIT {
    static final String ENDLESS =
            "WITH RECURSIVE endless(x) AS (VALUES (1) UNION ALL SELECT x + 1 FROM endless) SELECT max(x) FROM endless";
    // for a busy machine
    private static final String PATIENT = "?connectTimeout=1m";
    private static final String WRITE = "INSERT INTO written " + ENDLESS;
    private static final String STREAM = ENDLESS.replace("max(x)", "x, hex(zeroblob(500))");

    private static TestNode node;
    private static String url;

    @BeforeAll
    static void startNode(@TempDir Path data) {
        node = new TestNode(data, "-fk").start();
        url = "jdbc:rqlite://" + node.api() + PATIENT;
        node.execute(
                "CREATE TABLE t (id INTEGER PRIMARY KEY, u UNIQUE, n NOT NULL DEFAULT 1 CHECK (n > 0), f REFERENCES t)");
        node.execute("CREATE TABLE late (f REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
        node.execute("CREATE TABLE written (x)");
        node.execute("INSERT INTO t (id, u) VALUES (1, 1)");
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            INSERT INTO t (id) VALUES (1)    | IntegrityConstraintViolation | 23505 | 19 | UNIQUE constraint failed: t.id
            INSERT INTO t (u) VALUES (1)     | IntegrityConstraintViolation | 23505 | 19 | [SQLITE_CONSTRAINT_UNIQUE]
            INSERT INTO t (n) VALUES (NULL)  | IntegrityConstraintViolation | 23502 | 19 | NOT NULL constraint failed
            INSERT INTO t (n) VALUES (0)     | IntegrityConstraintViolation | 23514 | 19 | CHECK constraint failed
            INSERT INTO t (f) VALUES (9)     | IntegrityConstraintViolation | 23503 | 19 | FOREIGN KEY constraint failed
            INSERT INTO late VALUES (9)      | IntegrityConstraintViolation | 23503 | 19 | FOREIGN KEY constraint failed
            INSERT INTO t (id) VALUES ('a')  | Data                         | 22005 | 20 | datatype mismatch
            SELECT abs(-9223372036854775808) | Data                         | 22003 | 1  | integer overflow
            SELECT * FROM missing            | SyntaxError                  | 42S02 | 1  | no such table: missing
            SELECT missing FROM t            | SyntaxError                  | 42S22 | 1  | no such column: missing
            CREATE TABLE t (a)               | SyntaxError                  | 42S01 | 1  | table t already exists
            SELEC 1                          | SyntaxError                  | 42000 | 1  | syntax error
            ATTACH 'other' AS other          | FeatureNotSupported          | 0A000 | 0  | ATTACH
            """)
    void anErrorHasItsClassStateCodeAndText(String sql, String type, String state, int code, String text)
            throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var error = catchThrowableOfType(SQLException.class, () -> statement.execute(sql));

            assertThat(List.of(error.getClass().getSimpleName(), error.getSQLState(), error.getErrorCode()))
                    .as(error.getMessage())
                    .isEqualTo(List.of("SQL" + type + "Exception", state, code));
            assertThat(error.getMessage()).contains(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ENDLESS, WRITE})
    void cancelStopsAnEndlessStatement(String sql) throws Exception {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var running = CompletableFuture.supplyAsync(
                    () -> catchThrowableOfType(SQLException.class, () -> statement.execute(sql)));
            Eventually.await(() -> runsEndless(node));

            statement.cancel();

            assertThat(running.get().getSQLState())
                    .as(running.get().getMessage())
                    .isEqualTo("57014");
            assertThat(running.get().getClass()).isEqualTo(SQLException.class);
            assertStopped(connection);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ENDLESS, WRITE})
    void aTimeoutStopsAnEndlessStatement(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url + "&queryTimeout=200ms");
                var statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute(sql)).isInstanceOf(SQLTimeoutException.class);
        }
        try (var connection = DriverManager.getConnection(url)) {
            assertStopped(connection);
        }
    }

    @Test
    @Tag("full")
    void aLongStatementOnAHealthyNodeIsNotGivenUp() throws SQLException {
        try (var connection =
                        DriverManager.getConnection(url.replace(PATIENT, "?connectTimeout=3s") + "&failoverTimeout=0");
                var statement = connection.createStatement()) {
            statement.setQueryTimeout(7);

            assertThatThrownBy(() -> statement.execute(ENDLESS))
                    .isInstanceOf(SQLTimeoutException.class)
                    .hasMessageNotContaining("not answered");
        }
    }

    @Test
    void otherCallsWorkWhileRowsAreStreamedAndClosingThemStopsTheQuery() throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.setFetchSize(10);
            try (var rows = statement.executeQuery(STREAM)) {
                for (var x = 1; x <= 5000; x++) {
                    assertThat(rows.next() ? rows.getInt(1) : 0).isEqualTo(x);
                    if (x % 1000 == 0)
                        assertThat(DriverFailoverIT.first(connection, "UPDATE t SET n = 2 RETURNING n"))
                                .isEqualTo(2);
                }
            }
            assertStopped(connection);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aQueryThatFailsAtALaterRowGivesTheRowsBeforeIt(int fetchSize) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.setFetchSize(fetchSize);
            var rows = statement.executeQuery(STREAM.replace("SELECT x, ", "SELECT abs(-9223372036854772808 - x), "));

            for (var x = 1; x < 3000; x++) assertThat(rows.next()).isTrue();
            assertThatThrownBy(rows::next)
                    .isInstanceOf(SQLDataException.class)
                    .hasMessageContaining("integer overflow");
        }
    }

    @Test
    @Tag("full")
    void aReaderMayPauseForLongerThanTheNodeWaits() throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.setFetchSize(10);
            var rows = statement.executeQuery(STREAM);

            Eventually.await(Duration.ofMinutes(2), "the node gives the reader up", () -> !runsEndless(node));

            for (var x = 1; x <= 60_000; x++)
                assertThat(rows.next() ? rows.getInt(1) : 0).isEqualTo(x);
        }
    }

    @Test
    @Tag("full")
    void aResultLargerThanTheHeapIsReadOnJava17(@TempDir Path folder) throws Exception {
        var source = Files.writeString(folder.resolve("Read.java"), """
                public class Read {
                    public static void main(String[] arguments) throws Exception {
                        var statement = java.sql.DriverManager.getConnection(arguments[0]).createStatement();
                        statement.setFetchSize(100);
                        long length = 0;
                        for (var rows = statement.executeQuery(arguments[1]); rows.next(); ) {
                            length += rows.getString(2).length();
                        }
                        System.out.print(length);
                    }
                }
                """);

        try (var program =
                new Java17Program(source, folder, List.of(), "-Xmx16m", "Read", url, STREAM + " LIMIT 200000")) {
            assertThat(program.finish()).isEqualTo("200000000");
        }
    }

    @Test
    @Tag("full")
    void largeValuesGoBothWaysAndACallThatIsTooLargeIsRefused() throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var echo = connection.prepareStatement("SELECT ?")) {
            var text = "é\"\n".repeat(100_000);
            echo.setString(1, text);
            try (var rows = echo.executeQuery()) {
                assertThat(rows.next() ? rows.getString(1) : "").isEqualTo(text);
            }

            echo.setString(1, "x".repeat(65 << 20));

            var error = catchThrowableOfType(SQLException.class, echo::executeQuery);
            assertThat(error.getSQLState()).as(error.getMessage()).isEqualTo("54000");
        }
    }

    @Test
    void aRetryGetsTheFirstAnswerAlthoughItsStatementWouldNowFail() throws Exception {
        try (var proxy = new LossyProxy(node, 2);
                var connection = DriverManager.getConnection("jdbc:rqlite://" + proxy.address() + PATIENT);
                var statement = connection.createStatement()) {
            statement.execute("SELECT 'UPDATE'"); // from now on each first answer is lost

            statement.execute("CREATE TABLE once (a UNIQUE) -- UPDATE");
            assertThat(statement.executeUpdate("INSERT INTO once SELECT 1 -- UPDATE"))
                    .isEqualTo(1);
            assertThatThrownBy(() -> statement.execute("INSERT INTO once VALUES (1) -- UPDATE"))
                    .isInstanceOf(SQLIntegrityConstraintViolationException.class);
            assertThatThrownBy(() -> statement.execute("INSERT INTO late VALUES (9) -- UPDATE"))
                    .isInstanceOf(SQLIntegrityConstraintViolationException.class);
            assertThat(DriverFailoverIT.first(connection, "DELETE FROM once RETURNING a -- UPDATE"))
                    .isEqualTo(1);
            statement.execute("DROP TABLE once -- UPDATE");

            assertThat(proxy.dropped()).isEqualTo(6);
        }
    }

    @Test
    @Tag("full")
    void rowsThatTheNodeHasNotKeptAreNotInvented() throws Exception {
        try (var proxy = new LossyProxy(node, 2);
                var connection = DriverManager.getConnection("jdbc:rqlite://" + proxy.address() + PATIENT);
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE large AS SELECT 0 AS a -- UPDATE");

            var error = catchThrowableOfType(
                    SQLException.class,
                    () -> statement.execute("UPDATE large SET a = a + 1 RETURNING zeroblob(20000000)"));

            assertThat(error.getSQLState()).as(error.getMessage()).isEqualTo("RQ001");
            assertThat(DriverFailoverIT.first(connection, "SELECT a FROM large"))
                    .isEqualTo(1);
        }
    }

    @Test
    void connectingToAWrongPortSaysSo() {
        var nobody = "127.0.0.1:" + Ports.free();

        assertThatThrownBy(() -> DriverManager.getConnection("jdbc:rqlite://" + nobody + "," + node.raft()))
                .isInstanceOf(SQLTransientConnectionException.class)
                .hasMessageContainingAll(nobody + ": Connection refused", node.raft(), "is this the HTTP port");
    }

    private static void assertStopped(Connection connection) throws SQLException {
        Eventually.await("the node stops the statement", () -> !runsEndless(node));
        assertThat(DriverFailoverIT.first(connection, "SELECT count(*) FROM written"))
                .isZero();
    }

    static boolean runsEndless(TestNode at) {
        return at.client()
                .ask(at.client().get("/db/running"))
                .orElseThrow()
                .body()
                .contains("endless");
    }
}
