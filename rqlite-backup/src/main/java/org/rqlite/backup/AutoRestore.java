// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rqlite.api.BackupSink;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.text.GoDuration;
import org.rqlite.store.wiring.Restore;

/// Waits until the cluster has its first database, and brings it if this node leads before that.
///
/// @param settings where from
/// @param restore the store's part, which keeps it safe
/// @param report is told
/// @param stopping whether the node was told to stop
record AutoRestore(BackupSettings settings, Restore restore, RestoreReport report, BooleanSupplier stopping) {
    private static final System.Logger LOG = System.getLogger(AutoRestore.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int LOADS_MAX = 5;

    /// Blocks until the node may serve, or is to stop.
    ///
    /// @throws BackupException if it must not serve
    void run() {
        var loads = 0;
        while (!stopping.getAsBoolean()) {
            var over = switch (restore.turn()) {
                case HAS_DATA -> skip("auto-restore requested, but data already exists in the cluster, skipping");
                case SERVED_EMPTY ->
                    skip("different node became leader, not performing auto-restore: it serves an empty database");
                case LOAD -> load(++loads);
                case WAIT -> false;
            };
            if (over) {
                restore.end();
                return;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private boolean skip(String why) {
        LOG.log(Level.INFO, why);
        report.skipped();
        return true;
    }

    /// @return false if the load was broken off
    private boolean load(int attempt) {
        var from = settings.catalog().location();
        LOG.log(Level.INFO, "auto-restore requested, initiating download from " + from);
        try {
            return loadOrBeginEmpty(from);
        } catch (InvalidDatabaseException e) {
            throw new BackupException("failed to preload auto-restore data from " + from + ": " + e.getMessage()
                    + ": choose another backup, and check it with rqlited backup verify");
        } catch (DatabaseException e) {
            if (attempt == LOADS_MAX || e instanceof RequestTooLargeException)
                throw new BackupException("failed to auto-restore from " + from + ": " + e.getMessage());
            report.waiting();
            LOG.log(Level.WARNING, "auto-restore was interrupted, the leader will try again: " + e.getMessage());
            return false;
        }
    }

    private boolean loadOrBeginEmpty(String from) {
        var start = System.nanoTime();
        try {
            restore.load(this::download);
            report.restored();
            LOG.log(Level.INFO, "node auto-restored successfully from " + from + " in " + since(start));
        } catch (UncheckedIOException e) {
            if (stopping.getAsBoolean()) return false;
            var why = "failed to download auto-restore file " + from + ": " + e.getMessage();
            report.failed(why);
            if (!settings.download().continueOnFailure()) throw new BackupException(why);
            restore.fail();
            LOG.log(
                    Level.WARNING,
                    why + ", continuing with node startup anyway; this cluster starts empty, and makes no automatic"
                            + " backups to a location that holds earlier ones");
        }
        return true;
    }

    private void download(BackupSink sink) {
        report.downloading();
        var start = System.nanoTime();
        try {
            var done = new StorageCall(
                            settings.download().timeout(),
                            () -> Optional.of("the node is stopping").filter(_ -> stopping.getAsBoolean()))
                    .run(() -> settings.catalog().open().unpack(sink));
            report.downloaded(done.storedBytes());
            LOG.log(
                    Level.INFO,
                    "auto-restore file %s downloaded in %s, bytes=%s sha256=%s"
                            .formatted(
                                    done.location(),
                                    since(start),
                                    done.storedBytes(),
                                    done.sha256().orElse("none stored")));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private static String since(long start) {
        return GoDuration.format(Duration.ofNanos(System.nanoTime() - start).truncatedTo(ChronoUnit.MILLIS));
    }
}
