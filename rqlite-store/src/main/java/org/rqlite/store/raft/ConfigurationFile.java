// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.LogTail;

/// The last configuration that was committed, as Ratis keeps it beside the log.
///
/// @param folder of the log
public record ConfigurationFile(Path folder) {
    /// Whether the log ever had an entry: Ratis writes this file when an entry is committed, and commits here only
    /// what is on this disk. Or the log of the leader that has just let this node in, see
    /// `NewcomerMark`.
    ///
    /// @return true even if all entries were purged since
    /// @throws IOException if the file cannot be read
    public boolean isOfALogWithEntries() throws IOException {
        return read().filter(entry -> entry.getIndex() >= 0).isPresent();
    }

    /// Checks that the node can know who the members are.
    ///
    /// @param hasSnapshot whether the database holds entries, so that a configuration was committed
    /// @throws DataFolderException if the file is damaged, or is missing while the log holds no configuration
    /// @throws IOException if the disk refuses
    public void check(boolean hasSnapshot) throws IOException {
        try {
            if (read().filter(LogEntryProto::hasConfigurationEntry).isPresent() || !hasSnapshot) return;
        } catch (InvalidProtocolBufferException e) {
            throw new DataFolderException(file() + " is damaged", e);
        }
        var isLogged = new AtomicBoolean();
        LogTail.read(new LogFolder(folder), -1, RaftSettings.RECORD_BYTES_MAX, record -> {
            if (LogReplay.parse(record).hasConfigurationEntry()) isLogged.set(true);
        });
        if (!isLogged.get()) throw new DataFolderException(file() + " is missing or empty");
    }

    /// Whether it names one voter alone.
    boolean isOfALoneVoter() throws IOException {
        return read().map(entry -> entry.getConfigurationEntry())
                .filter(configuration -> configuration.getPeersCount() == 1 && configuration.getOldPeersCount() <= 1)
                .isPresent();
    }

    private Path file() {
        return folder.resolve("raft-meta.conf");
    }

    private Optional<LogEntryProto> read() throws IOException {
        var file = file();
        if (!Files.exists(file)) return Optional.empty();
        try (var in = Files.newInputStream(file)) {
            return Optional.of(LogEntryProto.parseFrom(in));
        }
    }
}
