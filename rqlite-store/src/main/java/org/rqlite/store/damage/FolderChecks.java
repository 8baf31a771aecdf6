// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.damage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.LogTail;
import org.rqlite.store.disk.NewcomerMark;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.disk.StoppedDatabase;
import org.rqlite.store.founding.EntryState;
import org.rqlite.store.founding.FoundingFile;
import org.rqlite.store.founding.FoundingId;
import org.rqlite.store.raft.ConfigurationFile;
import org.rqlite.store.raft.RaftConfig;
import org.rqlite.store.raft.RaftSettings;

/// The checks that a start makes before it changes anything. `rqlited doctor` makes the same ones.
///
/// @param data a data directory on which no node is running
public record FolderChecks(Path data) {
    private static final UUID NO_CLUSTER = new UUID(0, 0); // never founded: there is no such log

    /// The log of the node; it does not exist if the node belongs to no cluster.
    public LogFolder log() throws IOException {
        return new LogFolder(
                RaftConfig.logFolder(data.resolve("raft"), KnownCluster.id(data).orElse(NO_CLUSTER)));
    }

    /// Looks for a lost or damaged file without which the node would break its promises to the cluster (S1). The
    /// database is no such file: it can be [fetched][StoppedDatabase#loss].
    ///
    /// @return the first fault
    public Optional<String> damage() throws IOException {
        try {
            var cluster = KnownCluster.id(data);
            if (NodeFile.read(data).isEmpty() && cluster.isPresent())
                return Optional.of(data.resolve("node.json") + " is missing");
            var foundings = FoundingFile.read(data);
            var isDropped = cluster.flatMap(id -> foundings.entry(new FoundingId(id)))
                    .filter(entry -> entry.state() == EntryState.DROPPED)
                    .isPresent();
            return isDropped ? Optional.empty() : damage(log()); // a start deletes what is left of that log (F6)
        } catch (DataFolderException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> damage(LogFolder log) throws IOException {
        var database = new StoppedDatabase(data.resolve("db"));
        var snapshot = database.snapshotIndex();
        if (snapshot >= 0 && !Files.exists(log.folder())) {
            return Optional.of("the log is missing: there is no directory %s, but the database holds entries up to %d"
                    .formatted(log.folder(), snapshot + 1));
        }
        log.checkVote();
        LogTail.check(log, snapshot, RaftSettings.RECORD_BYTES_MAX);
        var configuration = new ConfigurationFile(log.folder());
        configuration.check(snapshot >= 0);
        // a group that was just made has neither; but here were entries, and they were acknowledged
        var hasLostAll = database.isEmpty()
                && log.firstIndex().isEmpty()
                && configuration.isOfALogWithEntries()
                && !new NewcomerMark(log).isSet();
        if (!hasLostAll) return Optional.empty();
        return Optional.of("there is no database in %s and no entry in %s, but this node had data before"
                .formatted(data, log.folder()));
    }

    /// Looks for the log of another cluster, which Ratis would start as well (I6).
    ///
    /// @return fault and cure
    public Optional<String> otherCluster() throws IOException {
        var own = KnownCluster.id(data);
        return KnownCluster.groups(data).stream()
                .filter(group -> !own.equals(Optional.of(group)))
                .findFirst()
                .map(group -> ("%s belongs to a different cluster than this node, which is %s: move it out of the data"
                                + " directory")
                        .formatted(
                                data.resolve("raft").resolve(group.toString()),
                                own.map(id -> "in " + id).orElse("in none")));
    }
}
