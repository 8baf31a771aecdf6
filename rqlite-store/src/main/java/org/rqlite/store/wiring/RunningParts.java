// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.rqlite.api.Readiness;
import org.rqlite.api.Services;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.backup.BackupForwarding;
import org.rqlite.store.extension.ExtensionKeeper;
import org.rqlite.store.load.ClusterLoads;
import org.rqlite.store.load.LoadForwarding;
import org.rqlite.store.membership.ClusterMembership;
import org.rqlite.store.membership.ClusterView;
import org.rqlite.store.request.ClusterDatabase;
import org.rqlite.store.request.ClusterRequests;
import org.rqlite.store.request.ForwardCounters;
import org.rqlite.store.request.Forwarding;
import org.rqlite.store.request.LeaderSearch;
import org.rqlite.store.request.TransactionRouting;
import org.rqlite.store.room.SortGuard;
import org.rqlite.store.upkeep.UpkeepTask;
import org.rqlite.store.verify.DamageWatch;
import org.rqlite.store.verify.Verifier;
import org.rqlite.store.verify.VerifyCounters;

/// Everything that runs on an open data directory.
///
/// @param membership founds, joins and leaves the cluster
/// @param verifier compares the databases of the members
/// @param services what clients get, forwarded to the leader where necessary
record RunningParts(
        ConsensusParts consensus,
        LocalParts local,
        ClusterMembership membership,
        ClusterView cluster,
        Verifier verifier,
        ChangeParts changes,
        List<UpkeepTask> upkeep,
        Services services) {
    /// Starts all parts. If that fails, those that were started are closed again.
    ///
    /// @throws IOException if the disk fails or the port is in use
    static RunningParts start(StoreConfig config, StorageParts parts, Store.Surroundings around) throws IOException {
        var random = new SplittableRandom(around.random().nextLong()); // first: later the proposer owns that generator
        var consensus = ConsensusParts.start(config, parts, around);
        LocalParts local = null;
        ClusterMembership membership = null;
        try {
            local = LocalParts.of(config, parts, consensus, around);
            membership = ClusterMembership.start(new ClusterMembership.Parts(
                    parts.self(),
                    consensus.book(),
                    consensus.copies(),
                    consensus.logged()::current,
                    consensus.raft(),
                    local.readIndex(),
                    consensus.client(),
                    random,
                    around.halt(),
                    around.metrics(),
                    config.upkeep()));
            return serve(config, parts, around, consensus, local, membership);
        } catch (IOException | RuntimeException e) {
            if (local != null) local.transactions().close();
            if (membership != null) membership.close();
            consensus.service().close();
            consensus.raft().close();
            consensus.client().close();
            throw e;
        }
    }

    /// Creates the services, then lets other nodes and the periodic checks use the parts.
    private static RunningParts serve(
            StoreConfig config,
            StorageParts parts,
            Store.Surroundings around,
            ConsensusParts consensus,
            LocalParts local,
            ClusterMembership membership) {
        var raft = consensus.raft();
        var book = consensus.book();
        var client = consensus.client();
        var forwards = new ForwardCounters(around.metrics());
        var search = new LeaderSearch(local.leadership(), local.leaderWait());
        IntSupplier level = () ->
                raft.applied().record().map(ReplicatedRecord::featureLevel).orElse(0);
        var registry = local.registry();
        var running = new ClusterRequests(registry, local.leadership(), book::addressOf, client, level);
        var forwarding = new Forwarding(
                search, client, forwards, level, () -> raft.applied().at().index() + 1);
        var database = new ClusterDatabase(
                local.database(), local.levels(), forwarding, registry, routing(consensus, local, forwarding));
        var backups = new BackupForwarding(local.backups(), search, client, forwards);
        var loads = new ClusterLoads(
                local.loads(),
                new LoadForwarding(search, client, forwards, forwarding::requireLevel),
                database,
                () -> raft.applied().record().map(ReplicatedRecord::connection));
        var cluster = view(config, parts, consensus, local, membership);
        var verifier = verifier(config, parts, around, consensus, membership);
        var changes = ChangeParts.start(config, around, consensus, local, membership);
        consensus
                .handler()
                .open(new PeerRequestHandler.Open(
                        raft, book, parts.folder(), local, membership, verifier, registry, consensus.changes()));
        raft.watch(membership::look);
        raft.watch(new ExtensionKeeper(parts.self(), raft, membership.wishes(), local.levels(), verifier)::look);
        raft.watch(local.rooms()::look);
        raft.watch(new SortGuard(local.rooms(), parts.engine())::look);
        raft.watch(verifier::look);
        var upkeep = upkeep(config.upkeep(), parts, around, consensus, local);
        var services = new Services(database, backups, loads, cluster, verifier, running, changes.feeds());
        return new RunningParts(consensus, local, membership, cluster, verifier, changes, upkeep, services);
    }

    private static List<UpkeepTask> upkeep(
            StoreConfig.Upkeep config,
            StorageParts parts,
            Store.Surroundings around,
            ConsensusParts consensus,
            LocalParts local) {
        var shared = new UpkeepTask.Parts(
                consensus.raft(), local.database(), parts.engine(), local.rooms(), around.clock(), around.metrics());
        var tasks = List.of(
                new UpkeepTask(UpkeepTask.Kind.VACUUM, config.vacuumInterval(), shared),
                new UpkeepTask(UpkeepTask.Kind.OPTIMIZE, config.optimizeInterval(), shared));
        for (var task : tasks) consensus.raft().watch(task::look);
        return tasks;
    }

    private static ClusterView view(
            StoreConfig config,
            StorageParts parts,
            ConsensusParts consensus,
            LocalParts local,
            ClusterMembership membership) {
        var version = config.identity().version();
        Supplier<Readiness> readiness = () -> parts.engine()
                .probe()
                .<Readiness>map(Readiness.DatabaseNotOk::new)
                .orElseGet(Readiness.Ready::new);
        return new ClusterView(
                consensus.raft(),
                membership,
                consensus.client(),
                consensus.book(),
                parts.self(),
                version,
                readiness,
                () -> local.levels().isRestoring() || local.levels().isSettling(),
                local.leaderWait(),
                consensus.counters(),
                local.rooms()::answer);
    }

    private static TransactionRouting routing(ConsensusParts consensus, LocalParts local, Forwarding forwarding) {
        return new TransactionRouting(
                consensus.self().id(),
                local.transactions(),
                local.levels(),
                forwarding,
                () -> consensus.raft().applied().members(),
                consensus.book()::addressOf);
    }

    private static Verifier verifier(
            StoreConfig config,
            StorageParts parts,
            Store.Surroundings around,
            ConsensusParts consensus,
            ClusterMembership membership) {
        return new Verifier(
                new Verifier.Parts(
                        parts.self(),
                        consensus.raft(),
                        membership,
                        consensus.book(),
                        consensus.client(),
                        consensus.pieces(),
                        parts.folder(),
                        new DamageWatch(parts.folder(), parts.engine().drafts()),
                        new VerifyCounters(around.metrics()),
                        around.halt()),
                config.verifyInterval());
    }

    /// Stops the parts in an order in which none is called after it has stopped.
    void close() {
        changes.close();
        local.transactions().close();
        membership.close();
        consensus.service().close();
        consensus.raft().close();
        consensus.client().close();
    }
}
