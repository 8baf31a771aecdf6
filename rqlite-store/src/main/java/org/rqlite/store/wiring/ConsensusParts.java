// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.io.IOException;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.apply.AppliedState;
import org.rqlite.store.apply.CountedDatabase;
import org.rqlite.store.apply.DatabaseCounters;
import org.rqlite.store.apply.SqliteDatabase;
import org.rqlite.store.change.ChangeTransfer;
import org.rqlite.store.damage.Damage;
import org.rqlite.store.damage.DamagedFolderException;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.membership.AddressBook;
import org.rqlite.store.membership.CopyCheck;
import org.rqlite.store.membership.MoveCheck;
import org.rqlite.store.membership.Self;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerLimits;
import org.rqlite.store.peer.PeerService;
import org.rqlite.store.peer.RaftGreetings;
import org.rqlite.store.raft.LocalRaftState;
import org.rqlite.store.raft.LoggedRecord;
import org.rqlite.store.raft.RaftConfig;
import org.rqlite.store.raft.RaftCounters;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.snapshot.SnapshotPull;
import org.rqlite.store.verify.HashedPieces;

/// Ratis and the node-to-node port, with everything that their threads call.
///
/// Those threads call back before [RaftNode#start] returns, so all that they use is created first. Only the handler
/// depends on later parts, and it answers "store not open" until it has them.
///
/// @param logged the members as the log names them
/// @param book the addresses of the other nodes
/// @param copies stops this node if it is a copy
/// @param handler answers other nodes
/// @param pieces the hashes that log entries asked for
record ConsensusParts(
        Self self,
        LoggedRecord logged,
        AddressBook book,
        CopyCheck copies,
        PeerRequestHandler handler,
        PeerClient client,
        PeerService service,
        RaftNode raft,
        AppliedState applied,
        ChangeTransfer changes,
        HashedPieces pieces,
        DatabaseCounters counters,
        RaftCounters raftCounters) {
    /// Starts Ratis. The port answers before this returns.
    ///
    /// @throws IOException if the log cannot be opened or the port is in use
    static ConsensusParts start(StoreConfig config, StorageParts parts, Store.Surroundings around) throws IOException {
        var self = parts.self();
        var applied = new AppliedState(parts.recovered(), parts.changes());
        var state = new LocalRaftState(self.id(), applied);
        var logged = logged(config, self, applied);
        var handler = new PeerRequestHandler(self, config.identity().version(), new PeerCounters(around.metrics()));
        var limits = PeerLimits.of(config.host().memoryBytes());
        var client = PeerClient.open(self::greeting, limits, around.route(), around.security())
                .with(config.transport());
        var book = new AddressBook(self::cluster, logged::current, new MoveCheck(self, client));
        var copies = new CopyCheck(self, logged.current(), client, around.halt());
        var service = PeerService.of(handler, limits, around.security()).with(config.transport());
        var changes = new ChangeTransfer(parts.changes().folder(), client);
        try {
            copies.beforeStart(around.route(), around.opening());
            var peers = new RaftNode.Peers(
                    service::install,
                    new RaftGreetings(self::greeting, book::incarnationOf, book::accepts),
                    id -> book.addressOf(id).map(around.route()),
                    new SnapshotPull(client, book::addressOf, self::cluster, parts.folder()).with(changes),
                    around.security().dialing());
            var counters = counters(parts, around, client);
            var pieces = new HashedPieces(() -> state.servingLeader().isPresent());
            var database = new CountedDatabase(new SqliteDatabase(parts.engine(), parts.folder(), pieces), counters);
            var raftCounters = new RaftCounters(around.metrics());
            var raft = RaftNode.start(
                    new RaftNode.Parts(database, state, around.clock(), around.random(), peers, raftCounters),
                    raftConfig(config, self),
                    around.halt());
            raft.watch(() -> followLog(logged, raft));
            return new ConsensusParts(
                    self,
                    logged,
                    book,
                    copies,
                    handler,
                    client,
                    service,
                    raft,
                    applied,
                    changes,
                    pieces,
                    counters,
                    raftCounters);
        } catch (IOException | RuntimeException e) {
            service.close();
            client.close();
            throw e;
        }
    }

    /// A log in which this node's id means an earlier incarnation is the beginning of the cluster's, which came during
    /// a
    /// join. Ratis would take the node for that voter, and as the only one it would elect itself (S1).
    private static LoggedRecord logged(StoreConfig config, Self self, AppliedState applied) throws IOException {
        var logged = new LoggedRecord(config.dataFolder().resolve("raft"), self::cluster, applied);
        var isEarlier = logged.current()
                .flatMap(record -> record.member(self.id()))
                .filter(member -> !member.incarnation().equals(self.member().incarnation()))
                .isPresent();
        if (!isEarlier) return logged;
        throw new DamagedFolderException(
                new Damage("the join of this node was interrupted before it had caught up", KnownCluster.of(config)));
    }

    private static void followLog(LoggedRecord logged, RaftNode raft) {
        if (logged.look(raft)) raft.addressesChanged();
    }

    private static DatabaseCounters counters(StorageParts parts, Store.Surroundings around, PeerClient client) {
        PeerCounters.show(around.metrics(), client);
        var counters = new DatabaseCounters(around.metrics());
        if (parts.recovered().at().index() >= 0) counters.started(parts.folder().wasFetched());
        return counters;
    }

    private static RaftConfig raftConfig(StoreConfig config, Self self) {
        return new RaftConfig(
                config.dataFolder().resolve("raft"),
                DatabaseFolder.temporary(config.dataFolder()),
                self.id(),
                self.cluster(),
                config.addresses().bindHost(),
                config.addresses().bindPort(),
                config.raft(),
                config.snapshots(),
                config.host().memoryBytes());
    }
}
