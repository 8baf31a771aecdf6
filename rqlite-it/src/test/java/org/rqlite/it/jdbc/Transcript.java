// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Makes the same JDBC calls on any URL, and prints each with its outcome: a name, a tab and a text.
///
/// [SameAsSqliteJdbcIT] compiles it for Java 17, so it uses nothing newer and, of the tests, only [Accessors].
@SuppressWarnings("JavaUtilDate")
final class Transcript {
    private static final List<String> TYPES = List.of(
            "INTEGER",
            "TINYINT",
            "SMALLINT",
            "BIGINT",
            "BOOLEAN",
            "REAL",
            "DOUBLE",
            "FLOAT",
            "NUMERIC",
            "DECIMAL(10,2)",
            "TEXT",
            "VARCHAR(20)",
            "CHAR(3)",
            "CLOB",
            "BLOB",
            "BINARY",
            "DATE",
            "TIME",
            "DATETIME",
            "TIMESTAMP",
            "");

    private static final List<String> CHANGES = List.of(
            "INSERT INTO x(a) VALUES (?)",
            "INSERT OR FAIL INTO x(a) VALUES (? + 20), (?)",
            "REPLACE INTO x(a) VALUES (?)",
            "UPDATE x SET a = a + 1 WHERE a > ?",
            "DELETE FROM x WHERE a = ?",
            "CREATE TABLE x? (a)",
            "DROP TABLE x?");

    private final Connection connection;
    private final Map<String, String> lines = new LinkedHashMap<>();

    private interface Step {
        Object run() throws Exception;
    }

    private interface Use {
        Object run(Statement statement) throws SQLException;
    }

    private Transcript(Connection connection) {
        this.connection = connection;
    }

