// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rqlite.it.TestNode;
import org.rqlite.it.history.BankAction;
import org.rqlite.it.history.Fate;
import org.rqlite.it.history.ListAction;
import org.rqlite.testkit.Eventually;

/// One client of the JDBC driver, whose transactions read, decide and write.
///
/// It waits for a leader for longer than any fault lasts, so it must learn the outcome of every commit.
final class TransactionClient implements AutoCloseable {
    private static final Duration BETWEEN = Duration.ofMillis(30);
    private static final String ROW = " WHERE epoch = %d AND n = %d";

    private final int number;
    private final String url;
    private final RandomGenerator random;
    private final AtomicLong unique;
    private final Map<String, Long> outcomes;
    private @Nullable Connection connection;

    private interface Work {
        void run() throws SQLException;
    }

    /// @param outcomes counts the kinds of transaction that have committed, and the SQLStates of the others
    TransactionClient(
            int number, TestCluster cluster, RandomGenerator random, AtomicLong unique, Map<String, Long> outcomes) {
        this.number = number;
        this.random = random;
        this.unique = unique;
        this.outcomes = outcomes;
        var nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, Random.from(random));
        this.url = nodes.stream().map(TestNode::api).collect(Collectors.joining(",", "jdbc:rqlite://", ""))
                + "?failoverTimeout=5m&connectTimeout=2s&followLeader=" + (number % 2 == 0)
                + (cluster.spec().flags().contains("-auth") ? "&user=admin&password=" + Locks.PASSWORD : "");
    }

    /// Runs one transaction.
    void step(Epoch epoch) {
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> transfer(epoch);
            case 3 -> audit(epoch);
            case 4 -> readLists(epoch);
            default -> changeLists(epoch);
        }
        Eventually.pause(BETWEEN);
    }

    /// Writes balances that it has computed itself, so that a lost update changes the sum.
    private void transfer(Epoch epoch) {
        var transfer = new BankAction.Transfer(
                unique.incrementAndGet(),
                random.nextInt(Epoch.ACCOUNTS),
                random.nextInt(Epoch.ACCOUNTS),
                1 + random.nextInt(100));
        var called = System.nanoTime();
        var fate = transaction("transfers", false, () -> {
            add(epoch, transfer.from(), -transfer.amount());
            add(epoch, transfer.to(), transfer.amount());
            update("INSERT INTO ledger VALUES (%d, %d)".formatted(epoch.number(), transfer.id()));
        });
        epoch.bankHistory().ended(number, transfer, called, fate);
    }

    private void add(Epoch epoch, int account, long amount) throws SQLException {
        update("UPDATE account SET balance = " + (balance(epoch, account) + amount)
                + ROW.formatted(epoch.number(), account));
    }

    private long balance(Epoch epoch, int account) throws SQLException {
        return numbers("SELECT balance FROM account" + ROW.formatted(epoch.number(), account))
                .getFirst();
    }

    private void audit(Epoch epoch) {
        var balances = new ArrayList<Long>();
        var ledger = new ArrayList<Long>();
        var called = System.nanoTime();
        var fate = transaction("audits", true, () -> {
            for (var account = 0; account < Epoch.ACCOUNTS; account++) balances.add(balance(epoch, account));
            ledger.addAll(
                    numbers("SELECT coalesce(group_concat(id, ' '), '') FROM ledger WHERE epoch = " + epoch.number()));
        });
        if (fate == Fate.OK) epoch.bankHistory().ended(number, new BankAction.Audit(balances, ledger), called, fate);
    }

    /// Reads all lists in one transaction, and returns whether it could.
    boolean readLists(Epoch epoch) {
        var actions = new ArrayList<ListAction>();
        var called = System.nanoTime();
        var fate = transaction("list reads", true, () -> {
            for (var list = 0; list < Epoch.LISTS; list++) actions.add(read(epoch, list));
        });
        epoch.listHistory().ended(number, actions, called, fate);
        return fate == Fate.OK;
    }

    private void changeLists(Epoch epoch) {
        var actions = new ArrayList<ListAction>();
        var called = System.nanoTime();
        var fate = transaction("list changes", false, () -> {
            for (var left = 2 + random.nextInt(4); left > 0; left--) {
                var list = random.nextInt(Epoch.LISTS);
                switch (random.nextInt(7)) {
                    case 0, 1, 2 -> actions.add(read(epoch, list));
                    case 3 -> { // whoever reads this value finds that nobody has appended it
                        var savepoint = connection().setSavepoint();
                        append(epoch, new ListAction.Append(list, unique.incrementAndGet()));
                        connection().rollback(savepoint);
                    }
                    default -> {
                        var append = new ListAction.Append(list, unique.incrementAndGet());
                        actions.add(append);
                        append(epoch, append);
                    }
                }
            }
        });
        epoch.listHistory().ended(number, actions, called, fate);
    }

    private ListAction read(Epoch epoch, int list) throws SQLException {
        return new ListAction.Read(list, numbers("SELECT items FROM list" + ROW.formatted(epoch.number(), list)));
    }

    private void append(Epoch epoch, ListAction.Append append) throws SQLException {
        update("UPDATE list SET items = items || ' " + append.value() + "'"
                + ROW.formatted(epoch.number(), append.list()));
    }

    private Fate transaction(String kind, boolean readOnly, Work work) {
        try {
            connection().setReadOnly(readOnly);
            work.run();
            connection().commit();
            outcomes.merge(kind, 1L, Long::sum);
            return Fate.OK;
        } catch (SQLException e) {
            if (e.getSQLState().matches("08007|2.*|3.*|42.*")) throw new AssertionError("no fault explains this", e);
            outcomes.merge(e.getSQLState(), 1L, Long::sum);
            rollback();
            return Fate.FAILED;
        }
    }

    private void rollback() {
        try {
            if (connection != null) connection.rollback();
        } catch (SQLException e) {
            throw new AssertionError("a rollback cannot fail", e);
        }
    }

    private Connection connection() throws SQLException {
        if (connection == null) {
            connection = DriverManager.getConnection(url);
            connection.setAutoCommit(false);
        }
        return connection;
    }

    private void update(String sql) throws SQLException {
        try (var statement = connection().createStatement()) {
            if (statement.executeUpdate(sql) != 1) throw new AssertionError("not one row: " + sql);
        }
    }

    private List<Long> numbers(String sql) throws SQLException {
        try (var statement = connection().createStatement();
                var rows = statement.executeQuery(sql)) {
            if (!rows.next()) throw new AssertionError("no row: " + sql);
            return Arrays.stream(rows.getString(1).split(" ", -1))
                    .filter(word -> !word.isEmpty())
                    .map(Long::valueOf)
                    .toList();
        }
    }

    @Override
    public void close() {
        try {
            if (connection != null) connection.close();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}
