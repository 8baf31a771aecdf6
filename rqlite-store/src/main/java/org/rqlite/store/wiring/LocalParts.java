// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.time.Duration;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.backup.LocalBackups;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.load.LocalLoads;
import org.rqlite.store.membership.Terms;
import org.rqlite.store.propose.DraftLoop;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.LeaderQuestion;
import org.rqlite.store.read.Leadership;
import org.rqlite.store.read.LinearizableRead;
import org.rqlite.store.read.ReadIndex;
import org.rqlite.store.read.ReadLevels;
import org.rqlite.store.read.TermRound;
import org.rqlite.store.request.LocalDatabase;
import org.rqlite.store.request.NodeLeadership;
import org.rqlite.store.request.PositionedReads;
import org.rqlite.store.request.RequestRegistry;
import org.rqlite.store.request.SlowLog;
import org.rqlite.store.room.BackupRoom;
import org.rqlite.store.room.RoomRules;
import org.rqlite.store.room.RoomWatch;
import org.rqlite.store.transaction.Transactions;

/// What serves requests on this node without forwarding them, for its own clients and for other nodes alike.
///
/// @param leaderWait the longest wait for a leader
/// @param rooms the free space on the disks of the voters
record LocalParts(
        Leadership leadership,
        Duration leaderWait,
        ReadIndex readIndex,
        ReadLevels levels,
        RoomWatch rooms,
        RequestRegistry registry,
        Transactions transactions,
        LocalDatabase database,
        PositionedReads positioned,
        LocalBackups backups,
        LocalLoads loads) {
    static LocalParts of(StoreConfig config, StorageParts parts, ConsensusParts consensus, Store.Surroundings around) {
        var raft = consensus.raft();
        var book = consensus.book();
        var client = consensus.client();
        var engine = parts.engine();
        var id = parts.self().id();
        var data = config.dataFolder();

        var readIndex = readIndex(config, consensus);
        var leadership = new NodeLeadership(raft, book, id);
        var wait = leaderWait(config.raft());
        var reads = new LinearizableRead(raft, leadership, readIndex, new LeaderQuestion(leadership, client), wait);
        var levels =
                new ReadLevels(raft, id, leadership, reads, config.forming().restores());

        levels.settling(!config.sqlite().extensions().paths().isEmpty());
        var rooms = new RoomWatch(id, data, config.sqlite().diskReserve(), engine, raft, book, client);
        var rules = new RoomRules(rooms, engine);
        var budget = config.sqlite().writeBudget();
        var slowLog = new SlowLog(config.slowThreshold());
        var registry = new RequestRegistry(parts.self().greeting(), slowLog);
        var transactions = new Transactions(new Transactions.Parts(
                id, config, raft, engine, levels, rules, registry, around.clock(), around.metrics(), around.halt()));
        var database =
                new LocalDatabase(raft.proposer(), engine, levels, rules, budget, consensus.counters(), transactions);
        DraftLoop.start(
                raft.proposer(),
                new DraftLoop.Parts(engine.drafts(), raft.keys(), rules, raft::isReadyLeader, budget, around.halt()));
        raft.watch(() -> look(raft, transactions, slowLog));
        var positioned = new PositionedReads(engine, consensus.applied(), levels, registry);
        var backupRoom = new BackupRoom(rooms::here, data);
        var backups = new LocalBackups(
                raft, positioned, parts.folder(), levels, data, backupRoom, around.clock(), consensus.counters());
        var memory = config.host().memoryBytes();
        var extensions = engine.config().extensions();
        var loads = new LocalLoads(raft, levels, rules, DatabaseFolder.temporary(data), id, memory, extensions);
        return new LocalParts(
                leadership,
                wait,
                readIndex,
                levels,
                rooms,
                registry,
                transactions,
                database,
                positioned,
                backups,
                loads);
    }

    private static ReadIndex readIndex(StoreConfig config, ConsensusParts consensus) {
        var raft = consensus.raft();
        var terms =
                new Terms(consensus.client(), consensus.book(), consensus.self()::cluster, consensus.logged()::current);
        var asking = new TermRound.Asking(terms, config.raft().heartbeatTimeout(), raft.deadlines());
        return new ReadIndex(consensus.self().id(), raft.state(), asking, consensus.raftCounters());
    }

    private static void look(RaftNode raft, Transactions transactions, SlowLog slowLog) {
        if (raft.commitIndex() > raft.applied().at().index()) raft.proposer().applying(System.nanoTime());
        transactions.look(System.nanoTime());
        slowLog.look(System.nanoTime());
    }

    /// The time that it takes to notice the loss of a leader and to elect another, plus one second.
    private static Duration leaderWait(StoreConfig.Raft times) {
        var election = times.electionTimeout();
        return times.heartbeatTimeout().plus(election).plus(election).plusSeconds(1);
    }
}
