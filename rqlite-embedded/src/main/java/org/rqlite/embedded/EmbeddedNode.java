// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.rqlite.api.Cluster;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Peer;
import org.rqlite.api.Readiness;
import org.rqlite.api.text.GoDuration;
import org.rqlite.embedded.local.LocalDataSource;
import org.rqlite.embedded.local.LocalNode;
import org.rqlite.server.flags.LaunchCommand;
import org.rqlite.server.node.Hosting;
import org.rqlite.server.node.Node;
import org.rqlite.server.node.Plugins;
import org.rqlite.server.node.StartException;
import org.rqlite.server.status.BuildVersion;
import org.rqlite.server.status.Program;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.wiring.Store;

/// A node of an rqlite cluster that runs inside this JVM.
///
/// ```java
/// try (var node = EmbeddedNode.start(Path.of("data"));
///         var connection = node.dataSource().getConnection()) {
///     connection.createStatement().execute("CREATE TABLE IF NOT EXISTS notes (text)");
/// }
/// ```
///
/// The node never ends the JVM. If it is broken it stops, its connections fail, and its listeners are told. Several
/// nodes can run in one JVM, each on a data directory of its own. The application must never open the files in that
/// directory, because closing one of them would drop SQLite's locks. Any thread may call.
public final class EmbeddedNode implements AutoCloseable {
    static final Duration CHECK_MAX = Duration.ofSeconds(1);
    private static final long PAUSE_NANOS = 5_000_000L;

    private final Life life;
    private final String id;
    private final String httpUrl;
    private final LocalNode local;
    private final DataSource dataSource;
    private final Listeners listeners;

    private EmbeddedNode(Life life, String version, Builder settings) {
        this.life = life;
        var node = life.node();
        var self = node.services().cluster().self();
        id = self.id();
        httpUrl = self.apiUrl();
        local = new LocalNode(node::services, node.authorizer(), version, settings.memoryBytes, life::ending);
        dataSource = new LocalDataSource(local, "");
        listeners = new Listeners(this, life, settings.listeners);
    }

    /// Starts a node that is alone, and returns when it is ready. It listens on no port.
    ///
    /// @param directory the data directory, which is made if it does not exist
    /// @return the node, which the caller closes
    /// @throws NodeException if it does not start
    public static EmbeddedNode start(Path directory) {
        return builder(directory).start();
    }

    /// Begins the settings of a node.
    ///
    /// @param directory the data directory, which is made if it does not exist
    /// @return a builder with the settings of a node that is alone
    public static Builder builder(Path directory) {
        return new Builder(directory);
    }

    /// Connections that call this node directly. They are cheap to make and need no pool. Reads are linearizable.
    ///
    /// @return always the same data source
    public DataSource dataSource() {
        return dataSource;
    }

    /// A data source with options of the JDBC driver: `level`, `freshness`, `freshnessStrict`, `linearizableTimeout`,
    /// `failoverTimeout`, `queryTimeout`, `networkTimeout`, `user` and `password`.
    ///
    /// @param options as they follow the question mark of a URL, such as `level=none&freshness=1s`
    /// @return a new data source
    /// @throws IllegalArgumentException if an option is wrong
    public DataSource dataSource(String options) {
        return new LocalDataSource(local, options);
    }

