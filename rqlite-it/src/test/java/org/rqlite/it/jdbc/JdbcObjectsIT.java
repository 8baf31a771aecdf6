// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.embedded.EmbeddedNode;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// What the statements and the metadata of the driver do beyond sqlite-jdbc, against a server and in an embedded node.
@ParameterizedClass
@ValueSource(booleans = {false, true})
class JdbcObjectsIT {
    private static final String NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";
    private static TestNode node;
    private static EmbeddedNode embedded;

    private final boolean isEmbedded;
    private Connection connection;
    private Statement statement;

    JdbcObjectsIT(boolean isEmbedded) {
        this.isEmbedded = isEmbedded;
    }

    @BeforeAll
    static void start(@TempDir Path temp) {
        node = new TestNode(temp.resolve("data")).start();
        embedded = EmbeddedNode.start(temp.resolve("embedded"));
    }

    @AfterAll
    static void stop() {
        node.close();
        embedded.close();
    }

    private Connection connect() throws SQLException {
        return isEmbedded
                ? embedded.dataSource().getConnection()
                : DriverManager.getConnection("jdbc:rqlite://" + node.api());
    }

    @BeforeEach
    void open() throws SQLException {
        connection = connect();
        statement = connection.createStatement();
        statement.execute("DROP TABLE IF EXISTS t; CREATE TABLE t (id INTEGER PRIMARY KEY, a UNIQUE, b DEFAULT 'new')");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void anInsertOfSeveralRowsReturnsTheKeyOfEachThatItWrote() throws SQLException {
        assertThat(keys("INSERT INTO t(a) VALUES (1), (2) /* ; */; -- end")).containsExactly("1", "2");
        assertThat(keys("INSERT OR IGNORE INTO t(a) VALUES (1), (3)")).containsExactly("3");
        assertThat(keys("INSERT OR IGNORE INTO t(a) VALUES (1)")).isEmpty();
        assertThat(keys("INSERT INTO t(a) VALUES (2), (4) ON CONFLICT DO UPDATE SET b = 'old'"))
                .containsExactly("2", "4");
        assertThat(keys("INSERT INTO t(a) VALUES (5) RETURNING b, id")).containsExactly("new|5");
        assertThat(keys("UPDATE t SET b = 1")).isEmpty();
        assertThat(statement.getUpdateCount()).isEqualTo(5);
    }

    @Test
    void tablesWithoutOrdinaryRowidsAreWrittenOnceAndGiveNoWrongKeys() throws SQLException {
        statement.execute("CREATE TABLE plain (a PRIMARY KEY) WITHOUT ROWID; CREATE VIRTUAL TABLE words USING fts5(a)");

        assertThat(keys("INSERT INTO plain VALUES (1)")).isEmpty();
        assertThat(keys("INSERT INTO plain VALUES (2), (3)")).isEmpty();
        assertThat(statement.getUpdateCount()).isEqualTo(2);
        assertThat(keys("INSERT INTO words VALUES ('a')")).containsExactly("1");
        fails("0A000", () -> keys("INSERT INTO words VALUES ('b'), ('c')"));
        assertThat(select("SELECT (SELECT count(*) FROM plain), count(*) FROM words"))
                .containsExactly("3|3");
    }

    @Test
    void keysAreChosenByNameOrPositionAndAWrongOneWritesNothing() throws SQLException {
        statement.executeUpdate("INSERT INTO t(a) VALUES (1), (2);", new String[] {"b", "ID"});
        assertThat(rows(statement.getGeneratedKeys(), "id", "b")).containsExactly("1|new", "2|new");
        statement.executeUpdate("UPDATE t SET b = 'old' WHERE a = 2", new int[] {3, 1});
        assertThat(rows(statement.getGeneratedKeys())).containsExactly("old|2");

        fails("42S22", () -> statement.executeUpdate("INSERT INTO t(a) VALUES (3)", new String[] {"no`such"}));
        fails("07009", () -> statement.executeUpdate("INSERT INTO t(a) VALUES (3)", new int[] {4}));
        assertThat(select("SELECT count(*) FROM t")).containsExactly("2");
    }

    @Test
    void aFailedBatchTellsTheCountsAndKeysOfWhatItWrote() throws SQLException {
        try (var insert =
                connection.prepareStatement("INSERT INTO t(a) VALUES (?), (-?1)", Statement.RETURN_GENERATED_KEYS)) {
            for (int a : new int[] {1, 2, 1, 3}) {
                insert.setInt(1, a);
                insert.addBatch();
            }

            assertThatThrownBy(insert::executeBatch).isInstanceOfSatisfying(BatchUpdateException.class, e -> {
                assertThat(e.getUpdateCounts()).containsExactly(2, 2);
                assertThat(e.getSQLState()).isEqualTo("23505");
                assertThat((Throwable) e.getNextException())
                        .isInstanceOf(SQLIntegrityConstraintViolationException.class);
            });
            assertThat(rows(insert.getGeneratedKeys())).containsExactly("1", "2", "3", "4");
            assertThat(insert.executeBatch()).isEmpty();
        }
        assertThat(select("SELECT a FROM t ORDER BY id")).containsExactly("1", "-1", "2", "-2");
    }

    @Test
    void executeQueryWritesOnlyIfTheStatementReturnsRows() throws SQLException {
        fails("07005", () -> statement.executeQuery("INSERT INTO t(a) VALUES (1)"));
        fails("07005", () -> statement.executeQuery("SELECT 1; DROP TABLE t"));
        fails("07005", () -> statement.executeQuery("PRAGMA user_version = 5"));
        fails("07005", () -> statement.executeQuery("PRAGMA case_sensitive_like = ON"));
        fails("42000", () -> statement.executeQuery("SELEC 1"));
        statement.setMaxRows(1);

        assertThat(rows(statement.executeQuery("INSERT INTO t(a) VALUES (2), (3) RETURNING a")))
                .containsExactly("2");
        assertThat(select("SELECT a FROM t WHERE 'a' LIKE 'A'")).containsExactly("2", "3");
        assertThat(select("PRAGMA user_version")).containsExactly("0");
    }

    @Test
    void theParametersOfSeveralStatementsFollowEachOther() throws SQLException {
        try (var both = connection.prepareStatement("INSERT INTO t(a) VALUES (?); SELECT a, ? FROM t")) {
            both.setInt(1, 1);
            both.setInt(2, 2);

            assertThat(rows(both.executeQuery())).containsExactly("1|2");
        }
    }

    @Test
    void lastInsertRowidBelongsToTheConnection() throws SQLException {
        statement.execute("INSERT INTO t(id) VALUES (7)");
        try (var other = connect();
                var theirs = other.createStatement()) {
            assertThat(rows(theirs.executeQuery("SELECT last_insert_rowid()"))).containsExactly("0");
            theirs.execute("INSERT INTO t(id) VALUES (9)");
        }

        assertThat(select("SELECT last_insert_rowid()")).containsExactly("7");
        assertThat(select("INSERT INTO t(a) VALUES (last_insert_rowid()) RETURNING a"))
                .containsExactly("7");
    }

    @Test
    void aQueryEndsAtItsTimeoutOrWhenItIsCancelled() throws SQLException {
        statement.setQueryTimeout(1);
        assertThatThrownBy(() -> statement.executeQuery(NUMBERS + "SELECT count(*) FROM n"))
                .isInstanceOf(SQLTimeoutException.class);

        statement.setQueryTimeout(0);
        var running = CompletableFuture.runAsync(
                () -> fails("57014", () -> statement.executeQuery(NUMBERS + "SELECT count(*) FROM n")));
        Eventually.await(() -> {
            assertThatCode(statement::cancel).doesNotThrowAnyException();
            return running.isDone();
        });
        running.join();
        assertThat(rows(statement.executeQuery("SELECT 1"))).containsExactly("1");
    }

    @Test
    void abortEndsAQueryAndClosesEverything() throws SQLException {
        statement.setFetchSize(10);
        var endless = statement.executeQuery(NUMBERS + "SELECT i FROM n");
        assertThat(connection.isValid(30)).isTrue();

        connection.abort(Runnable::run);

        assertThat(List.of(connection.isClosed(), statement.isClosed(), endless.isClosed(), connection.isValid(1)))
                .containsExactly(true, true, true, false);
        fails("08003", endless::next);
        fails("08003", connection::createStatement);
    }

    @Test
    void theNetworkTimeoutEndsAWait() throws SQLException {
        connection.setNetworkTimeout(Runnable::run, 200);

        assertThat(connection.getNetworkTimeout()).isEqualTo(200);
        fails("08006", () -> statement.executeQuery(NUMBERS + "SELECT count(*) FROM n"));
    }

    @Test
    void otherStatementsWorkWhileAnEndlessResultIsStreamed() throws SQLException {
        statement.setFetchSize(10);
        statement.closeOnCompletion();
        try (var endless = statement.executeQuery(NUMBERS + "SELECT i FROM n")) {
            for (int i = 1; i <= 30_000; i++) {
                assertThat(endless.next() && endless.getInt(1) == i).isTrue();
                if (i % 10_000 == 0)
                    assertThat(select("INSERT INTO t(a) VALUES (" + i + ") RETURNING id"))
                            .hasSize(1);
            }
        }

        assertThat(statement.isClosed()).isTrue();
        assertThat(select("SELECT count(*) FROM t")).containsExactly("3");
    }

    @Test
    void aResultThatHasFailedNeverLooksComplete() throws SQLException {
        var broken = statement.executeQuery("SELECT json(column1) FROM (VALUES ('1'), ('{'))");

        assertThat(broken.next()).isTrue();
        fails("22000", broken::next);
        fails("22000", broken::next);
    }

    @Test
    void aReadOnlyConnectionRefusesWrites() throws SQLException {
        connection.setReadOnly(true);
        fails("25006", () -> statement.execute("INSERT INTO t(a) VALUES (1)"));
        assertThat(select("SELECT count(*) FROM t")).containsExactly("0");

        connection.setReadOnly(false);
        assertThat(statement.executeUpdate("INSERT INTO t(a) VALUES (1)")).isEqualTo(1);
    }

    @Test
    void describingAStatementDoesNotRunIt() throws SQLException {
        try (var returning = connection.prepareStatement("INSERT INTO t(a) VALUES (?) RETURNING id");
                var plain = connection.prepareStatement("INSERT INTO t(a) VALUES (1)")) {
            assertThat(returning.getMetaData().getColumnName(1)).isEqualTo("id");
            assertThat(plain.getMetaData()).isNull();
        }
        assertThat(select("SELECT count(*) FROM t")).containsExactly("0");
    }

    @Test
    void objectsComeBackAsTheyWereSet() throws SQLException {
        var instant = Instant.parse("2024-03-05T10:11:12.123456789Z");
        var zoned = instant.atZone(ZoneId.of("Asia/Tokyo"));
        try (var echo = connection.prepareStatement("SELECT ? AS v")) {
            for (var value : List.of(
                    instant,
                    zoned,
                    zoned.toOffsetDateTime(),
                    zoned.toOffsetDateTime().toOffsetTime(),
                    zoned.toLocalDateTime(),
                    zoned.toLocalDate(),
                    zoned.toLocalTime(),
                    LocalDate.MAX,
                    new UUID(-1, 2),
                    new BigDecimal("12345678901234567890.100"),
                    BigInteger.TWO.pow(100),
                    (byte) -1,
                    (short) 2,
                    1.1f,
                    true,
                    new byte[] {1})) {
                echo.setObject(1, value);
                var rows = echo.executeQuery();
                assertThat(rows.next()).isTrue();
                assertThat((Object) rows.getObject("v", value.getClass())).isEqualTo(value);
            }
        }
    }

    @Test
    void largeObjectsAndStreamsAreCopiedAndCutToTheFieldSize() throws SQLException {
        var blob = connection.createBlob();
        blob.setBytes(1, new byte[] {1, 2, 3, 4});
        var clob = connection.createClob();
        clob.setString(1, "abcd");
        try (var echo = connection.prepareStatement("SELECT ?, ?, ?, ?, 12345")) {
            echo.setBlob(1, blob);
            echo.setClob(2, clob);
            echo.setBinaryStream(3, new ByteArrayInputStream(new byte[] {5}));
            echo.setNCharacterStream(4, new StringReader("éé"));
            blob.free();
            echo.setMaxFieldSize(3);
            var rows = echo.executeQuery();

            assertThat(rows.next() && rows.isLast()).isTrue();
            assertThat(rows.getBlob(1).getBytes(1, 9)).containsExactly(1, 2, 3);
            assertThat(rows.getClob(2).getSubString(1, 9)).isEqualTo("abc");
            assertThat(rows.getBytes(3)).containsExactly(5);
            assertThat(List.of(rows.getNString(4), rows.getString(5))).containsExactly("é", "12345");
        }
    }

    @Test
    void whatCannotWorkIsRefused() throws SQLException {
        var rows = statement.executeQuery("SELECT 1");
        List<ThrowingCallable> calls = List.of(
                rows::previous,
                () -> rows.updateInt(1, 1),
                () -> rows.getArray(1),
                () -> connection.prepareCall("x"),
                () -> connection.setSchema("other"),
                () -> connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY),
                () -> statement.execute("BEGIN"),
                () -> statement.addBatch("COMMIT"),
                () -> statement.execute("CREATE TEMP TABLE gone (a)"));

        for (var call : calls) {
            assertThatThrownBy(call).isInstanceOf(SQLFeatureNotSupportedException.class);
            fails("0A000", call);
        }
        fails("25000", connection::commit);
        fails("25000", connection::setSavepoint);
        fails("07001", () -> statement.execute("SELECT ?"));
        fails("07003", () -> statement.addBatch("SELECT 1"));
    }

