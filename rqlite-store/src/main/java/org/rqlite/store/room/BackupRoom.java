// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.room;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rqlite.api.OverloadedException;

/// Decides how much of the data disk backups may use. They stop well before the reserve, at which writes would be
/// refused. Any thread.
public final class BackupRoom {
    private static final long MARGIN_BYTES_MIN = 16 << 20; // for what is written until a backup has given way
    private static final int MARGIN_SHARE = 4; // of the reserve; more than the eighth of `DiskRoom.isLow`
    private static final Duration LOOK = Duration.ofMillis(5);

    private final Supplier<DiskRoom> disk;
    private final Path data;
    private final AtomicLong claimed = new AtomicLong(); // by copies that are being written

    /// @param disk the data disk as it is now
    /// @param data the data directory
    public BackupRoom(Supplier<DiskRoom> disk, Path data) {
        this.disk = disk;
        this.data = data;
    }

    /// A claim or a watch, which lasts until it is closed.
    public interface Lease extends AutoCloseable {
        @Override
        void close();
    }

    /// Why a backup must give way.
    ///
    /// @param bytes that it has yet to write on the data disk
    /// @return empty if it may go on
    public Optional<String> shortage(long bytes) {
        var room = disk.get();
        var kept = room.reserveBytes() + Math.max(MARGIN_BYTES_MIN, room.reserveBytes() / MARGIN_SHARE);
        if (room.freeBytes() - kept >= bytes) return Optional.empty();
        return Optional.of(("not enough disk space for the backup: the disk of %s has %d MB free, of which %d MB are"
                        + " kept for writes%s; free some space on that disk")
                .formatted(
                        data,
                        room.freeBytes() >> 20,
                        kept >> 20,
                        bytes == 0 ? "" : ", and the backup needs " + Math.ceilDiv(bytes, 1 << 20) + " MB"));
    }

    /// Lets a backup go on, or ends it.
    ///
    /// @throws OverloadedException if it must give way
    public void require(long bytes) {
        shortage(bytes).ifPresent(why -> {
            throw new OverloadedException(why);
        });
    }

    /// Sets room aside for a copy, so that several copies do not count on the same bytes.
    ///
    /// @return closed once the copy is written
    /// @throws OverloadedException if there is no room for it
    public Lease claim(long bytes) {
        try {
            require(claimed.addAndGet(bytes));
            return () -> claimed.addAndGet(-bytes);
        } catch (OverloadedException e) {
            claimed.addAndGet(-bytes);
            throw e;
        }
    }

    /// Watches the disk for a backup that cannot look itself, because it is inside SQLite or waits for its client.
    ///
    /// @param giveWay called at most once, by another thread, with the reason
    public Lease watch(Consumer<String> giveWay) {
        var over = new AtomicBoolean();
        var _ = Thread.ofPlatform().daemon().name("backup-room").start(() -> {
            while (!over.get()) {
                var why = shortage(0);
                if (why.isPresent()) {
                    giveWay.accept(why.get());
                    return;
                }
                LockSupport.parkNanos(LOOK.toNanos());
            }
        });
        return () -> over.set(true);
    }
}
