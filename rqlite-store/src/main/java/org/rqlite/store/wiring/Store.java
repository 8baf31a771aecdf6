// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.Formation;
import org.rqlite.api.Halt;
import org.rqlite.api.Peer;
import org.rqlite.api.Services;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.engine.sqlite.DriverVersion;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.LogEnd;
import org.rqlite.store.Outbox;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.StoreException;
import org.rqlite.store.damage.DamagedFolderException;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.extension.ExtensionKeeper;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.status.StoreGauges;
import org.rqlite.store.status.StoreReport;
import org.rqlite.store.wait.HaltLatch;

/// One node's data: a SQLite database that changes only through a replicated log.
///
/// Any thread may call, virtual ones too: SQLite runs on threads of the store's own. Opened once, closed once
/// by whoever opened it; its services then say that they are not open.
public final class Store implements DiagnosticSource, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Store.class.getName());

    private final StoreConfig config;
    private final StorageParts parts;
    private final RunningParts running;
    private final RaftNode node;
    private final AtomicBoolean closed = new AtomicBoolean();

    private Store(StoreConfig config, StorageParts parts, RunningParts running) {
        this.config = config;
        this.parts = parts;
        this.running = running;
        this.node = running.consensus().raft();
    }

    /// Opens the store of one node, its node-to-node port with it.
    ///
    /// A node that belongs to no cluster waits to be told how to get into one, see [Formation]. The only voter of
    /// a cluster blocks until it knows how that was founded, about half a second; any other node returns at
    /// once. It may not be ready to serve yet, see [org.rqlite.api.Cluster#readiness].
    ///
    /// @param config where and how
    /// @param halt is told once when going on could give wrong answers, maybe before this returns. If it returns,
    ///     the store serves nobody and writes nothing any more, and is to be closed by [#abandon()].
    /// @param clock stamps writes
    /// @param random source of ids and seeds; from now on the store's alone
    /// @return the open store
    /// @throws StoreException if the node must not or cannot start on this folder; the message says what to do
    public static Store open(StoreConfig config, Halt halt, InstantSource clock, RandomGenerator random) {
        return open(
                config,
                new Surroundings(
                        halt, clock, random, new Metrics(), UnaryOperator.identity(), _ -> {}, PeerSecurity.none()));
    }

    /// What a store meets outside of its folder.
    ///
    /// @param halt is told when the store is broken
    /// @param clock stamps writes
    /// @param random source of ids and seeds
    /// @param metrics of the node; the store adds its own, so they serve one store
    /// @param route the address to dial for an address of another node: a proxy's, in tests
    /// @param opening told what the opening waits for, if it takes long
    /// @param security of the node-to-node port
    public record Surroundings(
            Halt halt,
            InstantSource clock,
            RandomGenerator random,
            Metrics metrics,
            UnaryOperator<String> route,
            Consumer<String> opening,
            PeerSecurity security) {
        private Surroundings with(Halt other) {
            return new Surroundings(other, clock, random, metrics, route, opening, security);
        }
    }

    /// Checks that the application has brought the sqlite-jdbc that this version was built with. To be called before
    /// a store that shares its process is opened.
    ///
    /// @throws StoreException if it is another; the message says how to pin the version
    public static void checkSqliteDriver() {
        var mismatch = DriverVersion.mismatch();
        if (mismatch.isPresent()) throw new StoreException(mismatch.get());
    }

    /// Loads SQLite's native library, which a store would otherwise do as it opens.
    ///
    /// @throws StoreException as [#checkSqliteDriver()]
    public static void loadSqlite() {
        checkSqliteDriver();
        SqliteEngine.loadLibrary();
    }

    /// Opens a store whose work is counted.
    ///
    /// @param config where and how
    /// @param given what it meets outside of its folder
    /// @return the open store
    /// @throws StoreException as above
    public static Store open(StoreConfig config, Surroundings given) {
        var around = given.with(HaltLatch.of(given.halt()));
        try {
            var parts = StorageParts.open(config, around);
            try {
                return start(config, parts, around);
            } catch (IOException | RuntimeException | Error e) {
                parts.close();
                throw e;
            }
        } catch (DataFolderException | DamagedFolderException | BrokenDatabaseException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            var why = e instanceof AccessDeniedException ? "no access to " + e.getMessage() : e.getMessage();
            throw new StoreException("cannot open the data directory " + config.dataFolder() + ": " + why, e);
        }
    }

    /// What this node does for its clients. To be asked for again at each use.
    ///
    /// @return once the store is closed or has halted, what says so
    public Services services() {
        return closed.get() || node.isHalted() ? notOpen(running.cluster().self(), () -> "") : running.services();
    }

    /// Whether the store has halted or was abandoned.
    ///
    /// @return true for good
    public boolean isHalted() {
        return node.isHalted();
    }

    /// What a node answers that has no open store.
    ///
    /// @param self this node, as far as known
    /// @param opening what the opening waits for; empty if nothing is to be said
    /// @return knows this node, and nothing else
    public static Services notOpen(Peer self, Supplier<String> opening) {
        return new ClosedServices(self, opening).services();
    }

    /// The SQLite extensions of the node and of its cluster.
    ///
    /// @return the section `extensions` of `/status`
    public Diagnostic extensions() {
        return ExtensionKeeper.report(config, parts.engine().config().extensions(), node);
    }

    /// The node's way into a cluster.
    ///
    /// @return to be used as long as the store is open
    public Formation formation() {
        return running.membership();
    }

    /// The way by which a new cluster gets its first database.
    ///
    /// @return to be used as long as the store is open
    public Restore restore() {
        return new Restore(running.consensus(), running.local(), parts.engine());
    }

    /// The changes that wait for the webhook.
    ///
    /// @return to be used as long as the store is open
    public Outbox outbox() {
        return running.changes().capture();
    }

    /// Where this node's log ends.
    ///
    /// @return empty if the node belongs to no cluster
    public Optional<LogEnd> logEnd() {
        return running.membership().logEnd();
    }

    /// Whether this node and some others can elect a leader.
    ///
    /// @param others the incarnations of their data directories, by node id
    /// @return true if they are a majority of the voters, and none of that majority has lost its data
    public boolean isMajorityWith(Map<String, UUID> others) {
        return running.membership().isMajorityWith(others);
    }

    /// What this node holds.
    ///
    /// @return likewise
    public Holdings holdings() {
        return new Holdings(node, running.local().rooms(), parts.engine(), config.dataFolder());
    }

    /// From now on a node without a leader says this, too.
    ///
    /// @param reason what the node waits for on its way into a cluster; empty if nothing is to be said
    public void waitsFor(Supplier<String> reason) {
        running.cluster().waitsFor(reason);
    }

    @Override
    public Diagnostic report() {
        if (closed.get()) return StoreReport.CLOSED;
        var local = running.local();
        var leader = running.cluster().leader();
        var others = new HashMap<String, Diagnostic>();
        others.put("transactions", local.transactions().report());
        others.put("cdc", running.changes().capture().report());
        for (var task : running.upkeep()) others.putAll(task.report());
        return new StoreReport(config, parts.self(), node, parts.engine(), local.rooms(), leader)
                .section(local.backups().last(), running.verifier().known(), others);
    }

    /// Hands leadership over if [StoreConfig.Ending#stepDown()] is set, this node is the leader, and the cluster has
    /// another voter. Call it before anything else is stopped, so that running requests finish through the new
    /// leader. Blocks for one second at most; a failure is only logged.
    public void stepDownBeforeStop() {
        stopSteps().stepDown();
    }

    /// Runs an action once, as soon as this node knows that it was removed from its cluster.
    ///
    /// @param action must not block
    public void whenRemoved(Runnable action) {
        var done = new AtomicBoolean();
        node.watch(() -> {
            if (running.membership().dismissal().isPresent() && !done.getAndSet(true)) action.run();
        });
    }

    /// Makes all change feeds end within a second, so that their clients go on elsewhere.
    public void endFeeds() {
        running.changes().feeds().close();
    }

    /// Removes this node from its cluster if [StoreConfig.Ending#leave()] is set. Blocks for up to ten seconds. A
    /// failure is only logged: unlike in rqlite, it does not prevent a clean stop.
    public void leaveBeforeStop() {
        stopSteps().leave();
    }

    RaftNode raft() {
        return node;
    }

    private StopSteps stopSteps() {
        return new StopSteps(services().cluster(), formation()::stage, config.ending());
    }

    /// Closes the store without applying further entries or taking a snapshot, as a kill would. The next start
    /// recovers from the log. It takes a few seconds at most and frees the data directory. If SQLite is within one
    /// long call of a function, the directory is freed when that call returns. Not for the thread that reports a
    /// halt. May be called twice, and after [#close()].
    public void abandon() {
        node.abandon();
        close();
    }

    /// Closes the store: takes no more requests, takes a snapshot, and stops. It neither hands leadership over nor
    /// leaves the cluster. Takes under three seconds when idle. An entry that is still being applied after a few
    /// seconds is left to the next start, and no snapshot is taken then. May be called twice.
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        running.close();
        // closing the database would wait for the applier; the next start recovers as after a kill
        if (!node.ended().isDone())
            LOG.log(Level.WARNING, "SQLite cannot be interrupted, the database stays open until the statement ends");
        var _ = node.ended().thenRun(this::closeStorage);
    }

    private void closeStorage() {
        try {
            parts.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the data directory was not closed cleanly", e);
        }
    }

    private static Store start(StoreConfig config, StorageParts parts, Surroundings around) throws IOException {
        var store = new Store(config, parts, RunningParts.start(config, parts, around));
        try {
            var alone = store.node.members().isLoneVoter(parts.self().id());
            if (alone && !store.running.membership().awaitRecord() && !store.node.isHalted()) {
                LOG.log(Level.WARNING, "no leader yet, the cluster's settings are not known");
            }
            new StoreGauges(
                            around.metrics(),
                            store.node,
                            parts.engine(),
                            store.running.local().rooms(),
                            store.closed::get)
                    .register();
            return store;
        } catch (RuntimeException e) {
            store.running.close();
            throw e;
        }
    }
}
