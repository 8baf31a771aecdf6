// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.Formation;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Readiness;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.wiring.Store;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// A store on a temporary folder and a free port, with short ways to ask it.
public final class TestNode implements AutoCloseable {
    private static final Set<String> LOCK = Set.of("lock", "pid"); // held by this process

    public static final Duration LONG = Duration.ofSeconds(20);

    final Path folder;
    final List<String> halts = new CopyOnWriteArrayList<>();
    InstantSource clock = InstantSource.system();
    UnaryOperator<TestConfig> configured = config -> config;
    public Store store;
    Metrics metrics = new Metrics(); // of the store that is open

    TestNode(Path folder) {
        this.folder = folder;
    }

    public static TestNode started(Path folder) {
        return new TestNode(folder).start();
    }

    TestNode start() {
        open();
        if (store.formation().stage() instanceof Formation.Stage.Outside)
            store.formation().foundAlone();
        Eventually.await(() -> store.services().cluster().readiness(true, LONG) instanceof Readiness.Ready);
        return this;
    }

    /// Opens the store without waiting until it is ready.
    TestNode open() {
        var port = Ports.free();
        var address = "127.0.0.1:" + port;
        var addresses = new StoreConfig.Addresses("127.0.0.1", port, address, "http://" + address);
        var named = new TestConfig(folder, addresses)
                .with(new StoreConfig.Identity(Optional.of("n1"), "v0.1.0"))
                .with(new StoreConfig.Snapshots(Duration.ofMillis(200), 1_000_000, 1 << 30))
                .with(new StoreConfig.Sqlite(
                        2, 100_000_000, true, Duration.ofMinutes(10), StoreConfig.Sqlite.DISK_RESERVE));
        metrics = new Metrics();
        store = Store.open(
                configured.apply(named).build(),
                new Store.Surroundings(
                        (reason, message, _) -> halts.add(reason + " " + message),
                        clock,
                        new SplittableRandom(),
                        metrics,
                        UnaryOperator.identity(),
                        _ -> {},
                        PeerSecurity.none()));
        return this;
    }

    void restart() {
        store.close();
        start();
    }

    /// A node on a copy of the folder as it is now: what `kill -9` at this moment would leave. Copied again if a
    /// snapshot came in between, since no kill leaves one file from before it and another from after it.
    TestNode crashed(Path copy) {
        Eventually.await(() -> {
            var before = snapshotFiles();
            return copyTo(copy) && before.equals(snapshotFiles());
        });
        var node = new TestNode(copy);
        node.configured = configured;
        node.clock = clock;
        return node.start();
    }

    /// @return false if a file went away meanwhile
    private boolean copyTo(Path copy) {
        try {
            if (Files.exists(copy)) {
                try (var old = Files.walk(copy)) {
                    for (var file : old.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
                }
            }
            try (var files = Files.walk(folder)) {
                for (var file : files.toList()) {
                    var name = folder.relativize(file).toString();
                    if (!LOCK.contains(name)) Files.copy(file, copy.resolve(name));
                }
            }
            return true;
        } catch (NoSuchFileException _) {
            return false;
        } catch (UncheckedIOException e) { // from within the walk
            if (e.getCause() instanceof NoSuchFileException) return false;
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The main file and the markers, told apart from any that replace them.
    private Map<String, String> snapshotFiles() {
        var seen = new TreeMap<String, String>();
        try (var files = Files.list(folder.resolve("db"))) {
            for (var file : files.toList()) {
                var name = file.getFileName().toString();
                if (name.startsWith("db.sqlite-")) continue; // each write changes them
                var is = Files.readAttributes(file, BasicFileAttributes.class);
                seen.put(name, is.fileKey() + " " + is.lastModifiedTime() + " " + is.size());
            }
        } catch (NoSuchFileException e) {
            seen.put(e.getFile(), "gone at " + System.nanoTime()); // like no other look
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return seen;
    }

    @Override
    public void close() {
        if (store != null) store.close();
        assertThat(halts).isEmpty();
    }

    /// As `/status` shows it.
    Diagnostic clusterId() {
        return Objects.requireNonNull(
                ((Diagnostic.Section) store.report()).facts().get("cluster_id"));
    }

    public List<String> execute(String... sql) {
        return run(Request.Kind.EXECUTE, ConsistencyLevel.WEAK, sql);
    }

    public List<String> query(String sql) {
        return query(ConsistencyLevel.WEAK, sql);
    }

    public List<String> query(ConsistencyLevel level, String sql) {
        return run(Request.Kind.QUERY, level, sql);
    }

    List<String> run(Request.Kind kind, ConsistencyLevel level, String... sql) {
        var sink = new Collected();
        store.services().database().run(request(kind, ReadPolicy.of(level), sql), sink);
        return sink.results;
    }

    static Request request(Request.Kind kind, ReadPolicy read, String... sql) {
        var statements = Arrays.stream(sql).map(Statement::of).toList();
        return new Request(kind, statements, false, read, Duration.ZERO, LONG);
    }
}
