// SPDX-License-Identifier: Apache-2.0
package org.rqlite.bench;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/// Compares the JDBC driver with raw HTTP, and writes with keys with those without, at the leader of a real cluster.
///
/// The clients of a comparison take turns in short rounds, so that a drift of the machine meets them alike.
public final class DriverLoad {
    private static final String READ = "SELECT id, name, age FROM people WHERE id = ?";
    private static final String INSERT = "INSERT INTO people (name, age) VALUES (?, ?)";
    private static final String READ_BODY = "{\"statements\":[{\"sql\":\"" + READ + "\",\"args\":[1]}]}";
    private static final String INSERT_BODY = "{\"statements\":[{\"sql\":\"" + INSERT + "\",\"args\":[\"fiona\",20]}]}";
    private static final int CLIENTS = 64;

    private final int port;
    private final int warmRounds;
    private final int rounds;
    private final long roundNanos;

    /// One thread for each call, which it repeats.
    record Contender(String name, List<Callable<?>> calls) {
        Contender(String name, Callable<?> call) {
            this(name, List.of(call));
        }
    }

    DriverLoad(int[] arguments) {
        port = arguments[0];
        warmRounds = arguments[1];
        rounds = arguments[2];
        roundNanos = arguments[3] * 1_000_000L;
    }

    /// Prints the figures.
    ///
    /// @param arguments the leader's port on loopback, rounds to warm up and to measure, their milliseconds
    /// @throws Exception if a call fails
    public static void main(String[] arguments) throws Exception {
        var load = new DriverLoad(
                Arrays.stream(arguments).mapToInt(Integer::parseInt).toArray());
        load.inserts();
        load.reads("weak");
        load.reads("linearizable");
        load.keys();
    }

    private Connection connect(String level) throws SQLException {
        return DriverManager.getConnection("jdbc:rqlite://127.0.0.1:" + port + "?level=" + level);
    }

    private void inserts() throws Exception {
        try (var connection = connect("weak");
                var create = connection.createStatement();
                var raw = new RawClient(port, true)) {
            create.execute("CREATE TABLE people (id INTEGER PRIMARY KEY, name TEXT, age INTEGER)");
            Callable<?> driver = () -> {
                try (var insert = connection.prepareStatement(INSERT)) {
                    insert.setString(1, "fiona");
                    insert.setInt(2, 20);
                    return insert.executeUpdate();
                }
            };
            compare(
                    "insert",
                    List.of(
                            new Contender("raw socket", () -> raw.post("?level=weak", INSERT_BODY)),
                            new Contender("driver", driver)));
        }
    }

    private void reads(String level) throws Exception {
        var query = "?level=" + level;
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/db/statements" + query))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(READ_BODY))
                .build();
        try (var connection = connect(level);
                var raw = new RawClient(port, true);
                var http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            Callable<?> driver = () -> {
                try (var select = connection.prepareStatement(READ)) {
                    select.setInt(1, 1);
                    try (var rows = select.executeQuery()) {
                        if (!rows.next()) throw new SQLException("no row");
                        return rows.getLong(1) + rows.getString(2).length() + rows.getInt(3);
                    }
                }
            };
            compare(
                    "point read, " + level,
                    List.of(
                            new Contender("raw socket", () -> raw.post(query, READ_BODY)),
                            new Contender("driver", driver),
                            new Contender(
                                    "JDK HttpClient", () -> http.send(request, HttpResponse.BodyHandlers.ofString()))));
        }
    }

    private void keys() throws Exception {
        var clients = new ArrayList<RawClient>();
        try {
            var contenders = new ArrayList<Contender>();
            for (var keyed : List.of(false, true)) {
                var calls = new ArrayList<Callable<?>>();
                for (var i = 0; i < CLIENTS; i++) {
                    var raw = new RawClient(port, keyed);
                    clients.add(raw);
                    calls.add(() -> raw.post("", INSERT_BODY));
                }
                contenders.add(new Contender(keyed ? "with keys" : "without keys", calls));
            }
            compare("insert, " + CLIENTS + " clients", contenders);
        } finally {
            for (var client : clients) client.close();
        }
    }

    /// The cost of each is the median of its rounds, each against the same round of the first contender.
    void compare(String what, List<Contender> contenders) throws Exception {
        var rates = new double[contenders.size()][rounds];
        for (var round = -warmRounds; round < rounds; round++) {
            for (var turn = 0; turn < contenders.size(); turn++) {
                var which = Math.floorMod(round + turn, contenders.size());
                var rate = callsPerSecond(contenders.get(which));
                if (round >= 0) rates[which][round] = rate;
            }
        }
        for (var i = 0; i < contenders.size(); i++) {
            var own = rates[i];
            var rate = Arrays.stream(own).sorted().toArray()[rounds / 2];
            var costs = IntStream.range(0, rounds)
                    .mapToDouble(round -> rates[0][round] / own[round])
                    .sorted()
                    .toArray();
            var micros = 1e6 * contenders.get(i).calls().size() / rate;
            System.out.printf(
                    Locale.ROOT,
                    "%-26s %-17s %7.0f calls/s %7.0f us  cost %.2f (%.2f to %.2f)%n",
                    what,
                    contenders.get(i).name(),
                    rate,
                    micros,
                    costs[rounds / 2],
                    costs[0],
                    costs[rounds - 1]);
        }
    }

    private double callsPerSecond(Contender contender) throws InterruptedException, ExecutionException {
        var start = System.nanoTime();
        var loops = new ArrayList<Callable<Long>>();
        for (var call : contender.calls()) {
            loops.add(() -> {
                long count = 0;
                for (; count == 0 || System.nanoTime() - start < roundNanos; count++) call.call();
                return count;
            });
        }
        try (var threads = Executors.newFixedThreadPool(loops.size())) {
            long all = 0;
            for (var loop : threads.invokeAll(loops)) all += loop.get();
            return all * 1e9 / (System.nanoTime() - start);
        }
    }
}