    public static void main(String[] arguments) throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone("America/St_Johns"));
        try (var connection = DriverManager.getConnection(arguments[0])) {
            var transcript = new Transcript(connection);
            transcript.lines.put("java", String.valueOf(Runtime.version().feature()));
            transcript.metadata();
            transcript.values();
            transcript.statements();
            transcript.keys();
            transcript.errors();
            transcript.transactions();
            var text = new StringBuilder();
            transcript.lines.forEach((name, outcome) -> text.append(name + "\t" + outcome + "\n"));
            Files.writeString(Path.of(arguments[1]), text);
        }
    }

    private void transactions() throws SQLException {
        execute("CREATE TABLE x (id INTEGER PRIMARY KEY, a UNIQUE)");
        connection.setAutoCommit(false);
        var random = new Random(1);
        var savepoints = new ArrayList<Savepoint>();
        for (int step = 0; step < 150; step++) {
            int choice = random.nextInt(12);
            int value = random.nextInt(12);
            String sql = CHANGES.get(random.nextInt(CHANGES.size())).replace("?", String.valueOf(value));
            if (choice == 0) connection.commit();
            if (choice == 1) connection.rollback();
            if (choice <= 1) savepoints.clear();
            if (choice == 2) savepoints.add(connection.setSavepoint());
            if (choice == 3) savepoints.add(connection.setSavepoint("named" + step));
            if ((choice == 4 || choice == 5) && !savepoints.isEmpty()) {
                int index = value % savepoints.size();
                if (choice == 4) connection.rollback(savepoints.get(index));
                else connection.releaseSavepoint(savepoints.get(index));
                savepoints
                        .subList(choice == 4 ? index + 1 : index, savepoints.size())
                        .clear();
            }
            if (choice > 5) use("transaction " + step + " " + sql, s -> s.execute(sql));
            note("transaction " + step, () -> select("SELECT *, (SELECT count(*) FROM sqlite_schema) FROM x"));
        }
        connection.setAutoCommit(true);
        note("after the transactions", () -> select("SELECT * FROM x"));
    }

    private void note(String name, Step step) {
        String outcome;
        try {
            outcome = show(step.run());
        } catch (SQLException e) {
            outcome = "error " + e.getErrorCode();
        } catch (Exception e) {
            outcome = e.getCause() instanceof SQLException
                    ? "error 0"
                    : "error " + e.getClass().getSimpleName();
        }
        lines.putIfAbsent(name.replaceAll("\\p{Cntrl}", "~"), outcome.replaceAll("\\p{Cntrl}", "~"));
    }

    private static String show(Object value) throws SQLException, IOException {
        if (value instanceof byte[] bytes) return "x" + HexFormat.of().formatHex(bytes);
        if (value instanceof int[] counts) return Arrays.toString(counts);
        if (value instanceof long[] counts) return Arrays.toString(counts);
        if (value instanceof InputStream stream) return show(stream.readAllBytes());
        if (value instanceof Clob clob) return show(clob.getCharacterStream());
        if (value instanceof Blob blob) return show(blob.getBinaryStream());
        if (value instanceof Reader reader) {
            var text = new StringWriter();
            reader.transferTo(text);
            return text.toString();
        }
        if (value instanceof Timestamp stamp) return stamp.toInstant().toString();
        if (value instanceof java.util.Date date)
            return Instant.ofEpochMilli(date.getTime()).toString();
        if (value instanceof ResultSet rows) return table(rows);
        return value instanceof Number ? value.getClass().getSimpleName() + " " + value : String.valueOf(value);
    }

    private static String table(ResultSet rows) throws SQLException {
        try (rows) {
            var text = new StringBuilder();
            while (rows.next()) {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++)
                    text.append(i == 1 ? "(" : ",").append(rows.getString(i));
                text.append(")");
            }
            return text.toString();
        }
    }

    private void execute(String... texts) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var sql : texts) statement.execute(sql);
        }
    }

    private String select(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return table(statement.executeQuery(sql));
        }
    }

    private void use(String name, Use use) throws SQLException {
        try (var statement = connection.createStatement()) {
            note(name, () -> use.run(statement));
        }
    }

    /// Each setter into each type of column, and each getter from what that has stored.
    private void values() throws SQLException {
        int count = TYPES.size();
        execute("CREATE TABLE v (" + forEachColumn("c%d %s") + ")");
        try (var insert = connection.prepareStatement(
                "INSERT INTO v VALUES (" + forEachColumn("?") + ") RETURNING " + forEachColumn("quote(c%d)"))) {
            Accessors.setters()
                    .forEach((name, setter) -> note("set " + name, () -> {
                        for (int i = 1; i <= count; i++) setter.set(insert, i);
                        return insert.executeQuery();
                    }));
        }
        // the rows that both drivers have stored alike
        execute(
                "DELETE FROM v WHERE c20 = '12' OR c20 = 12 OR c20 = '1' OR c20 IS NULL",
                "INSERT INTO v DEFAULT VALUES");
        String all = "SELECT *, " + forEachColumn("quote(c%d)") + " FROM v";
        for (var getter : Accessors.getters().entrySet()) {
            try (var statement = connection.createStatement();
                    var rows = statement.executeQuery(all)) {
                while (rows.next()) {
                    for (int i = 1; i <= count; i++) {
                        int column = i;
                        note(
                                "get " + getter.getKey() + " " + rows.getString(count + i),
                                () -> getter.getValue().get(rows, column));
                    }
                }
            }
        }
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(all)) {
            while (rows.next()) {
                for (int i = 1; i <= count; i++) {
                    Object value = rows.getObject(i);
                    describe(
                            TYPES.get(i - 1) + " with "
                                    + (value == null ? "null" : value.getClass().getSimpleName()),
                            rows.getMetaData(),
                            i);
                }
            }
        }
    }

    private static String forEachColumn(String format) {
        return IntStream.range(0, TYPES.size())
                .mapToObj(i -> String.format(format, i, TYPES.get(i)))
                .collect(Collectors.joining(","));
    }

    private void describe(String name, ResultSetMetaData columns, int i) {
        note("type of " + name, () -> JDBCType.valueOf(columns.getColumnType(i)));
        note(
                "column " + name,
                () -> List.of(
                        columns.getColumnLabel(i),
                        columns.getColumnName(i),
                        columns.getTableName(i),
                        columns.getColumnTypeName(i),
                        columns.getPrecision(i),
                        columns.getScale(i)));
        note("class of " + name, () -> columns.getColumnClassName(i));
    }

    private void statements() throws SQLException {
        execute("CREATE TABLE s (id INTEGER PRIMARY KEY, a TEXT UNIQUE)");
        for (var sql : List.of(
                "INSERT INTO s(a) VALUES ('a'), ('b'), ('c')",
                "UPDATE s SET a = a || ';'",
                "UPDATE s SET a = 1 WHERE 0",
                "SELECT * FROM s",
                "SELECT * FROM s WHERE 0",
                "/* ; */ WITH c(n) AS (VALUES (1)) SELECT n FROM c; -- ?",
                "WITH c AS (SELECT 'd') INSERT INTO s(a) SELECT * FROM c",
                "DELETE FROM s WHERE a = 'd' RETURNING id, a",
                "PRAGMA user_version",
                "CREATE TRIGGER g AFTER DELETE ON s BEGIN SELECT CASE WHEN 1 THEN 2 END; SELECT 2; END;",
                "SELECT 1; SELECT 2")) {
            use(
                    "execute " + sql,
                    s -> s.execute(sql)
                            ? s.getUpdateCount() + table(s.getResultSet())
                            : s.getUpdateCount() + " " + s.getResultSet());
        }
        use("update of two", s -> s.executeUpdate("INSERT INTO s(a) VALUES ('e'); INSERT INTO s(a) VALUES ('f')"));
        use(
                "update with a transaction",
                s -> s.executeUpdate("BEGIN; DELETE FROM s WHERE a = 'f'; COMMIT")
                        + select("SELECT a FROM s ORDER BY id"));
        use("update with a query", s -> s.executeUpdate("SELECT 1"));
        execute("CREATE TABLE q AS SELECT 1");
        use("query with an update", s -> s.executeQuery("DELETE FROM q"));
        note("after the query with an update", () -> select("SELECT * FROM q"));
        use("large update", s -> s.executeLargeUpdate("UPDATE s SET a = a"));
        use("more results", s -> List.of(s.execute("SELECT 1"), s.getMoreResults(), s.getUpdateCount()));
        use("limit of rows", s -> {
            s.setMaxRows(2);
            return s.getMaxRows() + table(s.executeQuery("SELECT id FROM s ORDER BY id"));
        });
        use("negative limit", s -> {
            s.setMaxRows(-1);
            return "accepted";
        });
        use("cursor", s -> {
            var rows = s.executeQuery("SELECT 1 AS One UNION ALL SELECT 2");
            return List.of(
                    rows.isBeforeFirst(),
                    rows.getRow(),
                    rows.next(),
                    rows.isFirst(),
                    rows.getRow(),
                    rows.getInt("oNE"),
                    rows.next(),
                    rows.getRow(),
                    rows.isAfterLast(),
                    rows.next(),
                    rows.isAfterLast(),
                    rows.next());
        });
        use("unknown label", s -> s.executeQuery("SELECT 1").findColumn("x"));
        use("getter before next", s -> s.executeQuery("SELECT 1").getInt(1));
        use("next execution closes", s -> {
            var rows = s.executeQuery("SELECT 1");
            s.execute("SELECT 2");
            return rows.getStatement() == null;
        });
        use("close on completion", s -> {
            s.closeOnCompletion();
            s.executeQuery("SELECT 1").close();
            return s.isClosed();
        });
        use("expressions", s -> {
            var columns = s.executeQuery("SELECT 1, 1.5, 'a', x'01', NULL, id AS other FROM s")
                    .getMetaData();
            for (int i = 1; i <= 6; i++) describe("expression " + i, columns, i);
            return columns.getColumnCount();
        });
        use("batch", s -> {
            s.addBatch("DELETE FROM s");
            s.clearBatch();
            s.addBatch("INSERT INTO s(a) VALUES ('g'), ('h')");
            s.addBatch("DELETE FROM s WHERE a = 'g'");
            return Arrays.toString(s.executeBatch()) + Arrays.toString(s.executeLargeBatch());
        });
        try (var insert = connection.prepareStatement("INSERT INTO s(a) VALUES (?)")) {
            for (var values : List.of(List.of("i", "j"), List.of("k", "i", "l"))) {
                for (var value : values) {
                    insert.setString(1, value);
                    insert.addBatch();
                }
                note("prepared batch " + values, insert::executeLargeBatch);
            }
        }
        note("after the batches", () -> select("SELECT * FROM s ORDER BY id"));
        for (var sql : List.of(
                "SELECT ?, '?', ? -- ?", "SELECT ?3, ?, ?1", "SELECT :a, @b, :a, $c, ?", "SELECT 1 AS [?], 2 AS a$b")) {
            try (var query = connection.prepareStatement(sql)) {
                int count = query.getParameterMetaData().getParameterCount();
                note(
                        "columns before " + sql,
                        () -> query.getMetaData().getColumnCount()
                                + query.getMetaData().getColumnName(1));
                for (int i = 1; i <= count; i++) query.setInt(i, 10 * i);
                note("parameters " + sql, () -> count + table(query.executeQuery()));
            }
        }
        try (var query = connection.prepareStatement("SELECT ?")) {
            note("parameter without a value", query::executeQuery);
            note("text for a prepared statement", () -> query.executeQuery("SELECT 1"));
        }
    }

    private void keys() throws SQLException {
        execute("CREATE TABLE k (id INTEGER PRIMARY KEY, a UNIQUE)");
        for (var sql : List.of(
                "INSERT INTO k(a) VALUES (1)",
                "insert into k values (70, 2); -- end",
                "INSERT INTO k DEFAULT VALUES",
                "REPLACE INTO k(a) VALUES (1)",
                "INSERT INTO k(a) SELECT 3",
                "INSERT INTO k(a) VALUES (4), (5)",
                "INSERT OR IGNORE INTO k(a) VALUES (1)",
                "INSERT INTO k(a) VALUES (2) ON CONFLICT DO UPDATE SET a = 6")) {
            try (var insert = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
                note(
                        "keys " + sql,
                        () -> insert.executeUpdate()
                                + table(insert.getGeneratedKeys())
                                + select("SELECT last_insert_rowid()"));
            }
        }
        use(
                "keys that nobody asked for",
                s -> s.executeUpdate("INSERT INTO k(a) VALUES (7)")
                        + s.getGeneratedKeys().getMetaData().getColumnName(1)
                        + table(s.getGeneratedKeys()));
        use(
                "keys by name",
                s -> s.executeUpdate("INSERT INTO k(a) VALUES (8)", new String[] {"id"}) + table(s.getGeneratedKeys()));
    }

    private void errors() throws SQLException {
        execute(
                "PRAGMA foreign_keys = ON",
                "CREATE TABLE e (id INTEGER PRIMARY KEY, a UNIQUE NOT NULL CHECK (a > 0), p REFERENCES e)",
                "INSERT INTO e VALUES (1, 1, NULL)");
        for (var sql : List.of(
                "SELEC 1",
                "SELECT 'open",
                "SELECT * FROM nothing",
                "SELECT nothing",
                "CREATE TABLE e (a)",
                "INSERT INTO e VALUES (1, 2, NULL)",
                "INSERT INTO e VALUES (2, 1, NULL)",
                "INSERT INTO e VALUES (2, NULL, NULL)",
                "INSERT INTO e VALUES (2, 0, NULL)",
                "INSERT INTO e VALUES (2, 2, 9)",
                "INSERT INTO e VALUES (2, 2, 9) RETURNING id",
                "INSERT INTO e VALUES ('a', 2, NULL)",
                "SELECT abs(-9223372036854775807 - 1)",
                "SELECT zeroblob(2000000000)")) {
            use("error " + sql, s -> s.execute(sql));
        }
        use("error at a later row", s -> {
            var rows = s.executeQuery("SELECT json(column1) FROM (VALUES ('1'), ('{'))");
            note("row before the error", () -> rows.next() + rows.getString(1));
            return rows.next();
        });
        note("after the errors", () -> select("SELECT * FROM e"));
    }

    private void metadata() throws Exception {
        execute(
                "CREATE TABLE m_parent (id INTEGER PRIMARY KEY AUTOINCREMENT, name VARCHAR(20) NOT NULL DEFAULT 'x' UNIQUE, next INT AS (id + 1), price DECIMAL(10,2), picture BLOB, anything)",
                "CREATE TABLE m_child (a TEXT, b INT, p INT, CONSTRAINT pk PRIMARY KEY (b, a), CONSTRAINT fk FOREIGN KEY (p) REFERENCES m_parent (id) ON DELETE CASCADE ON UPDATE SET NULL)",
                "CREATE INDEX m_index ON m_child (p, a)",
                "CREATE VIEW m_view AS SELECT id FROM m_parent",
                "CREATE TABLE mxparent (a TEXT)");
        DatabaseMetaData database = connection.getMetaData();
        for (Method method : DatabaseMetaData.class.getMethods()) {
            if (method.getParameterCount() == 0
                    && (method.getReturnType().isPrimitive() || method.getReturnType() == String.class)) {
                note("database " + method.getName(), () -> method.invoke(database));
            }
        }
        list("catalogs", database.getCatalogs());
        list("schemas", database.getSchemas());
        list("table types", database.getTableTypes());
        list("tables", database.getTables(null, null, "m%", null));
        list("escaped tables", database.getTables(null, "%", "m\\_parent", new String[] {"TABLE"}));
        list("views", database.getTables("", "", null, new String[] {"VIEW"}));
        list("columns", database.getColumns(null, null, "m\\_%", "%"));
        list("some columns", database.getColumns(null, null, "M_CHILD", "b"));
        list("primary key", database.getPrimaryKeys(null, null, "m_child"));
        list("rowid key", database.getPrimaryKeys(null, null, "m_parent"));
        list("imported", database.getImportedKeys(null, null, "m_child"));
        list("exported", database.getExportedKeys(null, null, "m_parent"));
        list("cross", database.getCrossReference(null, null, "m_parent", null, null, "m_child"));
        list("indexes", database.getIndexInfo(null, null, "m_child", false, false));
        list("unique indexes", database.getIndexInfo(null, null, "m_parent", true, false));
    }

    /// One line for each column, so that a difference in one hides none in another.
    private void list(String name, ResultSet rows) throws SQLException {
        try (rows) {
            var columns = new LinkedHashMap<String, List<String>>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++)
                columns.put(rows.getMetaData().getColumnLabel(i), new ArrayList<>());
            note("list " + name, columns::keySet);
            while (rows.next()) {
                for (var column : columns.entrySet()) column.getValue().add(rows.getString(column.getKey()));
            }
            columns.forEach((label, values) -> note("list " + name + " " + label, () -> values));
        }
    }
}
