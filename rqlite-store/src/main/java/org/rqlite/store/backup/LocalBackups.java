// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.backup;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.Backup;
import org.rqlite.api.Backup.Form;
import org.rqlite.api.BackupSink;
import org.rqlite.api.Backups;
import org.rqlite.api.Loads;
import org.rqlite.api.OverloadedException;
import org.rqlite.engine.sql.Rebuild;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.apply.DatabaseCounters;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.DatabaseHeader;
import org.rqlite.store.disk.HeldSnapshot;
import org.rqlite.store.disk.PassingSum;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.ReadLevels;
import org.rqlite.store.request.PositionedReads;
import org.rqlite.store.room.BackupRoom;

/// Copies this node's own database. A database file is the main file after a snapshot, held while it is handed over
/// (A6); one without gaps is made in `DATA/tmp` first; SQL text comes from a reader.
public final class LocalBackups implements Backups {
    private static final System.Logger LOG = System.getLogger(LocalBackups.class.getName());
    private static final int AT_A_TIME_MAX = 4;
    private static final int PIECE_BYTES = 64 << 10;
    private static final long WAL_GROWTH_BYTES = 4 << 20; // from which on a backup is to blame for a full disk
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final RaftNode node;
    private final SqliteEngine engine;
    private final PositionedReads positioned;
    private final DatabaseFolder folder;
    private final ReadLevels levels;
    private final Path data;
    private final BackupRoom room;
    private final InstantSource clock;
    private final DatabaseCounters counters;
    private final Semaphore places = new Semaphore(AT_A_TIME_MAX);
    private final AtomicLong names = new AtomicLong();
    private volatile Optional<Instant> last = Optional.empty();

    /// @param data the data folder
    public LocalBackups(
            RaftNode node,
            PositionedReads positioned,
            DatabaseFolder folder,
            ReadLevels levels,
            Path data,
            BackupRoom room,
            InstantSource clock,
            DatabaseCounters counters) {
        this.node = node;
        this.engine = positioned.engine();
        this.positioned = positioned;
        this.folder = folder;
        this.levels = levels;
        this.data = data;
        this.room = room;
        this.clock = clock;
        this.counters = counters;
    }

    /// When the last one that was handed over whole ended.
    public Optional<Instant> last() {
        return last;
    }

    @Override
    public void backUp(Backup backup, BackupSink sink) {
        if (!places.tryAcquire()) throw new OverloadedException("too many backups at a time, at most " + AT_A_TIME_MAX);
        try {
            if (backup.fromLeader()) levels.requireReadyLeader();
            if (node.leaderId().isEmpty() && !isAllApplied()) {
                try (var whole = WholeCopy.make(
                        node, data, folder, scratch(), room, engine.config().extensions())) {
                    BackupSink watched = (bytes, offset, length) -> {
                        room.require(0);
                        sink.piece(bytes, offset, length);
                    };
                    copy(backup, watched, whole.engine(), whole::held);
                }
            } else {
                copy(backup, sink.behind(new YieldingSink(sink)), engine, () -> current(backup.timeout()));
            }
            last = Optional.of(clock.instant());
            counters.backedUp();
        } catch (IOException e) {
            throw new OverloadedException("backup failed: " + e.getMessage());
        } finally {
            places.release();
        }
    }

    /// Ends a backup that needs no file of its own once it fills the disk all the same: while the database is read
    /// there is no snapshot, so the WAL and the log grow.
    private final class YieldingSink implements BackupSink {
        private final BackupSink sink;
        private long walBytesLeast = Long.MAX_VALUE;

        YieldingSink(BackupSink sink) {
            this.sink = sink;
        }

        @Override
        public void piece(byte[] bytes, int offset, int length) {
            var walBytes = engine.walBytes();
            walBytesLeast = Math.min(walBytesLeast, walBytes);
            if (walBytes - walBytesLeast > WAL_GROWTH_BYTES) room.require(0);
            sink.piece(bytes, offset, length);
        }
    }

    /// Holds a main file that has all that is to be copied.
    private interface Holding {
        HeldSnapshot take() throws IOException;
    }

