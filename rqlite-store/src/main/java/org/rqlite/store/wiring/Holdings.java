// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.room.BackupRoom;
import org.rqlite.store.room.RoomWatch;

/// What this node holds, for whoever decides whether to copy it and where to. Any thread, while the store is open.
public final class Holdings {
    private final RaftNode raft;
    private final RoomWatch rooms;
    private final SqliteEngine engine;
    private final Path data;

    Holdings(RaftNode raft, RoomWatch rooms, SqliteEngine engine, Path data) {
        this.raft = raft;
        this.rooms = rooms;
        this.engine = engine;
        this.data = data;
    }

    /// The last entry that was applied. While it stays, the database does.
    ///
    /// @return counted from 1, as rqlite does
    public long index() {
        return raft.applied().at().index() + 1;
    }

    /// Whether the database has never had a table.
    ///
    /// @return false also if all tables were dropped
    public boolean isBlank() {
        return engine.isBlank();
    }

    /// The cluster, if it began empty because its automatic restore failed.
    ///
    /// @return its ID; empty for every other cluster
    public Optional<UUID> unrestoredCluster() {
        return raft.applied().record().filter(ReplicatedRecord::restoreFailed).map(ReplicatedRecord::clusterId);
    }

    /// A folder for files that are needed for a while.
    ///
    /// @return within the data folder; emptied at each start
    public Path scratch() {
        return DatabaseFolder.temporary(data);
    }

    /// Why a backup must not use more of the data disk.
    ///
    /// @param bytes that it has yet to write there
    /// @return empty if they leave enough room for writes
    public Optional<String> shortage(long bytes) {
        return new BackupRoom(rooms::here, data).shortage(bytes);
    }
}
