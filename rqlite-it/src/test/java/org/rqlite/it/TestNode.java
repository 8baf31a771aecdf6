// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rqlite.disco.testkit.Signals;
import org.rqlite.it.cluster.Json;
import org.rqlite.it.cluster.NodeStatus;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.it.fault.Place;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// One node under test: a process of the image, as a user gets it.
///
/// It may be launched again after it has ended, on the same data directory. What it prints goes to `target/node-logs`,
/// where it outlives a failed test.
public final class TestNode implements AutoCloseable {
    /// How long a node may take from launch to ready; a cluster forms within this, too.
    public static final Duration READY_MAX = Duration.ofSeconds(60);

    private static final int END_SECONDS_MAX = 60;
    private static final Pattern COMMAND_LINE = Pattern.compile("launch command: .*");

    private final String id;
    private final Path data;
    private final Path log;
    private final Supplier<Place> place;
    private final Map<String, String> environment = new TreeMap<>();
    private List<String> javaOptions = List.of();
    private List<String> flags;
    private Path launcher = launcher();
    private volatile SqlClient client;
    private volatile Process process;
    private volatile boolean paused;

    /// The node `n1` on free ports of loopback.
    public TestNode(Path data, String... flags) {
        this("n1", data, onLoopback(), List.of(flags));
    }

    /// A node on free ports of loopback, with its data directory below `home`.
    public TestNode(String id, Path home) {
        this(id, home.resolve("data" + id), onLoopback(), List.of());
    }

    /// A node anywhere.
    ///
    /// @param place asked at each launch
    public TestNode(String id, Path data, Supplier<Place> place, List<String> flags) {
        this.id = id;
        this.data = data;
        this.log = logFile(id);
        this.place = place;
        this.flags = List.copyOf(flags);
        this.client = SqlClient.of(api(), flags);
    }

    /// The nodes `1`, `2` and `3` on loopback, none of them launched.
    public static List<TestNode> three(Path home) {
        return List.of(new TestNode("1", home), new TestNode("2", home), new TestNode("3", home));
    }

    /// The launcher under test: `-Drqlite.launcher=`, else the image that this build made.
    public static Path launcher() {
        var image = Path.of(System.getProperty("basedir", ""), "../packaging/target/image/bin/rqlited");
        return Path.of(System.getProperty("rqlite.launcher", image.toString()))
                .toAbsolutePath()
                .normalize();
    }

    /// What the JVM of every node is told besides what its test asks for: `-Drqlite.jvm=`, split at blanks.
    public static List<String> javaOptions() {
        return Stream.of(System.getProperty("rqlite.jvm", "").split(" "))
                .filter(option -> !option.isEmpty())
                .toList();
    }

    private static Supplier<Place> onLoopback() {
        var http = "127.0.0.1:" + Ports.free();
        var raft = "127.0.0.1:" + Ports.free();
        return () -> new Place(List.of(), List.of(), http, http, raft, raft);
    }

