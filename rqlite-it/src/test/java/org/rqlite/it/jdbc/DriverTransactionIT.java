// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rqlite.it.jdbc.Jdbc.column;
import static org.rqlite.it.jdbc.Jdbc.fails;
import static org.rqlite.it.jdbc.Jdbc.manual;
import static org.rqlite.it.jdbc.Jdbc.run;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientException;
import java.sql.Statement;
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
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// Transactions through the driver at one node, behind a proxy that shows the requests and loses some.
@Timeout(300)
class DriverTransactionIT {
    private static final String VALUES = "SELECT a FROM t ORDER BY id";
    private static final String DEFERRED = "POST /db/tx?mode=deferred";
    // far more than the buffers between the node and the client hold
    private static final int ROWS = 20_000;
    private static final String MANY_ROWS = "WITH RECURSIVE c(x) AS (VALUES (1) UNION ALL SELECT x + 1 FROM c LIMIT "
            + ROWS + ") SELECT x, a, hex(zeroblob(500)) FROM c CROSS JOIN t WHERE id = 1";
    private static TestNode node;

    private LossyProxy proxy;
    private Connection connection;
    private Connection other; // in auto-commit mode

    @BeforeAll
    static void start(@TempDir Path data) {
        node = new TestNode(data, "-fk", "-tx-silence", "100ms").start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void open() throws IOException, SQLException {
        proxy = new LossyProxy(node);
        connection = manual(proxy.address(), "&followLeader=false");
        other = manual(node.api(), "");
        other.setAutoCommit(true);
        run(
                other,
                "DROP TABLE IF EXISTS t; CREATE TABLE t (id INTEGER PRIMARY KEY, a UNIQUE); INSERT INTO t VALUES (1, 'old')");
    }

    @AfterEach
    void close() throws IOException, SQLException {
        connection.close();
        other.close();
        proxy.close();
    }

    @Test
    void readsItsOwnWritesWhichOthersSeeAfterTheCommit() throws SQLException {
        run(connection, "INSERT INTO t(a) VALUES ('new')");

        assertThat(column(connection, VALUES)).containsExactly("old", "new");
        assertThat(column(other, VALUES)).containsExactly("old");
        connection.commit();
        assertThat(column(other, VALUES)).containsExactly("old", "new");
        assertThat(proxy.transactionRequests())
                .containsExactly(DEFERRED, "POST /db/tx/ID?call=2", "POST /db/tx/ID/commit?calls=2");
        assertThat(column(connection, "SELECT last_insert_rowid()")).containsExactly("2");
    }

    @Test
    void anEmptyTransactionSendsNothing() throws SQLException {
        connection.rollback(connection.setSavepoint());
        connection.getMetaData().getDatabaseProductVersion();
        connection.commit();
        connection.rollback();
        connection.setAutoCommit(true);

        assertThat(proxy.transactionRequests()).isEmpty();
    }

    @Test
    void rollbackAndCloseUndoButSwitchingAutoCommitOnCommits() throws SQLException {
        run(connection, "INSERT INTO t(a) VALUES ('rolled back')");
        connection.rollback();
        run(connection, "INSERT INTO t(a) VALUES ('switched')");
        connection.setAutoCommit(true);
        connection.setAutoCommit(false);
        run(connection, "INSERT INTO t(a) VALUES ('closed')");
        connection.close();

        assertThat(column(other, VALUES)).containsExactly("old", "switched");
        Eventually.passes(() -> assertThat(proxy.transactionRequests())
                .filteredOn("DELETE /db/tx/ID"::equals)
                .hasSize(2));
    }

    @Test
    void savepointsNestAndMayHaveAnyName() throws SQLException {
        var first = connection.setSavepoint("rqlite_\"; x");
        run(connection, "INSERT INTO t(a) VALUES (1)");
        var second = connection.setSavepoint("rqlite_\"; x");
        run(connection, "INSERT INTO t(a) VALUES (2)");
        connection.rollback(first);
        fails("3B001", () -> connection.rollback(second));
        run(connection, "INSERT INTO t(a) VALUES (3)");
        var third = connection.setSavepoint();
        run(connection, "INSERT INTO t(a) VALUES (4)");
        connection.releaseSavepoint(third);
        fails("3B001", () -> connection.releaseSavepoint(third));
        run(connection, "SAVEPOINT own", "DELETE FROM t", "ROLLBACK TO own");
        connection.commit();

        assertThat(column(other, VALUES)).containsExactly("old", "3", "4");
        fails("3B001", () -> connection.rollback(first));
        fails("HY010", first::getSavepointId);
        fails("HY010", third::getSavepointName);
    }

    @Test
    void metadataAndDescriptionsSeeItsOwnSchema() throws SQLException {
        run(connection, "CREATE TABLE fresh (b, id INTEGER PRIMARY KEY)", "CREATE TEMP TABLE scratch (c)");
        run(connection, "INSERT INTO scratch VALUES (1)");

        assertThat(column(connection.getMetaData().getColumns(null, null, "fresh", null), 4))
                .containsExactly("b", "id");
        assertThat(column(connection, "PRAGMA table_info(fresh)")).hasSize(2);
        try (var query = connection.prepareStatement("SELECT id FROM fresh WHERE b = ?; -- end");
                var insert = connection.prepareStatement("INSERT INTO fresh(b) SELECT c FROM scratch", new int[] {2})) {
            assertThat(query.getMetaData().getColumnTypeName(1)).isEqualTo("INTEGER");
            insert.executeUpdate();
            assertThat(column(insert.getGeneratedKeys(), 1)).containsExactly("1");
        }
        connection.rollback();
        assertThat(connection.getMetaData().getTables(null, null, "fresh", null).next())
                .isFalse();
    }

    @Test
    void aBatchHasKeysAndAFailedStatementLeavesTheTransactionOpen() throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO t(a) VALUES (?)", Statement.RETURN_GENERATED_KEYS)) {
            for (var value : List.of("a", "b", "old", "c")) {
                insert.setString(1, value);
                insert.addBatch();
            }
            var error = (BatchUpdateException) fails("23505", insert::executeBatch);

            assertThat(error.getUpdateCounts()).containsExactly(1, 1);
            assertThat(column(insert.getGeneratedKeys(), 1)).containsExactly("2", "3");
        }
        fails("0A000", () -> run(connection, "COMMIT"));
        proxy.dropRequest("/commit", () -> {});
        connection.commit();
        assertThat(column(other, VALUES)).containsExactly("old", "a", "b");
    }

    @Test
    void aQueryThatHasFailedAtALaterRowIsResumedWithoutAConflict() throws SQLException {
        assertThatThrownBy(() -> column(connection, "SELECT json(column1) FROM (VALUES (1), ('{'))"))
                .hasMessageContaining("malformed JSON");
        run(connection, "UPDATE t SET a = 'new'");
        proxy.dropAnswer("call=3", () -> {});

        assertThat(column(connection, VALUES)).containsExactly("new");
        assertThat(proxy.dropped()).isEqualTo(1);
    }

    @Test
    void aRowidMayChangeUnlessItWasAskedFor() throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.executeUpdate("INSERT INTO t(a) VALUES ('unasked')");
            fails("HY010", statement::getGeneratedKeys);
            run(other, "INSERT INTO t(a) VALUES ('first')");
            connection.commit();

            statement.executeUpdate("INSERT INTO t(a) VALUES ('asked')", Statement.RETURN_GENERATED_KEYS);
            run(other, "INSERT INTO t(a) VALUES ('second')");
            fails("40001", connection::commit);
        }
        assertThat(column(connection, VALUES)).containsExactly("old", "first", "unasked", "second");
    }

    @Test
    void aConflictLastsUntilTheRollbackAndTheRetryIsImmediate() throws SQLException {
        column(connection, VALUES);
        run(other, "UPDATE t SET a = 'theirs'");

        var conflict = fails("40001", () -> run(connection, "UPDATE t SET a = 'ours'"));
        assertThat((Throwable) conflict).isInstanceOf(SQLTransactionRollbackException.class);
        assertThat(conflict.getErrorCode()).isZero();
        fails("40001", () -> column(connection, VALUES));
        fails("40001", connection::commit);
        connection.rollback();
        for (var round = 0; round < 2; round++) {
            run(connection, "UPDATE t SET a = a || '!'");
            connection.commit();
        }

        assertThat(column(other, VALUES)).containsExactly("theirs!!");
        assertThat(beginnings()).containsExactly(DEFERRED, "POST /db/tx?mode=immediate", DEFERRED);
    }

    @Test
    void readCommittedSeesOthersUntilItsFirstWrite() throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
        assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        column(connection, VALUES);
        run(other, "UPDATE t SET a = 'theirs'");
        assertThat(column(connection, VALUES)).containsExactly("theirs");
        assertThat(proxy.transactionRequests()).isEmpty();

        run(connection, "UPDATE t SET a = 'ours'");
        assertThat(column(connection, VALUES)).containsExactly("ours");
        fails("25001", () -> connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE));
        connection.rollback();
        assertThat(column(other, VALUES)).containsExactly("theirs");
    }

    @Test
    void aReadOnlyTransactionKeepsItsViewAndCannotWrite() throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setReadOnly(true);
        var savepoint = connection.setSavepoint();
        column(connection, VALUES);
        run(other, "UPDATE t SET a = 'theirs'");

        fails("25006", () -> run(connection, "DELETE FROM t"));
        connection.rollback(savepoint);
        assertThat(column(connection, VALUES)).containsExactly("old");
        fails("25001", () -> connection.setReadOnly(false));
        connection.commit();
        assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(beginnings()).containsExactly("POST /db/tx?mode=read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode=deferred", "call=2", "call=4", "/commit"})
    void aLostAnswerIsNotNoticedAndNothingIsDoneTwice(String request) throws SQLException {
        proxy.dropAnswer(request, () -> {});

        run(connection, "UPDATE t SET a = a || '1'", "UPDATE t SET a = a || '2'");
        fails("23505", () -> run(connection, "INSERT OR FAIL INTO t(a) VALUES ('kept'), ('old12')"));
        assertThat(column(connection, VALUES)).containsExactly("old12", "kept");
        connection.commit();

        assertThat(column(other, VALUES)).containsExactly("old12", "kept");
        assertThat(proxy.dropped()).isOne();
    }

    @Test
    void resumingKeepsTimeAndChanceAlsoOfRowsThatWereReadInPart() throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.setFetchSize(10);
            assertThat(statement
                            .executeQuery(MANY_ROWS.replace("x, a,", "random(),"))
                            .next())
                    .isTrue();
        }
        run(connection, "UPDATE t SET a = random() || unixepoch('subsec')");
        var seen = column(connection, VALUES);
        proxy.dropAnswer("SELECT 7", () -> {});

        column(connection, "SELECT 7");
        connection.commit();

        assertThat(beginnings()).hasSize(3);
        assertThat(column(other, VALUES)).isEqualTo(seen);
    }

    @Test
    void resumingFindsAResultThatHasChanged() throws SQLException {
        column(connection, VALUES);
        proxy.dropAnswer("call=2", () -> node.execute("UPDATE t SET a = 'theirs'"));

        fails("40001", () -> column(connection, "SELECT 1"));
    }

    @Test
    void aTransactionThatIsAlwaysLostIsGivenUp() throws IOException, SQLException {
        try (var lossy = new LossyProxy(node, 1);
                var unlucky = manual(lossy.address(), "&followLeader=false&failoverTimeout=2m")) {
            column(unlucky, VALUES);

            assertThat(fails("40001", () -> run(unlucky, "UPDATE t SET a = 1")).getMessage())
                    .contains("could not be resumed");
            assertThat(lossy.dropped()).isEqualTo(21);
        }
        assertThat(column(other, VALUES)).containsExactly("old");
    }

    @Test
    void aCommitWhoseOutcomeCannotBeLearnedSaysSo() throws SQLException {
        try (var impatient = manual(proxy.address(), "&followLeader=false&failoverTimeout=0")) {
            run(impatient, "UPDATE t SET a = 'new'");
            proxy.dropAnswer("/commit", () -> {});

            fails("08007", impatient::commit);
            assertThat(column(impatient, VALUES)).containsExactly("new");
        }
    }

    @Test
    void orRollbackEndsTheTransactionUntilTheRollback() throws SQLException {
        run(connection, "INSERT INTO t(a) VALUES ('new')");

        fails("23505", () -> run(connection, "INSERT OR ROLLBACK INTO t(a) VALUES ('old')"));
        fails("25P02", () -> run(connection, "INSERT INTO t(a) VALUES ('later')"));
        fails("25P02", connection::commit);
        fails("25P02", () -> connection.setAutoCommit(true));
        connection.rollback();
        assertThat(column(connection, VALUES)).containsExactly("old");
    }

    @Test
    void aFailedCommitLeavesTheConnectionReady() throws SQLException {
        run(
                connection,
                "CREATE TABLE late (f REFERENCES t DEFERRABLE INITIALLY DEFERRED)",
                "INSERT INTO late VALUES (9)");

        fails("23503", connection::commit);
        assertThat(column(connection, "SELECT name FROM sqlite_schema WHERE type = 'table'"))
                .containsExactly("t");
    }

    @Test
    void aStoppedReadLeavesTheTransactionOpenButAStoppedWriteEndsIt() throws Exception {
        try (var statement = connection.createStatement()) {
            column(connection, VALUES);
            var reading =
                    CompletableFuture.runAsync(() -> fails("57014", () -> statement.execute(DriverNodeIT.ENDLESS)));
            Eventually.await(() -> DriverNodeIT.runsEndless(node));
            statement.cancel();
            reading.get();

            run(connection, "UPDATE t SET a = 'new'");
            statement.setQueryTimeout(1);
            assertThat((Throwable) fails("57014", () -> statement.execute("INSERT INTO t(a) " + DriverNodeIT.ENDLESS)))
                    .isInstanceOf(SQLTimeoutException.class);
            fails("25P02", connection::commit);
        }
    }

    @Test
    @Tag("full")
    void aQueryTimeoutStopsAReadBeforeTheFirstWrite() throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.setQueryTimeout(1);
            fails("57014", () -> statement.execute(DriverNodeIT.ENDLESS));
            assertThat(column(connection, VALUES)).containsExactly("old");
        }
    }

    @Test
    @Tag("full")
    void waitingInVainForItsTurnLeavesTheTransactionOpen() throws Exception {
        other.setAutoCommit(false);
        try (var endless = other.createStatement()) {
            column(connection, VALUES);
            var holding = CompletableFuture.runAsync(
                    () -> fails("57014", () -> endless.execute("INSERT INTO t(a) " + DriverNodeIT.ENDLESS)));
            Eventually.await(() -> node.client().body("/db/running").contains("holds the reservation"));

            assertThat((Throwable) fails("55006", () -> run(connection, "UPDATE t SET a = 'first'")))
                    .isInstanceOf(SQLTransientException.class);
            endless.cancel();
            holding.get();
        }
        run(connection, "UPDATE t SET a = a || '!'");
        connection.commit();
        assertThat(beginnings()).hasSize(1);
        assertThat(column(connection, VALUES)).containsExactly("old!");
    }

    @Test
    @Tag("full")
    void aTransactionThatIsTooLargeEnds() throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO t(a) SELECT 1 WHERE length(?) = 0")) {
            insert.setBytes(1, new byte[4 << 20]);

            fails("22001", () -> {
                for (var n = 0; n < 20; n++) insert.executeUpdate();
            });
        }
        fails("25P02", connection::commit);
    }

    @Test
    @Tag("full")
    void aLongTransactionIsResumedInSeveralCalls() throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO t(a) VALUES (?)")) {
            for (var n = 0; n < 20_000; n++) {
                insert.setInt(1, n);
                insert.addBatch();
            }
            insert.executeBatch();
        }
        proxy.dropAnswer("call=2", () -> {});

        assertThat(column(connection, "SELECT count(*) FROM t")).containsExactly("20001");
        assertThat(proxy.transactionRequests()).contains("POST /db/tx/ID?call=4");
    }

    @Test
    void streamedRowsStayReadableAfterAnotherCallAndTheCommit() throws SQLException {
        try (var statement = connection.createStatement()) {
            var rows = stream(statement);

            run(connection, "UPDATE t SET a = 'new'");
            connection.commit();

            assertThat(column(rows, 2)).hasSize(ROWS - 1).containsOnly("old");
            assertThat(beginnings()).hasSize(1);
        }
    }

    @Test
    void theRowsThatWereReadOfAClosedStreamStillCount() throws SQLException {
        try (var statement = connection.createStatement()) {
            stream(statement).close();
            run(connection, "INSERT INTO t(a) VALUES ('new')");
            connection.commit();

            stream(statement).close();
            run(other, "UPDATE t SET a = 'theirs' WHERE id = 1");
            fails("40001", () -> run(connection, "DELETE FROM t"));
        }
        assertThat(column(other, VALUES)).containsExactly("theirs", "new");
    }

    @Test
    void aRollbackEndsAStreamWithAnError() throws SQLException {
        try (var statement = connection.createStatement()) {
            var rows = stream(statement);

            connection.rollback();

            fails("24000", rows::next);
        }
    }

    @Test
    void aBrokenStreamGoesOnUnlessItHasChanged() throws SQLException {
        try (var statement = connection.createStatement()) {
            var same = stream(statement);
            proxy.hangUp();
            assertThat(column(same, 1)).hasSize(ROWS - 1).doesNotHaveDuplicates();
            assertThat(beginnings()).hasSize(2);
            connection.commit();

            var changed = stream(statement);
            run(other, "UPDATE t SET a = 'theirs'");
            proxy.hangUp();
            fails("40001", () -> column(changed, 1));
            fails("40001", connection::commit);
        }
    }

    private static ResultSet stream(Statement statement) throws SQLException {
        statement.setFetchSize(10);
        var rows = statement.executeQuery(MANY_ROWS);
        assertThat(rows.next()).isTrue();
        return rows;
    }

    private List<String> beginnings() {
        return proxy.transactionRequests().stream()
                .filter(line -> line.contains("mode="))
                .toList();
    }
}
