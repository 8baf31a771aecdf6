// SPDX-License-Identifier: Apache-2.0
package org.rqlite.bench;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import org.rqlite.bench.DriverLoad.Contender;

/// Transfers between random accounts through JDBC: read two rows, update both, commit. Several databases take turns.
public final class TransactionLoad {
    private static final int ACCOUNTS = 1000;
    private static final int CLIENTS = 16;

    private final String url;
    private final String name;
    private final List<Connection> connections = new ArrayList<>();
    private final LongAdder conflicts = new LongAdder();
    private final LongAdder commits = new LongAdder();

    private TransactionLoad(String url) {
        this.url = url;
        name = url.split(":", 3)[1];
    }

    /// Prints the figures.
    ///
    /// @param arguments rounds to warm up and to measure, their milliseconds, then JDBC URLs
    /// @throws Exception if a call fails, or money is lost
    public static void main(String[] arguments) throws Exception {
        var rounds = new DriverLoad(new int[] {
            0, Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2])
        });
        var loads = Arrays.stream(arguments).skip(3).map(TransactionLoad::new).toList();
        var contenders = new ArrayList<Contender>();
        for (var load : loads) contenders.addAll(load.contenders());
        rounds.compare("transactions", contenders);
        for (var load : loads) load.end();
    }

    private List<Contender> contenders() throws SQLException {
        var plain = connect();
        try (var statement = plain.createStatement()) {
            statement.execute("CREATE TABLE account (id INTEGER PRIMARY KEY, balance INTEGER NOT NULL)");
            statement.execute("CREATE TABLE event (n INTEGER)");
            statement.execute("WITH RECURSIVE c(x) AS (VALUES(0) UNION ALL SELECT x + 1 FROM c WHERE x < "
                    + (ACCOUNTS - 1) + ") INSERT INTO account SELECT x, 0 FROM c");
        }
        var insert = plain.prepareStatement("INSERT INTO event VALUES (1)");
        var clients = new ArrayList<Callable<?>>();
        for (var i = 0; i < CLIENTS; i++) {
            var connection = connect();
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            connection.setAutoCommit(false);
            clients.add(() -> transfer(connection));
        }
        return List.of(
                new Contender(name + " INSERT", insert::executeUpdate),
                new Contender(name + " x1", clients.getFirst()),
                new Contender(name + " x" + CLIENTS, clients));
    }

    private Connection connect() throws SQLException {
        connections.add(DriverManager.getConnection(url));
        return connections.getLast();
    }

    private boolean transfer(Connection connection) throws SQLException {
        // in the order of their ids, or PostgreSQL would wait a second for each deadlock
        var ids = ThreadLocalRandom.current()
                .ints(0, ACCOUNTS)
                .distinct()
                .limit(2)
                .sorted()
                .toArray();
        while (true) {
            try {
                var first = balance(connection, ids[0]);
                var second = balance(connection, ids[1]);
                update(connection, ids[0], first - 1);
                update(connection, ids[1], second + 1);
                connection.commit();
                commits.increment();
                return true;
            } catch (SQLException e) {
                if (!"40001".equals(e.getSQLState())) throw e;
                conflicts.increment();
                connection.rollback();
            }
        }
    }

    private static long balance(Connection connection, int id) throws SQLException {
        try (var select = connection.prepareStatement("SELECT balance FROM account WHERE id = ?")) {
            select.setInt(1, id);
            try (var rows = select.executeQuery()) {
                if (!rows.next()) throw new SQLException("no account " + id);
                return rows.getLong(1);
            }
        }
    }

    private static void update(Connection connection, int id, long balance) throws SQLException {
        try (var update = connection.prepareStatement("UPDATE account SET balance = ? WHERE id = ?")) {
            update.setLong(1, balance);
            update.setInt(2, id);
            update.executeUpdate();
        }
    }

    private void end() throws SQLException {
        try (var statement = connections.getFirst().createStatement();
                var sum = statement.executeQuery("SELECT sum(balance) FROM account")) {
            if (!sum.next() || sum.getLong(1) != 0) throw new SQLException(name + " has lost an update");
        }
        System.out.println(name + ": " + commits + " commits, " + conflicts + " conflicts, and the balances add up");
        for (var connection : connections) connection.close();
    }
}