    /// Waits until the node is in its cluster, knows the leader, and has applied all that the leader had committed.
    ///
    /// @param timeout the longest wait
    /// @throws NodeException if the node has failed or is closed, if the thread is interrupted, or if the time is
    ///     over. In the last two cases the node goes on trying, and the message says what it waits for.
    public void awaitReady(Duration timeout) {
        var start = System.nanoTime();
        var limit = TimeUnit.NANOSECONDS.convert(timeout);
        for (var obstacle = obstacle(CHECK_MAX); obstacle.isPresent(); obstacle = obstacle(CHECK_MAX)) {
            var failure = life.failure();
            if (failure.isPresent())
                throw new NodeException(String.valueOf(failure.get().getMessage()), failure.get());
            if (life.ending().isPresent()) throw new NodeException(obstacle.get());
            if (Thread.currentThread().isInterrupted())
                throw new NodeException("the wait for the node was interrupted: " + obstacle.get());
            if (System.nanoTime() - start >= limit)
                throw new NodeException(
                        "the node is not ready after " + GoDuration.format(timeout) + ": " + obstacle.get());
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /// Whether the node is ready, as [#awaitReady] has it. A follower asks the leader, which takes two seconds at most.
    ///
    /// @return false also if the node has failed or is closed
    public boolean isReady() {
        return obstacle(CHECK_MAX).isEmpty();
    }

    /// Why the node is not ready; empty if it is.
    Optional<String> obstacle(Duration timeout) {
        if (life.ending().isPresent()) return life.ending();
        var obstacle = switch (cluster().readiness(true, timeout)) {
            case Readiness.Ready _ -> life.isFormed() ? "" : "it is joining its cluster";
            case Readiness.NoLeader(var reason) -> "there is no leader" + (reason.isEmpty() ? "" : ": " + reason);
            case Readiness.LeaderUnreachable(var error) -> "the leader does not answer: " + error;
            case Readiness.StoreNotReady _ -> "it is applying its log";
            case Readiness.NotSynced _ -> "it is catching up with the leader";
            case Readiness.DatabaseNotOk(var error) -> "its database does not answer: " + error;
        };
        return life.ending().or(() -> Optional.of(obstacle).filter(text -> !text.isEmpty()));
    }

    private Cluster cluster() {
        return life.node().services().cluster();
    }

    /// The id of this node in its cluster.
    ///
    /// @return the id, which never changes
    public String id() {
        return id;
    }

    /// The leader as far as this node knows. Does not block.
    ///
    /// @return its id; empty if there is none, or this node has ended
    public Optional<String> leaderId() {
        return life.ending().isPresent() ? Optional.empty() : cluster().leader().map(Peer::id);
    }

    /// Whether this node leads, as far as it knows. Two nodes can both believe so for a moment. Does not block.
    ///
    /// @return whether [#leaderId()] is its own id
    public boolean isLeader() {
        return leaderId().filter(id::equals).isPresent();
    }

    /// Where clients reach the HTTP API, such as `http://localhost:4001`.
    ///
    /// @return empty if the node has none
    public Optional<URI> httpUrl() {
        return httpUrl.isEmpty() ? Optional.empty() : Optional.of(URI.create(httpUrl));
    }

    /// Why the node has stopped by itself.
    ///
    /// @return empty if it runs, or was closed in good order
    public Optional<NodeException> failure() {
        return life.failure();
    }

    /// Removes a node from the cluster, such as one whose machine is gone for good. A node that is no member counts as
    /// removed.
    ///
    /// @param nodeId its id, or one of its addresses
    /// @param timeout the longest wait
    /// @throws NodeException if the cluster refuses, or the change was not made in time; it may still be made then
    public void remove(String nodeId, Duration timeout) {
        if (!timeout.isPositive()) throw new IllegalArgumentException("the timeout must be positive: " + timeout);
        try {
            cluster().remove(nodeId, timeout);
        } catch (DatabaseException e) {
            throw new NodeException("node " + nodeId + " was not removed: " + e.getMessage(), e);
        }
    }

    /// Stops the node in order and waits for its end. A leader hands leadership over first. The node stays a member of
    /// its cluster. Its connections fail from now on, and their open transactions are rolled back. May be called
    /// twice.
    @Override
    public void close() {
        life.stop();
        life.awaitEnd();
        listeners.awaitEnd();
    }

    @Override
    public String toString() {
        return "EmbeddedNode[" + id + "]";
    }

    /// The settings of a node. Most of them stand for a flag of `rqlited`, which messages then name. Of two values for
    /// one setting the later counts. One thread at a time.
    ///
    /// The node is alone unless it gets a node-to-node address or a way to find other nodes.
    public static final class Builder {
        private static final Duration ALONE_READY_MAX = Duration.ofMinutes(10);
        private static final Duration RESTORED_MAX = Duration.ofDays(1); // the restore has a timeout of its own

        private final Path directory;
        private final List<String> words = new ArrayList<>();
        private final List<Consumer<? super NodeEvent>> listeners = new ArrayList<>();
        private long memoryBytes =
                Math.max(StoreConfig.Host.MEMORY_BYTES_MIN, Runtime.getRuntime().maxMemory() / 4);

        private Builder(Path directory) {
            this.directory = Objects.requireNonNull(directory, "directory");
        }

        /// Sets `-node-id`.
        ///
        /// @param id unique in the cluster; by default the node-to-node address at the first start
        /// @return this builder
        public Builder nodeId(String id) {
            return set("node-id", id);
        }

        /// Sets `-raft-addr`, where the node listens for other nodes.
        ///
        /// @param address `host:port`; by default `localhost:4002` for a node that is not alone
        /// @return this builder
        public Builder raftAddress(String address) {
            return set("raft-addr", address);
        }

        /// Sets `-raft-adv-addr`, where other nodes find this one if that is not where it listens.
        ///
        /// @param address `host:port`
        /// @return this builder
        public Builder advertisedRaftAddress(String address) {
            return set("raft-adv-addr", address);
        }

        /// Sets `-http-addr`, and so gives the node an HTTP API.
        ///
        /// @param address `host:port`; with the port 0, [EmbeddedNode#httpUrl()] tells which one was free
        /// @return this builder
        public Builder httpAddress(String address) {
            return set("http-addr", address);
        }

        /// Sets `-join`, the nodes through which this one gets into its cluster.
        ///
        /// @param addresses node-to-node addresses, or URLs of HTTP APIs
        /// @return this builder
        public Builder join(String... addresses) {
            return set("join", String.join(",", addresses));
        }

        /// Sets `-bootstrap-expect`, so that nodes which all start anew can form a cluster.
        ///
        /// @param voters how many nodes form it, this one included
        /// @return this builder
        public Builder bootstrapExpect(int voters) {
            return set("bootstrap-expect", voters);
        }

        /// Sets `-disco-mode` and `-disco-config`. The application must have the jar of the mode.
        ///
        /// @param mode `dns`, `dns-srv`, `consul-kv`, `etcd-kv`, or that of a provider of your own
        /// @param config the settings of the mode as JSON, or the path of a file that has them
        /// @return this builder
        public Builder discovery(String mode, String config) {
            return set("disco-mode", mode).set("disco-config", config);
        }

        /// Sets `-raft-non-voter`.
        ///
        /// @param readReplica whether the node keeps a copy of the database without voting
        /// @return this builder
        public Builder readReplica(boolean readReplica) {
            return set("raft-non-voter", readReplica);
        }

        /// Sets `-fk`, which must be the same on all nodes.
        ///
        /// @param enforced whether SQLite enforces foreign keys; by default it does not
        /// @return this builder
        public Builder foreignKeys(boolean enforced) {
            return set("fk", enforced);
        }

        /// Sets the part of the Java heap from which the node derives the limits of its buffers.
        ///
        /// @param bytes at least 64 MB; by default a quarter of the largest heap
        /// @return this builder
        /// @throws IllegalArgumentException if it is less, or more than the largest heap
        public Builder memory(long bytes) {
            var most = Math.max(
                    StoreConfig.Host.MEMORY_BYTES_MIN, Runtime.getRuntime().maxMemory());
            if (bytes < StoreConfig.Host.MEMORY_BYTES_MIN || bytes > most)
                throw new IllegalArgumentException(
                        "memory must be from 64 MB to the largest heap, " + (most >> 20) + " MB: " + bytes + " bytes");
            memoryBytes = bytes;
            return this;
        }

        /// Adds flags of `rqlited`. Those that concern the whole process, such as its log, are refused at the start.
        ///
        /// @param flags the words of a command line without the data directory, such as `"-raft-snap", "1000"`
        /// @return this builder
        public Builder flags(String... flags) {
            words.addAll(List.of(flags));
            return this;
        }

        /// Adds a listener. What it throws is logged.
        ///
        /// @param listener may use and close the node; later events wait for it
        /// @return this builder
        public Builder listener(Consumer<? super NodeEvent> listener) {
            listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        private Builder set(String flag, Object value) {
            return flags("-" + flag + "=" + Objects.requireNonNull(value, flag));
        }

        /// Starts the node. A node that is alone is ready when this returns. Any other has opened its data directory,
        /// and gets into its cluster in the background: see [EmbeddedNode#awaitReady].
        ///
        /// @return the node, which the caller closes
        /// @throws NodeException if a setting is wrong, the node does not start, or the thread is interrupted
        public EmbeddedNode start() {
            Life.thread("rqlite-preload", Builder::preload).start();
            var plugins = plugins();
            var flags = Flags.check(words, directory, plugins.discovery().keySet());
            var program = new Program(BuildVersion.ofThisBuild(), LaunchCommand.words(words));
            var hosting = new Hosting(new StoreConfig.Host(memoryBytes, true), flags.servesHttp());
            var life = Life.start(halt -> {
                Store.checkSqliteDriver(); // before the data directory is made
                return Node.start(
                        flags.line(), new Node.Surroundings(program, plugins, halt, InstantSource.system(), hosting));
            });
            var node = new EmbeddedNode(life, program.version().version(), this);
            try {
                var restores = !flags.line().word("auto-restore").isEmpty();
                if (flags.isAlone()) node.awaitReady(restores ? RESTORED_MAX : ALONE_READY_MAX);
            } catch (NodeException e) {
                life.stop();
                life.awaitEnd();
                throw e;
            }
            node.listeners.start();
            return node;
        }

        /// Does the two longest steps of a JVM's first start ahead of the node, on another processor.
        private static void preload() {
            try {
                Store.loadSqlite();
                var _ = ManagementFactory.getPlatformMBeanServer(); // Ratis registers there
            } catch (RuntimeException | LinkageError _) {
                // the start fails in the same way, and reports it
            }
        }

        private static Plugins plugins() {
            try {
                return Plugins.ofApplication();
            } catch (StartException e) {
                throw new NodeException("the node does not start: " + e.getMessage(), e);
            }
        }
    }
}
