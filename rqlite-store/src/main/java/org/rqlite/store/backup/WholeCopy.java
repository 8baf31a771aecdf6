// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.sqlite.DamageCheck;
import org.rqlite.engine.sqlite.EngineConfig;
import org.rqlite.engine.sqlite.Extensions;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.SqliteDatabase;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.FaultPoints;
import org.rqlite.store.disk.FolderTree;
import org.rqlite.store.disk.HeldSnapshot;
import org.rqlite.store.raft.LogReplay;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.room.BackupRoom;

/// All that a node without a leader holds: a copy of its last snapshot, with its whole log applied.
///
/// The copy is a data folder of its own in `DATA/tmp`, so that it is made by what makes the database itself.
///
/// @param scratch deleted at the end
/// @param folder the copy's
/// @param engine open on it
public record WholeCopy(Path scratch, DatabaseFolder folder, SqliteEngine engine) implements AutoCloseable {
    private static final int PIECE_BYTES = 1 << 20;

    /// Takes as long as the copying and a restart's replay do.
    ///
    /// @param node without a leader
    /// @param data its data folder
    /// @param source its database there, which is only read
    /// @param scratch does not exist
    /// @param room ends the copying before it fills the disk
    /// @throws IOException if the disk refuses, or there is nothing to copy
    static WholeCopy make(
            RaftNode node, Path data, DatabaseFolder source, Path scratch, BackupRoom room, Extensions extensions)
            throws IOException {
        var cluster = node.cluster().orElseThrow(() -> new IOException("this node belongs to no cluster"));
        var folder = DatabaseFolder.open(scratch, FaultPoints.NONE);
        try {
            var start = node.view().snapshot().index() < 0 ? Applied.NONE : copy(source, folder, room);
            return new WholeCopy(
                    scratch, folder, apply(scratch, folder, start, data.resolve("raft"), cluster, room, extensions));
        } catch (IOException | RuntimeException e) {
            FolderTree.delete(scratch);
            throw e;
        }
    }

    /// Opens a copy so that a log can be applied to it.
    ///
    /// @param start what the copy holds
    public static SqliteEngine open(DatabaseFolder folder, Applied start, Extensions extensions) {
        var state = start.record().map(ReplicatedRecord::connection).orElse(ConnectionState.founding(false));
        var config = EngineConfig.of(folder.databaseFile()).with(extensions.with(ExtensionSet.of(start.record())));
        var engine = SqliteEngine.open(config.with(DamageCheck.VERIFIED), state);
        try {
            engine.raise(start.record().map(ReplicatedRecord::featureLevel).orElse(1));
            return engine;
        } catch (RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    /// Applies a log to a copy of what it goes on from, and folds all into the copy's main file.
    private static SqliteEngine apply(
            Path scratch,
            DatabaseFolder folder,
            Applied start,
            Path raft,
            UUID cluster,
            BackupRoom room,
            Extensions extensions)
            throws IOException {
        var engine = open(folder, start, extensions);
        try {
            var database = new SqliteDatabase(engine, folder);
            new LogReplay(database, start, DatabaseFolder.temporary(scratch), group -> {
                        room.require(engine.walBytes()); // which is folded into the main file later
                        return database.apply(group.requests());
                    })
                    .run(raft, cluster);
            return engine;
        } catch (IOException | RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    HeldSnapshot held() throws IOException {
        return folder.hold().take();
    }

    private static Applied copy(DatabaseFolder source, DatabaseFolder copy, BackupRoom room) throws IOException {
        try (var held = source.hold().take();
                var _ = room.claim(held.bytes());
                var file = FileChannel.open(
                        copy.incomingFile(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            var piece = ByteBuffer.allocate(PIECE_BYTES);
            for (var at = 0L; at < held.bytes(); at += piece.limit()) {
                piece.clear().limit((int) Math.min(PIECE_BYTES, held.bytes() - at));
                room.require(0);
                held.fill(at, piece);
                piece.flip();
                while (piece.hasRemaining()) file.write(piece);
            }
            copy.installLost(held.at(), held.record(), held.sum());
            return Applied.of(copy.replace());
        }
    }

    @Override
    public void close() throws IOException {
        engine.close();
        folder.close();
        FolderTree.delete(scratch);
    }
}
