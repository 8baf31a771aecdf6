// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.rqlite.api.BackupSink;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Halt;
import org.rqlite.engine.log.RecordCodec;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.StoreException;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.FolderExchange;
import org.rqlite.store.disk.FolderLock;
import org.rqlite.store.wait.Polling;
import org.rqlite.store.wiring.Store;

/// Makes a data folder the only node of a new cluster that begins with a given database: the way on when a database is
/// lost here and no other member has it. What the folder held is kept in it.
///
/// @param dataFolder made if it is missing
/// @param nodeId of the new node; empty for the id that the folder has
/// @param foreignKeys the flag `-fk` of the new cluster; it is on as well if it was for the node of this folder
/// @param extensions of SQLite, for the new cluster
public record Refounding(
        Path dataFolder, Optional<String> nodeId, boolean foreignKeys, StoreConfig.Extensions extensions) {
    private static final String USUAL_ID = "localhost:4002"; // the default of -raft-addr
    private static final Duration READY_MAX = Duration.ofSeconds(30);
    private static final int PIECE_BYTES = 1 << 20;

    /// Where the database comes from.
    @FunctionalInterface
    public interface Origin {
        /// Called first, when the data directory is locked and nothing has been written to it yet.
        ///
        /// @throws IOException if the disk refuses
        default void prepare() throws IOException {}

        /// Finds or makes the database file.
        ///
        /// @param scratch an empty folder, deleted afterwards, for a file that has to be made
        /// @return a database file that is whole without any journal beside it; only read
        /// @throws IOException if there is none, or the disk refuses
        Path file(Path scratch) throws IOException;

        /// Called last, before the new node takes the place of the old one.
        ///
        /// @param fresh the data directory of the new node
        /// @throws IOException if the disk refuses
        default void complete(Path fresh) throws IOException {}
    }

    /// What is in the folder now.
    ///
    /// @param nodeId of the new node
    /// @param replaced where all is that the old node had
    public record Done(String nodeId, Path replaced) {}

    /// Does it. Blocks as long as a load of the file takes. The new node's port is open on the loopback address
    /// meanwhile.
    ///
    /// @param origin of the database
    /// @param halt ends the process if the disk fails; the folder is then as it was
    /// @return the next start of a node on the folder finds it in its new cluster
    /// @throws StoreException if the folder is in use, or the file is no whole database; nothing was changed
    public Done run(Origin origin, Halt halt) {
        try {
            Files.createDirectories(dataFolder);
            try (var _ = FolderLock.take(dataFolder)) {
                var exchange = new FolderExchange(dataFolder);
                exchange.finish();
                origin.prepare();
                var id = nodeId.or(this::formerId).orElse(USUAL_ID);
                try {
                    var fresh = exchange.begin();
                    found(fresh, id, origin.file(exchange.scratch()), halt);
                    origin.complete(fresh);
                    return new Done(id, exchange.complete());
                } finally {
                    exchange.abandon();
                }
            }
        } catch (DataFolderException | DatabaseException | BrokenDatabaseException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (IOException | UncheckedIOException e) {
            throw new StoreException("cannot make a new cluster in " + dataFolder + ": " + e.getMessage(), e);
        }
    }

    private void found(Path folder, String id, Path database, Halt halt) throws IOException {
        var port = freePort();
        var address = "127.0.0.1:" + port; // the node tells its own when it starts
        var usual = StoreConfig.of(folder, new StoreConfig.Addresses("127.0.0.1", port, address, "http://" + address));
        var config = new StoreConfig(
                folder,
                new StoreConfig.Identity(Optional.of(id), usual.identity().version()),
                usual.addresses(),
                foreignKeys || hadForeignKeys(),
                usual.forming(),
                usual.ending(),
                usual.raft(),
                usual.snapshots(),
                usual.sqlite().with(extensions),
                usual.verifyInterval(),
                usual.slowThreshold(),
                usual.transactions(),
                usual.capture(),
                usual.upkeep(),
                usual.transport(),
                usual.host());
        try (var store = Store.open(config, halt, InstantSource.system(), new SecureRandom())) {
            store.formation().foundAlone();
            var _ = Polling.until(
                    () -> store.services().cluster().leader().isPresent(), READY_MAX); // for its extensions
            store.services().loads().boot(sink -> copy(database, sink));
        }
    }

    private static void copy(Path database, BackupSink sink) {
        var piece = new byte[PIECE_BYTES];
        try (var in = Files.newInputStream(database)) {
            for (var read = in.read(piece); read > 0; read = in.read(piece)) sink.piece(piece, 0, read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The id in `node.json`; if that file is lost or damaged, the id of the cluster's only member.
    private Optional<String> formerId() {
        try {
            var known = KnownCluster.read(dataFolder, "", "");
            if (!known.nodeId().isEmpty()) return Optional.of(known.nodeId());
            return known.record()
                    .map(ReplicatedRecord::members)
                    .filter(members -> members.size() == 1)
                    .map(members -> members.getFirst().id());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hadForeignKeys() throws IOException {
        return DatabaseFolder.lastRecord(dataFolder)
                .map(record -> RecordCodec.decode(record.toArray()))
                .filter(ReplicatedRecord::foreignKeysFlag)
                .isPresent();
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