    @Test
    void aTextThatFailsInItsTransactionLeavesNothing() throws SQLException {
        fails(
                "23505",
                () -> statement.execute("BEGIN; INSERT INTO t(a) VALUES (1); INSERT INTO t(a) VALUES (1); COMMIT"));

        assertThat(select("SELECT count(*) FROM t")).containsExactly("0");
    }

    @Test
    void metadataCopesWithOddNamesAndBrokenViews() throws SQLException {
        statement.execute("""
                CREATE TABLE "o'd%d" (x INT, "y""; --" TEXT NOT NULL, CONSTRAINT [p k] PRIMARY KEY ("y""; --", x));
                CREATE TABLE "o'dxd" (a, b, c CONSTRAINT one REFERENCES T (ID) ON DELETE RESTRICT,
                    CONSTRAINT "t""wo" FOREIGN KEY (a, b) REFERENCES "O'D%D" DEFERRABLE INITIALLY DEFERRED);
                CREATE UNIQUE INDEX "o'i" ON "o'dxd" (a DESC, b + 1) WHERE a > 0;
                CREATE INDEX other ON "o'dxd" (c);
                CREATE TABLE gone (a); CREATE VIEW "o'view" AS SELECT a FROM gone; DROP TABLE gone""");
        var database = connection.getMetaData();

        assertThat(rows(database.getTables(null, null, "o'd\\%d", null), "TABLE_NAME"))
                .containsExactly("o'd%d");
        assertThat(rows(database.getTables("elsewhere", null, null, null))).isEmpty();
        assertThat(rows(database.getColumns(null, null, "o'%", null), "COLUMN_NAME", "TYPE_NAME"))
                .containsExactly("x|INT", "y\"; --|TEXT", "a|BLOB", "b|BLOB", "c|BLOB");
        assertThat(rows(database.getPrimaryKeys(null, null, "o'd%d"), "COLUMN_NAME", "KEY_SEQ", "PK_NAME"))
                .containsExactly("x|2|p k", "y\"; --|1|p k");
        assertThat(rows(
                        database.getImportedKeys(null, null, "o'dxd"),
                        "PKTABLE_NAME",
                        "PKCOLUMN_NAME",
                        "FKCOLUMN_NAME",
                        "FK_NAME",
                        "DELETE_RULE",
                        "DEFERRABILITY"))
                .containsExactly("o'd%d|y\"; --|a|t\"wo|3|5", "o'd%d|x|b|t\"wo|3|5", "t|id|c|one|1|7");
        assertThat(rows(database.getCrossReference(null, null, "t", null, null, "o'dxd"), "FK_NAME"))
                .containsExactly("one");
        assertThat(rows(
                        database.getIndexInfo(null, null, "o'dxd", true, false),
                        "INDEX_NAME",
                        "COLUMN_NAME",
                        "ASC_OR_DESC",
                        "FILTER_CONDITION"))
                .containsExactly("o'i|a|D|a > 0", "o'i|null|A|a > 0");
        assertThat(rows(database.getBestRowIdentifier(null, null, "t", 0, false), "COLUMN_NAME"))
                .containsExactly("id");
        assertThat(rows(database.getBestRowIdentifier(null, null, "o'd%d", 0, false)))
                .isEmpty();
    }

