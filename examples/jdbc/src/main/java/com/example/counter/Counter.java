// SPDX-License-Identifier: Apache-2.0
package com.example.counter;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/// Increments a counter from four threads until Enter is pressed. Kill the leader meanwhile: this program has no code
/// for that, and still each increment counts once.
public final class Counter {
    private static final int THREADS = 4;

    private final DataSource database;
    private final AtomicLong increments = new AtomicLong();
    private volatile boolean stopped;

    private Counter(DataSource database) {
        this.database = database;
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 1) throw new IllegalArgumentException("usage: Counter jdbc:rqlite://HOST:PORT,...");
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[0]);
            pool.setMaximumPoolSize(THREADS);
            new Counter(pool).run();
        }
    }

    private void run() throws Exception {
        var id = create();
        System.out.println("counting on Java " + Runtime.version().feature() + "; press Enter to stop");
        var threads = Executors.newFixedThreadPool(THREADS);
        var work = new ArrayList<Future<?>>();
        for (var i = 0; i < THREADS; i++) work.add(threads.submit(() -> count(id)));
        threads.shutdown();
        System.in.read();
        stopped = true;
        for (var one : work) one.get(); // throws if a thread has seen an error
        System.out.println(increments + " increments, and the counter is at " + read(id));
    }

    private long create() throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS counters (id INTEGER PRIMARY KEY, value INTEGER)");
            var created = statement.executeQuery("INSERT INTO counters (value) VALUES (0) RETURNING id");
            created.next();
            return created.getLong("id");
        }
    }

    private long count(long id) throws SQLException {
        long done = 0;
        do {
            try (var connection = database.getConnection();
                    var update = connection.prepareStatement("UPDATE counters SET value = value + 1 WHERE id = ?")) {
                update.setLong(1, id);
                done += update.executeUpdate();
            }
            var all = increments.incrementAndGet();
            if (all % 100 == 0) System.out.println(all);
        } while (!stopped);
        return done;
    }

    private long read(long id) throws SQLException {
        try (var connection = database.getConnection();
                var query = connection.prepareStatement("SELECT value FROM counters WHERE id = ?")) {
            query.setLong(1, id);
            var rows = query.executeQuery();
            rows.next();
            return rows.getLong("value");
        }
    }
}
