// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.Loads;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.Served;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.LoggedKey;
import org.rqlite.engine.sqlite.Extensions;
import org.rqlite.engine.sqlite.PlatformIndexes;
import org.rqlite.engine.sqlite.QuickCheck;
import org.rqlite.store.disk.DatabaseHeader;
import org.rqlite.store.disk.FreeSpace;
import org.rqlite.store.propose.DatabaseProposer;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.ReadLevels;
import org.rqlite.store.request.Results;
import org.rqlite.store.room.RoomRules;

/// What one node does of a load: takes the file to its disk, checks it, and if it leads, sends it through the
/// log. One at a time.
public final class LocalLoads {
    private static final long RESERVE_BYTES = 64 << 20; // of the disk, for all else that is written meanwhile
    private static final long LOOK_BYTES = 16 << 20; // between two looks at the room that is left
    private static final long COPIES = 3; // of the file: as it came, in the log, and out of it
    private static final Duration CHECK_MIN = Duration.ofMinutes(1);
    private static final long CHECK_BYTES_PER_SECOND = 16 << 20; // on a slow disk

    private final RaftNode node;
    private final ReadLevels levels;
    private final RoomRules rules;
    private final Path temporary;
    private final String self;
    private final long memoryBytes;
    private final Extensions extensions;
    private final Semaphore place = new Semaphore(1);
    private final AtomicLong names = new AtomicLong();

    /// @param temporary emptied at each start
    /// @param memoryBytes the part of the heap that the node may plan with
    public LocalLoads(
            RaftNode node,
            ReadLevels levels,
            RoomRules rules,
            Path temporary,
            String self,
            long memoryBytes,
            Extensions extensions) {
        this.extensions = extensions;
        this.node = node;
        this.levels = levels;
        this.rules = rules;
        this.temporary = temporary;
        this.self = self;
        this.memoryBytes = memoryBytes;
    }

    long memoryBytes() {
        return memoryBytes;
    }

    /// What is to be done with a file that was checked.
    @FunctionalInterface
    public interface Use {
        /// Uses it.
        ///
        /// @param file deleted afterwards
        ///
        /// @throws IOException if the disk refuses
        Served of(Path file) throws IOException;
    }

    /// Takes a file to the disk, checks it, has it used.
    public Served with(DatabaseSource database, Use use) {
        return with(database, use, _ -> {
            throw new InvalidDatabaseException("it does not begin with a SQLite 3 header");
        });
    }

    /// The same for what may also be SQL text.
    ///
    /// @param text uses what does not begin as a database does, unchecked
    public Served with(DatabaseSource database, Use use, Use text) {
        if (!place.tryAcquire()) throw new OverloadedException("another database is being loaded");
        try {
            var file = temporary.resolve("load-" + names.incrementAndGet() + ".sqlite");
            try {
                receive(database, file);
                if (Files.size(file) > 0 && !DatabaseHeader.isDatabase(file)) return text.of(file);
                check(file, extensions);
                return use.of(file);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new OverloadedException("load failed, nothing was changed: " + e.getMessage());
        } finally {
            place.release();
        }
    }

    /// Loads a file that was checked, if this node leads.
    ///
    /// @param source that it came from, for its key
    public Served load(Path file, DatabaseSource source) {
        levels.requireReadyLeader();
        return load(file, source.key(), () -> {});
    }

    /// The same also while the node serves no clients.
    ///
    /// @param lastCheck as for [DatabaseProposer#load]
    public Served load(Path file, Runnable lastCheck) {
        return load(file, Optional.empty(), lastCheck);
    }

    private Served load(Path file, Optional<IdempotencyKey> key, Runnable lastCheck) {
        if (!node.isReadyLeader()) throw new NotLeaderException();
        try {
            var set = ExtensionSet.of(node.applied().record()).present();
            PlatformIndexes.adapt(file, extensions.with(set));
            var size = Files.size(file);
            if (room() - RESERVE_BYTES < (COPIES - 1) * size) throw noRoom(size);
            rules.checkLoad(size);
            DatabaseHeader.mark(file, DatabaseHeader.WAL); // as the writer would, but outside of a checkpoint (I5)
            var sum = DatabaseHeader.sum(file);
            var logged = key.map(given -> LoggedKey.of(given, sum));
            var committed = new DatabaseProposer(node.proposer()).load(file, sum, logged, () -> {
                lastCheck.run();
                if (!set.equals(ExtensionSet.of(node.applied().record()).present())) // E3
                throw new OverloadedException("the extensions changed during the load, nothing was loaded: try again");
            });
            var _ = Results.of(committed.result());
            return Results.served(committed);
        } catch (TransactionFailedException e) {
            throw new InvalidDatabaseException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new OverloadedException("load failed, nothing was changed: " + e.getMessage());
        }
    }

    /// Whether this node could load now.
    ///
    /// @throws org.rqlite.api.DatabaseException if not
    public void requireLeader() {
        levels.requireReadyLeader();
    }

    /// Whether this node may be booted: it leads, and no other node would have to be told.
    ///
    /// @throws org.rqlite.api.DatabaseException if not
    void requireAlone() {
        levels.requireReadyLeader();
        var members = node.members();
        if (!members.isLoneVoter(self) || !members.learners().isEmpty()) throw new RefusedException("not single-node");
    }

    private void receive(DatabaseSource database, Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            database.copyTo(new Received(channel)::add);
        } catch (Unwritable e) {
            throw e.refusal();
        }
    }

    /// Refuses a file that is no whole database, by an [InvalidDatabaseException]. Changes its header.
    public static void check(Path file, Extensions extensions) throws IOException {
        var fault = DatabaseHeader.fault(file);
        if (fault.isPresent()) throw new InvalidDatabaseException(fault.get());
        DatabaseHeader.mark(file, DatabaseHeader.ROLLBACK); // a write-ahead log that is not there holds nothing back
        var timeMax = CHECK_MIN.plusSeconds(Files.size(file) / CHECK_BYTES_PER_SECOND);
        var damage = QuickCheck.fault(file, timeMax, extensions);
        if (damage.isPresent()) throw new InvalidDatabaseException(damage.get());
    }

    private long room() {
        return FreeSpace.of(temporary);
    }

    private static RequestTooLargeException noRoom(long bytes) {
        return new RequestTooLargeException(
                "not enough disk space for a database of %d bytes, which needs %d times its size while it is loaded"
                        .formatted(bytes, COPIES));
    }

    /// Writes what comes, while there is room.
    private final class Received {
        private final FileChannel channel;
        private long size;
        private long looked = -LOOK_BYTES;

        Received(FileChannel channel) {
            this.channel = channel;
        }

        void add(byte[] bytes, int offset, int length) {
            size += length;
            if (size > Loads.BYTES_MAX) {
                throw new RequestTooLargeException("database of more than " + Loads.BYTES_MAX + " bytes");
            }
            try {
                if (size - looked >= LOOK_BYTES) {
                    looked = size;
                    if (room() < RESERVE_BYTES) throw noRoom(size);
                }
                var piece = ByteBuffer.wrap(bytes, offset, length);
                while (piece.hasRemaining()) channel.write(piece);
            } catch (IOException e) {
                throw new Unwritable(e);
            }
        }
    }

    /// Takes an [IOException] through the source, whose own trouble is another matter.
    private static final class Unwritable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final IOException refusal;

        Unwritable(IOException refusal) {
            super(refusal);
            this.refusal = refusal;
        }

        IOException refusal() {
            return refusal;
        }
    }
}