    @Test
    void metadataNamesTheDriverItsTypesAndTheFunctions() throws SQLException {
        var database = connection.getMetaData();
        var driver = DriverManager.getDriver(database.getURL());

        assertThat(database.getDriverVersion()).isEqualTo(driver.getMajorVersion() + "." + driver.getMinorVersion());
        assertThat(rows(database.getTypeInfo(), "DATA_TYPE").stream()
                        .map(Integer::valueOf)
                        .toList())
                .isSorted()
                .contains(Types.BIGINT, Types.BLOB);
        assertThat(rows(database.getFunctions(null, null, "json\\_arr%"), "FUNCTION_NAME"))
                .contains("json_array");
        assertThat(rows(database.getProcedures(null, null, null))).isEmpty();
    }

    private List<String> keys(String sql) throws SQLException {
        assertThat(statement.execute(sql, Statement.RETURN_GENERATED_KEYS)).isFalse();
        return rows(statement.getGeneratedKeys());
    }

    private List<String> select(String sql) throws SQLException {
        try (var query = connection.createStatement()) {
            return rows(query.executeQuery(sql));
        }
    }

    /// Each row with bars between its values: those with these labels, or else all.
    private static List<String> rows(ResultSet rows, String... labels) throws SQLException {
        try (rows) {
            var all = new ArrayList<String>();
            while (rows.next()) {
                var values = new ArrayList<String>();
                for (var label : labels) values.add(rows.getString(label));
                for (int i = 1; labels.length == 0 && i <= rows.getMetaData().getColumnCount(); i++)
                    values.add(rows.getString(i));
                all.add(String.join("|", values));
            }
            return all;
        }
    }

    private static void fails(String state, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        SQLException.class,
                        e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
    }
}