    private void copy(Backup backup, BackupSink sink, SqliteEngine from, Holding main) throws IOException {
        var indexes = backup.form() == Form.SQL_TEXT ? List.<String>of() : from.platformIndexes();
        if (!indexes.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    () -> "the backup has indexes that another build of SQLite would read incorrectly, " + indexes
                            + ": run REINDEX on it before you use it elsewhere; loading it into a node"
                            + " needs no REINDEX");
        }
        switch (backup.form()) {
            case WAL_FILE, ROLLBACK_FILE -> mainFile(backup, sink, main);
            case VACUUMED_FILE -> vacuumed(sink, from);
            case SQL_TEXT -> {
                if (from.equals(engine)) positioned.dump(Set.copyOf(backup.tables()), sink);
                else from.dump(Set.copyOf(backup.tables()), sink);
            }
        }
    }

    /// Without a leader nothing is applied: after a restart that is all since the last snapshot.
    private boolean isAllApplied() {
        return node.view().last().index() <= node.applied().at().index();
    }

    private Path scratch() {
        return DatabaseFolder.temporary(data).resolve("backup-" + names.incrementAndGet());
    }

    private void mainFile(Backup backup, BackupSink sink, Holding main) throws IOException {
        try (var held = main.take()) {
            PositionedReads.position(held).ifPresent(sink::position);
            var piece = ByteBuffer.allocate(PIECE_BYTES);
            var sum = new PassingSum();
            for (var at = 0L; at < held.bytes(); at += piece.limit()) {
                piece.clear().limit((int) Math.min(PIECE_BYTES, held.bytes() - at));
                held.fill(at, piece);
                sum.add(piece);
                if (at + piece.limit() == held.bytes() && sum.value() != held.sum()) {
                    folder.damage().suspect();
                    throw new IOException("the database file of this node is damaged; ask another node, or try again");
                }
                if (at == 0 && backup.form() == Form.ROLLBACK_FILE) {
                    // all that tells the two apart, once the log is folded into the file
                    piece.put(DatabaseHeader.VERSIONS_OFFSET, DatabaseHeader.ROLLBACK)
                            .put(DatabaseHeader.VERSIONS_OFFSET + 1, DatabaseHeader.ROLLBACK);
                }
                sink.piece(piece.array(), 0, piece.limit());
            }
        }
    }

    /// The main file with all that is applied now. Between the snapshot and the hold there may be another snapshot,
    /// and one that does not succeed leaves nothing to hold.
    private HeldSnapshot current(Duration timeout) {
        var wanted = node.applied().at().index();
        var end = System.nanoTime() + timeout.toNanos();
        var why = "a read, another backup or a large write blocked it for too long";
        while (true) {
            var left = Duration.ofNanos(end - System.nanoTime());
            var over = !left.isPositive() || Thread.currentThread().isInterrupted();
            if (over || !node.takeSnapshot(left)) throw notNow(why);
            try {
                var held = folder.hold().take();
                if (held.at().index() >= wanted) return held;
                held.close();
            } catch (IOException e) {
                why = String.valueOf(e.getMessage());
                if (wanted < 0) throw notNow(why); // of an empty database there is no snapshot
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static OverloadedException notNow(String why) {
        return new OverloadedException("pre-backup snapshot failed: " + why);
    }

    private void vacuumed(BackupSink sink, SqliteEngine from) throws IOException {
        var file = scratch();
        var shortage = new Cancellation();
        try {
            try (var _ = room.claim(from.size(new Rebuild.Everything(), Loads.BYTES_MAX));
                    var _ = room.watch(shortage::cancel)) {
                from.vacuumInto(file, shortage);
            }
            send(file, sink, shortage);
        } catch (ClosedChannelException e) {
            throw new IOException(shortage.reason().orElse("interrupted"), e);
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + "-journal"));
        }
    }

    /// The file has no name meanwhile, so closing it frees its space at once, also while the client reads nothing.
    private void send(Path file, BackupSink sink, Cancellation shortage) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.DELETE_ON_CLOSE);
                var _ = room.watch(why -> discard(channel, shortage, why))) {
            var in = Channels.newInputStream(channel);
            var piece = new byte[PIECE_BYTES];
            for (var read = in.readNBytes(piece, 0, PIECE_BYTES); read > 0; ) {
                sink.piece(piece, 0, read);
                read = in.readNBytes(piece, 0, PIECE_BYTES);
            }
        }
    }

    private static void discard(FileChannel copy, Cancellation shortage, String why) {
        shortage.cancel(why);
        try {
            copy.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "failed to discard the copy for a backup: " + e.getMessage());
        }
    }
}
