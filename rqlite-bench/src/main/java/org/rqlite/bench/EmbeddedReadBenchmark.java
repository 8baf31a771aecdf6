// SPDX-License-Identifier: Apache-2.0
package org.rqlite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.rqlite.embedded.EmbeddedNode;

/// A read by primary key through a prepared statement, on an embedded node and on sqlite-jdbc with a local file.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 2, jvmArgs = "--enable-native-access=ALL-UNNAMED") // an application's JVM, without a server's options
public class EmbeddedReadBenchmark {
    private static final int ROWS = 100_000;

    /// `sqlite` with a WAL, as a node has one, or the level of the embedded node's reads.
    @Param({"sqlite", "none", "linearizable"})
    public String way = "";

    private Path directory;
    private EmbeddedNode node;
    private Connection connection;
    private PreparedStatement read;
    private int id;

    /// Makes the table.
    @Setup
    public void open() throws IOException, SQLException {
        directory = Files.createTempDirectory("embedded-read");
        if (way.equals("sqlite")) {
            connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("db") + "?journal_mode=WAL");
        } else {
            node = EmbeddedNode.start(directory);
            connection = node.dataSource("level=" + way).getConnection();
        }
        try (var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (id INTEGER PRIMARY KEY, name TEXT, age INTEGER)");
            statement.execute("WITH RECURSIVE n(i) AS (VALUES (0) UNION ALL SELECT i + 1 FROM n LIMIT " + ROWS
                    + ") INSERT INTO t SELECT i, 'name ' || i, i % 90 FROM n");
        }
        read = connection.prepareStatement("SELECT name, age FROM t WHERE id = ?");
    }

    /// Reads both values of one row.
    @Benchmark
    public int pointRead() throws SQLException {
        id = (id + 7919) % ROWS;
        read.setInt(1, id);
        try (var rows = read.executeQuery()) {
            if (!rows.next()) throw new IllegalStateException("row " + id + " is missing");
            return rows.getString(1).length() + rows.getInt(2);
        }
    }

    /// Deletes the database.
    @TearDown
    public void close() throws IOException, SQLException {
        connection.close();
        if (node != null) node.close();
        TemporaryDatabase.delete(directory);
    }
}
