// SPDX-License-Identifier: Apache-2.0
package com.example.journal;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.rqlite.embedded.EmbeddedNode;

/// Three copies of this program share a journal, and each writes to it until Enter is pressed. Kill any one copy: the
/// program has no code for that, and still the others go on and each entry is there once. A copy that is left
/// alone has no majority, so its next call ends with an `SQLException` after 30 seconds.
public final class Journal {
    private Journal() {}

    public static void main(String[] arguments) throws SQLException, InterruptedException {
        if (arguments.length == 0) throw new IllegalArgumentException("usage: Journal 1|2|3 [HOST:PORT,...]");
        var copy = arguments[0];
        var members = (arguments.length > 1 ? arguments[1] : "localhost:4002,localhost:4004,localhost:4006").split(",");

        try (var node = EmbeddedNode.builder(Path.of("data", copy))
                .nodeId(copy)
                .raftAddress(members[Integer.parseInt(copy) - 1])
                .join(members)
                .bootstrapExpect(members.length)
                .start()) {
            node.awaitReady(Duration.ofMinutes(5));
            writeUntilEnter(node, copy);
        }
    }

    private static void writeUntilEnter(EmbeddedNode node, String copy) throws SQLException, InterruptedException {
        var enter = new CountDownLatch(1);
        Thread.startVirtualThread(() -> {
            IO.readln();
            enter.countDown();
        });
        try (var connection = node.dataSource().getConnection();
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS journal (author TEXT, entry INTEGER)");
            var entry = entriesByAuthor(connection).getOrDefault(copy, 0);
            while (!enter.await(200, TimeUnit.MILLISECONDS)) {
                write(connection, copy, ++entry);
                var role = node.isLeader() ? "leader" : "follower";
                IO.println(role + " " + copy + " wrote entry " + entry + " and sees " + entriesByAuthor(connection));
            }
        }
    }

    private static void write(Connection connection, String author, int entry) throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO journal VALUES (?, ?)")) {
            insert.setString(1, author);
            insert.setInt(2, entry);
            insert.executeUpdate();
        }
    }

    private static Map<String, Integer> entriesByAuthor(Connection connection) throws SQLException {
        var entries = new TreeMap<String, Integer>();
        try (var query = connection.prepareStatement("SELECT author, count(*) FROM journal GROUP BY author");
                var rows = query.executeQuery()) {
            while (rows.next()) entries.put(rows.getString(1), rows.getInt(2));
        }
        return entries;
    }
}
