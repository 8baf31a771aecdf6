// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.Sections;
import org.rqlite.engine.sqlite.EngineConfig;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.StoreException;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.SqliteDatabase;
import org.rqlite.store.change.CaptureState;
import org.rqlite.store.change.ChangeFolder;
import org.rqlite.store.change.ChangeWriter;
import org.rqlite.store.damage.Damage;
import org.rqlite.store.damage.DamagedFolderException;
import org.rqlite.store.damage.FolderChecks;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.CopyMark;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.FaultPoints;
import org.rqlite.store.disk.FolderExchange;
import org.rqlite.store.disk.FolderLock;
import org.rqlite.store.disk.FolderTree;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.LogTail;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.disk.Recovered;
import org.rqlite.store.disk.RejoinFile;
import org.rqlite.store.disk.StoppedDatabase;
import org.rqlite.store.extension.ExtensionFiles;
import org.rqlite.store.extension.ExtensionKeeper;
import org.rqlite.store.founding.EntryState;
import org.rqlite.store.founding.FoundingFile;
import org.rqlite.store.founding.FoundingId;
import org.rqlite.store.membership.Self;
import org.rqlite.store.raft.RaftConfig;
import org.rqlite.store.raft.RaftSettings;

/// The data folder, locked and brought into the state of its last snapshot, and the engine open on it.
///
/// @param lock held until the store is closed
/// @param self this node
/// @param folder the database folder
/// @param recovered what the main file holds
/// @param engine open at that state
/// @param changes writes the change files, which end at that state
record StorageParts(
        FolderLock lock,
        Self self,
        DatabaseFolder folder,
        Applied recovered,
        SqliteEngine engine,
        ChangeWriter changes) {
    private static final System.Logger LOG = System.getLogger(StorageParts.class.getName());

    /// @throws org.rqlite.store.disk.DataFolderException if the node must not start on this folder
    /// @throws DamagedFolderException likewise
    /// @throws StoreException likewise
    static StorageParts open(StoreConfig config, Store.Surroundings around) throws IOException {
        var data = config.dataFolder();
        Files.createDirectories(data);
        var lock = FolderLock.take(data);
        try {
            new FolderExchange(data).finish();
            if (config.addresses().isAlone()) refuseMemberOfOthers(config);
            check(config);
            // first, because the WAL may be what has filled the disk
            new StoppedDatabase(data.resolve("db")).discardWal(new FolderChecks(data).log());
            return open(config, around, lock, DatabaseFolder.open(data, FaultPoints.configured()));
        } catch (IOException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    private static StorageParts open(
            StoreConfig config, Store.Surroundings around, FolderLock lock, DatabaseFolder folder) throws IOException {
        var data = config.dataFolder();
        SqliteEngine engine = null;
        try {
            if (!config.host().shared()) SqliteEngine.keepTemporaryFilesIn(DatabaseFolder.temporary(data));
            var extensions = ExtensionFiles.install(config.sqlite().extensions().paths(), ExtensionFiles.folder(data));
            var wish = ExtensionKeeper.wish(config.sqlite().extensions(), extensions);
            var node = finishDropping(data, identify(config, around.random()));
            var recovered = recover(config, node, folder, around);
            var record = recovered.record();
            var state = record.map(known -> known.connection()).orElse(ConnectionState.founding(config.foreignKeys()));
            engine = SqliteDatabase.open(
                    engineConfig(config, folder).with(extensions.with(ExtensionSet.of(record))), state, folder);
            if (record.isPresent()) engine.raise(record.get().featureLevel());
            if (recovered.at().index() >= 0) folder.checkInBackground(around.halt());
            var self = self(config, node, engine.sqliteVersion());
            self.wish(ExtensionSet.SECTION, wish);
            self.wish(
                    CaptureState.WISHES,
                    CaptureState.encode(Map.of(self.id(), config.capture().wish())));
            return new StorageParts(lock, self, folder, recovered, engine, changes(config, recovered));
        } catch (IOException | RuntimeException | Error e) {
            if (engine != null) engine.close();
            folder.close();
            throw e;
        }
    }

    private static ChangeWriter changes(StoreConfig config, Applied recovered) throws IOException {
        var limits = new ChangeFolder.Limits(
                config.capture().bytesMax(), config.sqlite().diskReserve());
        var sections = recovered.record().map(ReplicatedRecord::sections).orElse(Sections.NONE);
        return new ChangeWriter(
                ChangeFolder.open(config.dataFolder(), limits, recovered.at().index() + 1, sections));
    }

    /// Closes what is open, in the order in which nothing is written any more.
    void close() throws IOException {
        try (lock;
                changes) {
            engine.close();
            folder.close();
        }
    }

    /// @param sqliteVersion empty while no database is open
    private static Self self(StoreConfig config, NodeFile node, String sqliteVersion) {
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

    private static NodeFile identify(StoreConfig config, RandomGenerator random) throws IOException {
        var id = config.identity().nodeId();
        return id.isPresent()
                ? NodeFile.startAs(config.dataFolder(), id.get(), random)
                : NodeFile.start(config.dataFolder(), config.addresses().defaultId(), random);
    }

    /// Finishes the deletion of a group whose founding is dead, before the group could vote (F6).
    private static NodeFile finishDropping(Path data, NodeFile node) throws IOException {
        var cluster = node.clusterId();
        if (cluster.isEmpty()) return node;
        var entry = FoundingFile.read(data).entry(new FoundingId(cluster.get()));
        if (entry.filter(found -> found.state() == EntryState.DROPPED).isEmpty()) return node;
        new LogFolder(RaftConfig.logFolder(data.resolve("raft"), cluster.get())).deleteGroup();
        return node.leave(data);
    }

    /// Without a port such a node would never have a leader, or would leave the others behind without their knowing.
    private static void refuseMemberOfOthers(StoreConfig config) throws IOException {
        var known = KnownCluster.of(config);
        var others = new ArrayList<>(new RejoinFile(config.dataFolder()).read());
        others.addAll(known.record()
                .map(record -> record.members().stream()
                        .filter(member -> !member.id().equals(known.nodeId()))
                        .map(Member::raftAddress)
                        .toList())
                .orElseGet(known::others));
        if (others.isEmpty()) return;
        throw new StoreException(("the data directory %s belongs to a cluster with other nodes, at %s: give this node"
                        + " its node-to-node address, or remove the others from the cluster first")
                .formatted(config.dataFolder(), String.join(",", others)));
    }

    private static void check(StoreConfig config) throws IOException {
        var copy = new CopyMark(config.dataFolder()).refusal();
        if (copy.isPresent()) throw new StoreException(copy.get());
        var checks = new FolderChecks(config.dataFolder());
        var damage = checks.damage();
        if (damage.isPresent()) throw new DamagedFolderException(new Damage(damage.get(), KnownCluster.of(config)));
        var other = checks.otherCluster();
        if (other.isPresent()) throw new StoreException(other.get());
    }

    private static Applied recover(StoreConfig config, NodeFile node, DatabaseFolder folder, Store.Surroundings around)
            throws IOException {
        var log = new FolderChecks(config.dataFolder()).log();
        var cut = LogTail.cutTorn(log, RaftSettings.RECORD_BYTES_MAX);
        if (cut > 0)
            LOG.log(Level.WARNING, "cut a half-written entry off the log, it was never acknowledged bytes=" + cut);
        var found = folder.recover(log, SqliteDatabase::finishCheckpoint);
        if (found instanceof Recovered.Lost lost) {
            // a database that differs from the others has had other changes, too
            if (lost.source().isPresent()) FolderTree.delete(config.dataFolder().resolve(ChangeFolder.NAME));
            new LostDatabase(self(config, node, ""), folder, log).replace(lost, config, around);
            found = folder.recover(log, SqliteDatabase::finishCheckpoint);
        }
        return switch (found) {
            case Recovered.Fresh _ -> {
                if (log.firstIndex().isEmpty()) check(config); // the database may have turned out unusable only now
                yield Applied.NONE;
            }
            case Recovered.At snapshot -> Applied.of(snapshot);
            case Recovered.Lost lost ->
                throw new DamagedFolderException(new Damage(lost.message(), KnownCluster.of(config)));
        };
    }

    private static EngineConfig engineConfig(StoreConfig config, DatabaseFolder folder) {
        var usual = EngineConfig.of(folder.databaseFile());
        return new EngineConfig(
                        folder.databaseFile(),
                        config.sqlite().readers(),
                        usual.readQueueSizeMax(),
                        config.sqlite().lengthMax(),
                        // an I/O error in a mapped file would end the application's JVM
                        config.sqlite().mmap() && !config.host().shared(),
                        usual.readTimeMax())
                .with(new EngineConfig.Memory(
                        config.host().memoryBytes(), config.host().shared()));
    }
}
