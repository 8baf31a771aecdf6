// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Finds out by their checksums whether the files of a running node's database are damaged. Any thread.
public final class DatabaseDamage {
    private static final System.Logger LOG = System.getLogger(DatabaseDamage.class.getName());
    private static final int WAL_HEADER = 32;
    private static final int FRAME_HEADER = 24;
    private static final int COMMIT_FIELD = 4; // of a frame's header; not 0 in the last frame of a transaction
    private static final int SALTS_FIELD = 8;

    private final DatabaseFolder folder;
    private final MarkerFiles markers;
    private final AtomicBoolean suspected = new AtomicBoolean();

    DatabaseDamage(DatabaseFolder folder, MarkerFiles markers) {
        this.folder = folder;
        this.markers = markers;
    }

    /// Asks for a check in the background. Does not block.
    public void suspect() {
        suspected.set(true);
    }

    /// Whether a check was asked for since the last call.
    public boolean takeSuspicion() {
        return suspected.getAndSet(false);
    }

    /// Reads the main file, at half a second a gigabyte.
    ///
    /// @return how it differs from its marker; empty if it is sound
    /// @throws IOException if it cannot be read, or is no longer held
    public Optional<String> inMainFile(HeldSnapshot held) throws IOException {
        var found = PageSum.of((into, offset) -> held.read(offset, into), () -> false);
        if (found == held.sum()) return Optional.empty();
        return Optional.of("%s fails its checksum, expected=%016x actual=%016x"
                .formatted(folder.databaseFile(), held.sum(), found));
    }

    /// Looks for a commit behind the first frame of the WAL that fails its checksum. A finding counts only if nothing
    /// was written during the call.
    ///
    /// @return where the WAL is damaged; empty if it is sound
    public Optional<String> inWal() throws IOException {
        var scan = WalScan.of(folder.walFile());
        if (scan.pageBytes() == 0) return Optional.empty();
        var sound = Math.max(WAL_HEADER, scan.committedBytes());
        try (var wal = FileChannel.open(folder.walFile(), READ)) {
            var header = ByteBuffer.allocate(FRAME_HEADER);
            var at = sound;
            while (PageSum.fill(wal::read, header, at) == FRAME_HEADER) {
                if (header.getInt(COMMIT_FIELD) != 0 && header.getLong(SALTS_FIELD) == scan.salts())
                    return Optional.of(folder.walFile() + " fails its checksum behind byte " + sound);
                at += FRAME_HEADER + scan.pageBytes();
            }
        }
        return Optional.empty();
    }

    /// Reads both files, while nothing is written and no snapshot is taken. A file that cannot be read is damaged.
    public boolean isPresent() {
        try {
            if (inWal().isEmpty() && (!hasSnapshot() || folder.main().isSound())) return false;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot read the database to check it: " + e.getMessage());
        }
        checkAtNextStart();
        return true;
    }

    /// Makes the next start verify the main file before it uses it, and so replace a damaged one.
    public void checkAtNextStart() {
        try {
            if (hasSnapshot() && Files.exists(folder.databaseFile())) markers.doubtMainFile(folder.databaseFile());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the next start will use " + folder.databaseFile() + " until it has read it", e);
        }
    }

    /// Whether the main file has a checksum. Before the first snapshot, all data is in the WAL.
    public boolean hasSnapshot() throws IOException {
        return markers.read(Marker.Kind.CLEAN) instanceof MarkerFiles.Found.Present;
    }
}