    private static Path logFile(String id) {
        try {
            var logs = Files.createDirectories(Path.of(System.getProperty("basedir", ""), "target/node-logs"));
            return Files.createTempFile(logs.toAbsolutePath(), id + "-", ".log");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String id() {
        return id;
    }

    /// The number in its id, such as 2 for `n2`.
    public int number() {
        return Integer.parseInt(id.replaceFirst("^n", ""));
    }

    /// `host:port` of its HTTP API.
    public String api() {
        return place().http();
    }

    /// `host:port` on which it listens for other nodes.
    public String raft() {
        return place().raft();
    }

    public int httpPort() {
        return Integer.parseInt(api().replaceFirst(".*:", ""));
    }

    public Path data() {
        return data;
    }

    public SqlClient client() {
        return client;
    }

    /// Where it is now.
    public Place place() {
        return place.get();
    }

    /// Other flags from the next launch on.
    public void flags(List<String> others) {
        flags = List.copyOf(others);
    }

    /// Another build from the next launch on.
    public void launcher(Path other) {
        launcher = other;
    }

    /// Clients speak to somebody else until the next launch.
    public void clientsVia(String address) {
        client = SqlClient.of(address, flags);
    }

    /// What its JVM is told at each launch, besides what its place needs.
    public void javaOptions(List<String> options) {
        javaOptions = List.copyOf(options);
    }

    /// More of its environment, from the next launch on.
    public void environment(Map<String, String> more) {
        environment.putAll(more);
    }

    /// Launches it and waits until it is ready.
    ///
    /// @param more options of its JVM for this start alone
    public TestNode start(String... more) {
        return launch(more).awaitReady();
    }

    /// Launches it with these flags instead of those that it had.
    public TestNode launchWith(String... others) {
        flags(List.of(others));
        return launch();
    }

    /// Starts the process only.
    ///
    /// @param more options of its JVM for this start alone
    public TestNode launch(String... more) {
        if (alive()) throw new IllegalStateException(id() + " runs");
        var at = place.get();
        client = SqlClient.of(at.http(), flags);
        paused = false;
        var command = new ArrayList<>(at.prefix());
        command.addAll(List.of(launcher.toString(), "-node-id", id()));
        command.addAll(List.of("-http-addr", at.http(), "-raft-addr", at.raft()));
        if (!at.advertised().equals(at.raft())) command.addAll(List.of("-raft-adv-addr", at.advertised()));
        command.addAll(flags);
        command.add(data.toString());
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home")); // of a build without a Java of its own
        builder.environment().putAll(environment);
        var options = new ArrayList<>(at.javaOptions());
        options.addAll(javaOptions());
        options.addAll(javaOptions);
        options.addAll(List.of(more));
        builder.environment().put("RQLITED_JAVA_OPTS", String.join(" ", options));
        try {
            process = builder.start();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Whether `/readyz` says so.
    public boolean ready() {
        return client.ready();
    }

    /// What `/readyz` says; empty if nothing.
    public String readiness() {
        return client.ask(client.get("/readyz")).map(said -> said.body()).orElse("");
    }

    public TestNode awaitReady() {
        Eventually.await(READY_MAX, this::told, () -> {
            if (!alive()) throw new AssertionError(id() + " ended with " + process.exitValue() + ": " + told());
            return ready();
        });
        return this;
    }

    /// Waits until [#log] contains a text.
    public TestNode awaitLog(String text) {
        Eventually.await(READY_MAX, () -> "no '" + text + "' in " + told(), () -> log().contains(text));
        return this;
    }

    /// `kill -9`; returns once the process is gone.
    public void crash() {
        kill();
        var _ = awaitExit();
    }

    /// `kill -9`, without waiting; nothing if it does not run.
    public void kill() {
        if (alive()) process.destroyForcibly();
    }

    /// SIGTERM.
    ///
    /// @return the exit status
    public int terminate() {
        process.destroy();
        return awaitExit();
    }

    /// SIGTERM, without waiting.
    public void askToStop() {
        process.destroy();
    }

    /// Waits until the process has ended.
    ///
    /// @return the exit status
    public int awaitExit() {
        try {
            if (process.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS)) return process.exitValue();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new AssertionError(id() + " still runs: " + told());
    }

    /// SIGSTOP: it does nothing, its connections stay open.
    public void pause() {
        Signals.freeze(process.toHandle());
        paused = true;
    }

    /// SIGCONT.
    public void resume() {
        Signals.thaw(process.toHandle());
        paused = false;
    }

    public boolean paused() {
        return paused;
    }

    public boolean alive() {
        return process != null && process.isAlive();
    }

    /// The name of its present process, unlike that of any other; empty before the first.
    public String process() {
        return process == null ? "" : id() + " process " + process.pid();
    }

    public long pid() {
        return process.pid();
    }

    /// Loses its disk; it must not run.
    public void wipe() {
        if (alive()) throw new IllegalStateException(id() + " runs");
        delete(data);
    }

    public static void delete(Path folder) {
        if (!Files.exists(folder)) return;
        try {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    Files.delete(file);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(Path visited, IOException failure) throws IOException {
                    if (failure != null) throw failure;
                    Files.delete(visited);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// How it describes itself now.
    public NodeStatus status() {
        if (!alive() || paused) return NodeStatus.SILENT;
        return client.ask(client.get("/status"))
                .map(said -> NodeStatus.of(Json.parse(said.body())))
                .orElse(NodeStatus.SILENT);
    }

    /// `Leader`, `Follower` or `Candidate`.
    public String role() {
        return status().state();
    }

    /// Writes what must succeed.
    public void execute(String sql, Object... parameters) {
        client.execute(sql, parameters);
    }

    /// Reads what must succeed; values as text.
    public List<List<String>> query(String sql, ReadLevel level) {
        return client.query(sql, level);
    }

    /// All that it has printed over all its starts, without its command lines: any flag would be found in those.
    public String log() {
        return COMMAND_LINE.matcher(logWithCommandLines()).replaceAll("");
    }

    /// All that it has printed over all its starts.
    public String logWithCommandLines() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The end of its log, for a failure's message.
    public String told() {
        var all = logWithCommandLines();
        return log + " ends with " + all.substring(Math.max(0, all.length() - 3000));
    }

    @Override
    public void close() {
        if (alive()) crash();
    }

    @Override
    public String toString() {
        return id();
    }
}
