// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.rqlite.api.Readiness;
import org.rqlite.api.Services;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.apply.CountedDatabase;
import org.rqlite.store.apply.DatabaseCounters;
import org.rqlite.store.apply.SqliteDatabase;
import org.rqlite.store.backup.BackupForwarding;
import org.rqlite.store.backup.LocalBackups;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.load.ClusterLoads;
import org.rqlite.store.load.LoadForwarding;
import org.rqlite.store.load.LocalLoads;
import org.rqlite.store.membership.AddressBook;
import org.rqlite.store.membership.ClusterMembership;
import org.rqlite.store.membership.ClusterView;
import org.rqlite.store.membership.Self;
import org.rqlite.store.membership.Terms;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerLimits;
import org.rqlite.store.peer.PeerService;
import org.rqlite.store.raft.LoggedRecord;
import org.rqlite.store.raft.RaftConfig;
import org.rqlite.store.raft.RaftCounters;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.LeaderQuestion;
import org.rqlite.store.read.LinearizableRead;
import org.rqlite.store.read.ReadIndex;
import org.rqlite.store.read.ReadLevels;
import org.rqlite.store.read.TermRound;
import org.rqlite.store.request.ClusterDatabase;
import org.rqlite.store.request.ForwardCounters;
import org.rqlite.store.request.Forwarding;
import org.rqlite.store.request.LocalDatabase;
import org.rqlite.store.request.NodeLeadership;
import org.rqlite.store.room.RoomRules;
import org.rqlite.store.room.RoomWatch;
import org.rqlite.store.room.SortGuard;
import org.rqlite.store.snapshot.SnapshotPull;
import org.rqlite.store.verify.HashedPieces;
import org.rqlite.store.verify.Verifier;
import org.rqlite.store.verify.VerifyCounters;

