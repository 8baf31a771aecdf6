// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rqlite.store.StoreException;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.SqliteDatabase;
import org.rqlite.store.backup.WholeCopy;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.FaultPoints;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.disk.Recovered;
import org.rqlite.store.raft.RaftConfig;

/// All that the data folder of a stopped node holds: its last snapshot, with its whole log applied to a copy.
///
/// @param dataFolder only read
public record StoppedNode(Path dataFolder) implements Refounding.Origin {
    @Override
    public Path file(Path scratch) throws IOException {
        var cluster = NodeFile.read(dataFolder)
                .flatMap(NodeFile::clusterId)
                .orElseThrow(() -> new StoreException(dataFolder + " holds no data of any cluster"));
        var copy = copied(scratch.resolve("node"));
        var folder = DatabaseFolder.open(copy, FaultPoints.NONE);
        var raft = dataFolder.resolve("raft");
        var log = new LogFolder(RaftConfig.logFolder(raft, cluster));
        var start = switch (folder.recover(log, SqliteDatabase::finishCheckpoint)) {
            case Recovered.Fresh _ -> Applied.NONE;
            case Recovered.At snapshot -> Applied.of(snapshot);
            case Recovered.Lost _ ->
                throw new StoreException("the database in " + dataFolder
                        + " is lost or damaged: use -from to name a database file to recover from");
        };
        WholeCopy.apply(copy, folder, start, raft, cluster).close();
        folder.close();
        return folder.databaseFile();
    }

    private Path copied(Path copy) throws IOException {
        var database = Files.createDirectories(copy.resolve("db"));
        try (var files = Files.newDirectoryStream(dataFolder.resolve("db"))) {
            for (var file : files) Files.copy(file, database.resolve(file.getFileName()));
        }
        return copy;
    }
}
