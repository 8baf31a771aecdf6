// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// An application that starts and closes nodes, and fails if its JVM is not as before. It needs a JVM of its own,
/// because libraries do most of their harm when they are first used.
final class HostProgram {
    private static final Duration LONG = Duration.ofSeconds(60);

    private HostProgram() {}

    /// Runs the rounds.
    ///
    /// @param arguments a folder, the number of rounds, and the names of what is done in each
    public static void main(String[] arguments) throws Exception {
        var uncaught = new CopyOnWriteArrayList<Throwable>();
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
            thrown.printStackTrace();
            uncaught.add(thrown);
        });
        Logger.getLogger("").setLevel(Level.WARNING);
        startPollers();
        // first, because a socket stays open that reserves these ports
        var addresses = IntStream.range(0, 3).mapToObj(_ -> address()).toList();
        var _ = Traces.now(); // looking loads SQLite and starts the server of beans
        var before = Traces.now();
        for (var round = 0; round < Integer.parseInt(arguments[1]); round++) {
            for (var name : List.of(arguments).subList(2, arguments.length)) {
                var folder = Path.of(arguments[0], name);
                switch (name) {
                    case "alone" -> alone(folder);
                    case "http" -> use(EmbeddedNode.builder(folder).httpAddress(address()));
                    case "cluster" -> cluster(folder, addresses);
                    case "refused" -> refused(folder.resolve("" + round));
                    case "broken" -> broken(folder.resolve("" + round));
                    default -> throw new IllegalArgumentException(name);
                }
            }
        }
        Eventually.passes(LONG, () -> assertThat(Traces.since(before)).isEmpty());
        assertThat(uncaught).isEmpty();
    }

    private static void alone(Path folder) throws SQLException {
        var before = Traces.now();
        try (var node = EmbeddedNode.start(folder)) {
            write(node);
            assertThatThrownBy(() -> EmbeddedNode.start(folder)).isInstanceOf(NodeException.class);
            assertThat(Traces.since(before)).noneMatch(line -> line.matches("\\+ descriptor \\d+ socket.*"));
        }
    }

    private static void cluster(Path folder, List<String> addresses) throws SQLException {
        var nodes = new ArrayList<EmbeddedNode>();
        for (var address : addresses) {
            nodes.add(EmbeddedNode.builder(folder.resolve("" + nodes.size()))
                    .raftAddress(address)
                    .join(addresses.toArray(String[]::new))
                    .bootstrapExpect(addresses.size())
                    .start());
        }
        for (var node : nodes) write(node);
        nodes.forEach(EmbeddedNode::close);
    }

    /// Starts that fail at the port, and at the database.
    private static void refused(Path folder) throws IOException, SQLException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = "127.0.0.1:" + taken.getLocalPort();
            assertThatThrownBy(EmbeddedNode.builder(folder).raftAddress(address)::start)
                    .isInstanceOf(NodeException.class);
        }
        use(EmbeddedNode.builder(folder));
        var other = EmbeddedNode.builder(folder).nodeId("other").httpAddress(address());
        assertThatThrownBy(other::start).isInstanceOf(NodeException.class);
    }

    /// A node whose log cannot begin its next segment.
    private static void broken(Path folder) throws IOException, SQLException {
        try (var node = EmbeddedNode.builder(folder).memory(64 << 20).start()) {
            Files.move(folder.resolve("raft"), folder.resolve("away"));
            var large = "CREATE TABLE IF NOT EXISTS t (x) -- " + "x".repeat(900_000);
            assertThatThrownBy(() -> {
                        for (var i = 0; i < 20; i++) Sql.run(node, large);
                    })
                    .isInstanceOf(SQLException.class);
            Eventually.await("the node fails", () -> node.failure().isPresent());
        }
        Files.move(folder.resolve("away"), folder.resolve("raft"));
        use(EmbeddedNode.builder(folder));
    }

    private static void use(EmbeddedNode.Builder builder) throws SQLException {
        try (var node = builder.start()) {
            write(node);
        }
    }

    private static void write(EmbeddedNode node) throws SQLException {
        node.awaitReady(LONG);
        Sql.run(node, "CREATE TABLE IF NOT EXISTS t (x)");
        try (var connection = node.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            Sql.run(connection, "INSERT INTO t VALUES (1)");
            connection.commit();
        }
        assertThat(Sql.column(node, "SELECT x FROM t")).isNotEmpty();
    }

    private static String address() {
        return "127.0.0.1:" + Ports.free();
    }

    /// The JDK opens descriptors when a virtual thread first waits for a socket, and keeps them.
    private static void startPollers() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            socket.setSoTimeout(1);
            threads.execute(() -> assertThatThrownBy(socket::accept).isInstanceOf(SocketTimeoutException.class));
        }
    }
}