/// What runs on an open folder: the node-to-node port, the consensus layer, the dealings with the cluster.
///
/// @param self this node
/// @param book where the others are
/// @param client calls them
/// @param service serves them
/// @param raft the consensus layer
/// @param forming founding, joining, leaving
/// @param services what clients get, from the leader if need be
/// @param cluster the part of them that knows the peers
/// @param local copies this node's database
/// @param restore gives a new cluster its first database
/// @param verifier compares the members' databases
/// @param rooms what the disks have left
/// @param counters of what the database does
record RunningParts(
        Self self,
        AddressBook book,
        PeerClient client,
        PeerService service,
        RaftNode raft,
        ClusterMembership forming,
        Services services,
        ClusterView cluster,
        LocalBackups local,
        Restore restore,
        Verifier verifier,
        RoomWatch rooms,
        DatabaseCounters counters) {
    /// Starts all of it; the port answers before this returns.
    ///
    /// @throws IOException if the disk refuses or the port is taken
    static RunningParts start(StoreConfig config, OpenParts parts, Store.Surroundings around) throws IOException {
        var self = self(config, parts.node(), parts.engine().sqliteVersion());
        var logged = new LoggedRecord(config.dataFolder().resolve("raft"), self::cluster, parts.recovered());
        // the consensus layer asks for addresses while it starts
        var record = new AtomicReference<Supplier<Optional<ReplicatedRecord>>>(() -> logged.over(parts.recovered()));
        var book = new AddressBook(self::cluster, () -> record.get().get());
        var handler = new PeerRequestHandler(self, config.identity().version(), new PeerCounters(around.metrics()));
        var client = PeerClient.open(self::greeting, PeerLimits.DEFAULT, around.route(), around.security());
        var service = PeerService.of(handler, PeerLimits.DEFAULT, around.security());
        var random = new SplittableRandom(around.random().nextLong());
        try {
            var peers = new RaftNode.Peers(
                    service::install,
                    id -> book.addressOf(id).map(around.route()),
                    new SnapshotPull(client, book::addressOf, self::cluster, parts.folder()),
                    around.security().dialing());
            var counters = new DatabaseCounters(around.metrics());
            if (parts.recovered().at().index() >= 0) counters.keptFile();
            var serving = new AtomicReference<BooleanSupplier>(() -> false);
            var pieces = new HashedPieces(() -> serving.get().getAsBoolean());
            var database = new CountedDatabase(new SqliteDatabase(parts.engine(), parts.folder(), pieces), counters);
            var raftCounters = new RaftCounters(around.metrics());
            var raft = RaftNode.start(
                    new RaftNode.Parts(
                            database,
                            parts.recovered(),
                            around.clock(),
                            around.random(),
                            node -> {
                                if (logged.look(node)) node.addressesChanged();
                                handler.look();
                            },
                            peers,
                            raftCounters),
                    raftConfig(config, parts),
                    around.halt());
            record.set(() -> logged.over(raft.applied()));
            serving.set(() -> raft.servingLeader().isPresent());
            try {
                var terms = new Terms(client, book, self::cluster, () -> logged.over(raft.applied()));
                var readIndex = new ReadIndex(
                        self.id(),
                        raft.state(),
                        new TermRound.Asking(terms, config.raft().heartbeatTimeout(), raft.deadlines()),
                        raftCounters);
                var forming = ClusterMembership.start(new ClusterMembership.Parts(
                        self,
                        book,
                        () -> logged.over(raft.applied()),
                        raft,
                        readIndex,
                        client,
                        random,
                        around.halt(),
                        around.metrics()));
                var leadership = new NodeLeadership(raft, book, self.id());
                var wait = leaderWait(config);
                var levels = new ReadLevels(
                        raft,
                        self.id(),
                        leadership,
                        new LinearizableRead(raft, leadership, readIndex, new LeaderQuestion(leadership, client), wait),
                        config.forming().restores());
                var rooms = new RoomWatch(
                        self.id(),
                        config.dataFolder(),
                        config.sqlite().diskReserve(),
                        parts.engine(),
                        raft,
                        book,
                        client);
                var rules = new RoomRules(rooms, parts.engine());
                var local = new LocalDatabase(
                        raft.proposer(),
                        parts.engine(),
                        levels,
                        rules,
                        config.sqlite().writeBudget(),
                        counters);
                var forwards = new ForwardCounters(around.metrics());
                var everywhere = new ClusterDatabase(local, levels, new Forwarding(leadership, client, wait, forwards));
                var copies = new LocalBackups(
                        raft, parts.engine(), parts.folder(), levels, config.dataFolder(), around.clock(), counters);
                var backups = new BackupForwarding(copies, leadership, client, wait, forwards);
                var taken =
                        new LocalLoads(raft, levels, rules, DatabaseFolder.temporary(config.dataFolder()), self.id());
                var loads = new ClusterLoads(
                        taken,
                        new LoadForwarding(leadership, client, wait, forwards),
                        everywhere,
                        () -> raft.applied().record().map(ReplicatedRecord::connection));
                var cluster = new ClusterView(
                        raft,
                        forming,
                        client,
                        book,
                        self,
                        config.identity().version(),
                        () -> readiness(levels, parts),
                        wait,
                        counters);
                var verifier = new Verifier(
                        new Verifier.Parts(
                                self,
                                raft,
                                forming,
                                book,
                                client,
                                pieces,
                                parts.folder(),
                                new VerifyCounters(around.metrics()),
                                around.halt()),
                        config.verifyInterval());
                handler.open(new PeerRequestHandler.Open(
                        raft,
                        readIndex,
                        levels,
                        forming,
                        book,
                        local,
                        copies,
                        taken,
                        parts.folder(),
                        rooms,
                        new SortGuard(rooms, parts.engine()),
                        verifier));
                return new RunningParts(
                        self,
                        book,
                        client,
                        service,
                        raft,
                        forming,
                        new Services(everywhere, backups, loads, cluster, verifier),
                        cluster,
                        copies,
                        new Restore(raft, parts.engine(), levels, taken, new LeaderQuestion(leadership, client)),
                        verifier,
                        rooms,
                        counters);
            } catch (IOException | RuntimeException e) {
                raft.close();
                throw e;
            }
        } catch (IOException | RuntimeException e) {
            service.close();
            client.close();
            throw e;
        }
    }

    private static Readiness readiness(ReadLevels levels, OpenParts parts) {
        if (levels.isRestoring()) return new Readiness.StoreNotReady();
        return new Probe(parts.engine())
                .failure()
                .<Readiness>map(Readiness.DatabaseNotOk::new)
                .orElseGet(Readiness.Ready::new);
    }

    /// Stops in the order in which nobody is called that has ended.
    void close() {
        forming.close();
        service.close();
        raft.close();
        client.close();
    }

    /// As long as it takes to notice that a leader is gone and to elect another, and a second.
    static Duration leaderWait(StoreConfig config) {
        var election = config.raft().electionTimeout();
        return config.raft().heartbeatTimeout().plus(election).plus(election).plusSeconds(1);
    }

    /// @param sqliteVersion empty while no database is open
    static Self self(StoreConfig config, NodeFile node, String sqliteVersion) {
        var member = new Member(
                node.nodeId(),
                node.incarnation(),
                config.addresses().raftAddress(),
                config.addresses().apiUrl(),
                config.forming().voter(),
                sqliteVersion,
                System.getProperty("os.name") + "/" + System.getProperty("os.arch"));
        return new Self(
                config.dataFolder(),
                node,
                member,
                config.foreignKeys(),
                config.forming().expect());
    }

    private static RaftConfig raftConfig(StoreConfig config, OpenParts parts) {
        var snapshots = config.snapshots();
        var times = config.raft();
        return new RaftConfig(
                config.dataFolder().resolve("raft"),
                DatabaseFolder.temporary(config.dataFolder()),
                parts.node().nodeId(),
                parts.node().clusterId(),
                config.addresses().bindHost(),
                config.addresses().bindPort(),
                new RaftConfig.Times(
                        times.heartbeatTimeout(), times.electionTimeout(), times.applyTimeout(), times.commitTimeout()),
                new RaftConfig.Trigger(snapshots.interval(), snapshots.entries(), snapshots.walBytes()));
    }
}
