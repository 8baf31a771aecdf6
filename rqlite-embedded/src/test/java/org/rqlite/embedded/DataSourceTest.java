// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Eventually;

/// Connections to one node. `JdbcObjectsIT` runs the tests of the driver's objects on them, too.
@Timeout(120)
class DataSourceTest {
    private static final String VALUES = "SELECT a FROM t ORDER BY id";
    private static final int ROWS = 20_000;
    private static final String MANY_ROWS =
            Sql.NUMBERS + "SELECT i, hex(zeroblob(500)) FROM n CROSS JOIN t WHERE id = 1 LIMIT " + ROWS;
    private static EmbeddedNode node;

    private Connection connection;
    private Statement statement;

    @BeforeAll
    static void start(@TempDir Path data) {
        node = EmbeddedNode.builder(data)
                .httpAddress("localhost:0")
                .foreignKeys(true)
                .memory(64 << 20)
                .flags("-tx-silence", "100ms")
                .start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void open() throws SQLException {
        connection = node.dataSource().getConnection();
        statement = connection.createStatement();
        statement.execute("DROP TABLE IF EXISTS t; CREATE TABLE t (id INTEGER PRIMARY KEY, a UNIQUE,"
                + " parent REFERENCES t DEFERRABLE INITIALLY DEFERRED); INSERT INTO t(a) VALUES ('old')");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void valuesComeBackAsTheyWereGiven() throws SQLException {
        var given = Arrays.asList(
                null,
                Long.MIN_VALUE,
                Double.NEGATIVE_INFINITY,
                0.1,
                "",
                "a\0\ud83d\ude00",
                new byte[] {0, -1},
                new byte[0]);
        try (var insert = connection.prepareStatement("REPLACE INTO t(id, a) VALUES (1, ?) RETURNING a")) {
            for (var value : given) {
                insert.setObject(1, value);
                for (var rows : List.of(insert.executeQuery(), statement.executeQuery(VALUES))) {
                    assertThat(rows.next()).isTrue();
                    assertThat(rows.getObject(1)).isEqualTo(value);
                }
            }
            insert.setString(1, "half \ud83d");
            insert.execute();
        }
        assertThat(Sql.column(connection, VALUES)).containsExactly("half ?");
    }

    @Test
    void rowsThatWereReadInPartKeepTheirChanceWhenTheTransactionIsResumed() throws SQLException {
        connection.setAutoCommit(false);
        Sql.column(connection, "SELECT random()");
        statement.setFetchSize(10);
        try (var rows = statement.executeQuery(MANY_ROWS.replace("SELECT i,", "SELECT random(),"))) {
            assertThat(rows.next()).isTrue();
        }

        statement.execute("UPDATE t SET a = 'new'");
        connection.commit();

        assertThat(Sql.column(node, VALUES)).containsExactly("new");
    }

    @Test
    void whatAnOperatorHasCancelledIsNotResumed() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("UPDATE t SET a = 'new'");
        var running = node.httpUrl().orElseThrow().resolve("/db/running");
        try (var list = running.toURL().openStream()) {
            var id = new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("(?s).*\"id\":\"([^\"]+).*", "$1");
            var cancel =
                    (HttpURLConnection) running.resolve("running/" + id).toURL().openConnection();
            cancel.setRequestMethod("DELETE");
            assertThat(cancel.getResponseCode()).isEqualTo(202);
        }

        Sql.fails("57014", () -> statement.execute(VALUES));

        Sql.fails("25P02", connection::commit);
        assertThat(Sql.column(node, VALUES)).containsExactly("old");
    }

    @Test
    void aDraftThatNeedsTooMuchMemoryIsNeitherRepeatedNorResumed() throws SQLException {
        var greedy = Sql.NUMBERS + "INSERT INTO t(a) SELECT i FROM n LIMIT 60 RETURNING zeroblob(1000000)";

        Sql.fails("57014", () -> statement.execute(greedy)); // further tries would end in 08006
        connection.setAutoCommit(false);
        Sql.fails("53200", () -> statement.execute(greedy)); // resumptions would end in 40001

        Sql.fails("25P02", connection::commit);
        assertThat(Sql.column(node, VALUES)).containsExactly("old");
    }

    @Test
    void errorsHaveTheStatesOfTheDriver() {
        Sql.fails("23505", () -> statement.execute("INSERT INTO t(a) VALUES ('old')"));
        Sql.fails("23503", () -> statement.execute("INSERT INTO t(parent) VALUES (9)"));
        Sql.fails("42S02", () -> statement.execute("SELECT * FROM missing"));
        Sql.fails("0A000", () -> statement.execute("ATTACH 'other' AS other"));
    }

    @Test
    void aCallThatIsTooLargeIsRefused() throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO t(a) VALUES (?)")) {
            insert.setBytes(1, new byte[17 << 20]);
            assertThat(Sql.fails("54000", insert::execute).getMessage()).contains("memory");
        }
        assertThat(Sql.column(connection, VALUES)).containsExactly("old");
    }

    @ParameterizedTest
    @CsvSource({"tls=true, concerns the network", "levle=none, did you mean level?", "freshness=1s, needs level=none"})
    void wrongOptionsAreRefused(String options, String message) {
        assertThatThrownBy(() -> node.dataSource(options))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aTransactionIsSeenByOthersAfterItsCommit() throws SQLException {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t(a) VALUES ('rolled back')");
        connection.rollback();
        statement.execute("INSERT INTO t(a) VALUES ('new')");
        var savepoint = connection.setSavepoint();
        statement.execute("DELETE FROM t");
        connection.rollback(savepoint);
        Sql.fails("23505", () -> statement.execute("INSERT INTO t(a) VALUES ('new')"));

        assertThat(Sql.column(connection, VALUES)).containsExactly("old", "new");
        assertThat(Sql.column(node, VALUES)).containsExactly("old");
        connection.commit();
        assertThat(Sql.column(node, VALUES)).containsExactly("old", "new");
        assertThat(Sql.column(connection, "SELECT last_insert_rowid()")).containsExactly("2");
    }

    @Test
    void aConflictAndAFailedCommitWriteNothing() throws SQLException {
        connection.setAutoCommit(false);
        Sql.column(connection, VALUES);
        Sql.run(node, "UPDATE t SET a = 'changed'");
        Sql.fails("40001", () -> statement.execute("UPDATE t SET a = 'lost update'"));
        connection.rollback();
        statement.execute("INSERT INTO t(parent) VALUES (9)");
        Sql.fails("23503", connection::commit);

        assertThat(Sql.column(connection, VALUES)).containsExactly("changed");
    }

    @ParameterizedTest
    @CsvSource({"false, true", "false, false", "true, true", "true, false"})
    void aTimeoutOrACancelStopsAnEndlessStatement(boolean writes, boolean autoCommit) throws SQLException {
        var sql = writes ? "INSERT INTO t(a) " + Sql.ENDLESS : Sql.ENDLESS;
        try (var timed = node.dataSource("queryTimeout=200ms").getConnection()) {
            timed.setAutoCommit(autoCommit);
            assertThatThrownBy(() -> Sql.run(timed, sql)).isInstanceOf(SQLTimeoutException.class);
        }
        connection.setAutoCommit(autoCommit);
        var running = CompletableFuture.runAsync(
                () -> Sql.fails("57014", () -> statement.execute(sql)), Thread.ofVirtual()::start);
        Eventually.await(() -> {
            assertThat(catchThrowableOfType(SQLException.class, statement::cancel) == null)
                    .isTrue();
            return running.isDone();
        });
        running.join();

        assertThat(Sql.column(node, VALUES)).containsExactly("old");
    }

    @Test
    void aQueryRunsOnItsCallersThreadAndEndsWhenThatIsInterrupted() {
        var outcome = new CompletableFuture<String>();
        var caller = Thread.ofPlatform().start(() -> {
            var error = catchThrowableOfType(SQLException.class, () -> statement.execute(Sql.ENDLESS));
            outcome.complete(error.getSQLState() + " " + Thread.currentThread().isInterrupted());
        });
        Eventually.await(() -> Sql.isInSqlite(caller));

        caller.interrupt();

        assertThat(outcome.join()).isEqualTo("57014 true");
        assertThat(node.isReady()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void streamedRowsStayReadableBesideOtherCalls(boolean autoCommit) throws SQLException {
        connection.setAutoCommit(autoCommit);
        statement.setFetchSize(10);
        var rows = statement.executeQuery(MANY_ROWS);
        for (var i = 1; i <= ROWS; i++) {
            assertThat(rows.next() && rows.getInt(1) == i).isTrue();
            if (i == ROWS / 2) Sql.run(connection, "INSERT INTO t(a) VALUES ('meanwhile')");
        }
        assertThat(rows.next()).isFalse();
        connection.setAutoCommit(true);

        assertThat(Sql.column(node, VALUES)).containsExactly("old", "meanwhile");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStreamThatFailsLateGivesItsRowsAndThenItsError(boolean autoCommit) throws SQLException {
        connection.setAutoCommit(autoCommit);
        statement.setFetchSize(10);
        var rows = statement.executeQuery(Sql.NUMBERS + "SELECT i, json(iif(i > 50000, '{', i)) FROM n");
        for (var i = 1; i <= 50_000; i++) assertThat(rows.next()).isTrue();

        Sql.fails("22000", rows::next);
        Sql.fails("22000", rows::next);
        assertThat(Sql.column(connection, VALUES)).containsExactly("old");
    }

    @Test
    void streamsThatAreGivenUpFreeTheirConnections() throws SQLException {
        // far more than the node has connections for reads
        for (var i = 0; i < 20 * Runtime.getRuntime().availableProcessors(); i++) {
            try (var own = node.dataSource("queryTimeout=20s").getConnection()) {
                var streaming = own.createStatement();
                streaming.setFetchSize(10);
                var rows = streaming.executeQuery(Sql.NUMBERS + "SELECT hex(zeroblob(5000)) FROM n");
                assertThat(rows.next()).isTrue();
                if (i % 2 == 0) rows.close();
            }
        }
    }

    @Test
    void aTransactionWhoseFirstRowsAreGivenUpDoesNotStayOpen() throws SQLException {
        connection.setAutoCommit(false);
        statement.setFetchSize(10);
        var rows = statement.executeQuery(Sql.NUMBERS + "SELECT zeroblob(1000) FROM n LIMIT 300"); // a piece and a rest
        assertThat(rows.next()).isTrue();
        Eventually.await(() -> running().contains("idle, reading"));

        connection.rollback();

        Eventually.await(
                Duration.ofSeconds(10),
                DataSourceTest::running,
                () -> !running().contains("reading"));
    }

    private static String running() {
        try (var body =
                node.httpUrl().orElseThrow().resolve("/db/running").toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Tag("full")
    void aReaderMayPauseForLongerThanTheNodeWaitsUnlessTheRowsChange() throws SQLException {
        try (var other = node.dataSource().getConnection();
                var changing = other.createStatement()) {
            statement.setFetchSize(10);
            changing.setFetchSize(10);
            var same = statement.executeQuery(MANY_ROWS);
            var changed = changing.executeQuery(MANY_ROWS.replace("SELECT i,", "SELECT a,"));
            Sql.run(node, "UPDATE t SET a = 'new'");
            Eventually.pause(Duration.ofSeconds(33));

            for (var i = 1; i <= ROWS; i++)
                assertThat(same.next() && same.getInt(1) == i).isTrue();
            assertThat(same.next()).isFalse();
            Sql.fails("08006", () -> {
                while (changed.next()) assertThat(changed.getString(1)).isEqualTo("old");
            });
        }
    }
}
