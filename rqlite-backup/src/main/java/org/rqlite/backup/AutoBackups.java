// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.api.text.GoDuration;
import org.rqlite.store.wiring.Store;

/// What `-auto-backup` and `-auto-restore` add to a node; without them only metrics that stay as they are. For the
/// thread that starts and stops the node.
public final class AutoBackups implements AutoCloseable {
    private final Optional<BackupSettings> backup;
    private final Optional<BackupSettings> restore;
    private final UploadReport uploads;
    private final RestoreReport restores;
    private final InstantSource clock;
    private @Nullable UploadLoop loop;
    private volatile boolean stopping;

    /// Reads the settings; starts nothing.
    ///
    /// @throws BackupException if they are wrong
    public AutoBackups(
            BackupFiles files, Supplier<Map<String, StorageProvider>> kinds, Metrics metrics, InstantSource clock) {
        this.backup = files.readBackup(kinds);
        this.restore = files.readRestore(kinds);
        this.uploads = new UploadReport(metrics, clock);
        this.restores = new RestoreReport(metrics);
        this.clock = clock;
        double seconds = backup.map(settings -> settings.uploads().interval().toMillis() / 1e3)
                .orElse(0.0);
        metrics.level(
                Metric.of("rqlite_auto_backup_interval_seconds", "Time between automatic backups; 0 without them."),
                () -> seconds);
    }

    /// Its sections of `/status`, by name.
    public Map<String, DiagnosticSource> sources() {
        var sources = new TreeMap<String, DiagnosticSource>();
        backup.ifPresent(settings -> sources.put("auto_backups", () -> uploads.section(settings)));
        restore.ifPresent(settings -> sources.put("auto_restore", () -> restores.section(settings)));
        return sources;
    }

    /// Restores, then begins with backups. For a node that is in its cluster.
    ///
    /// @param await blocks until something is done, or the node is told to stop
    /// @throws BackupException if the node must not serve, or was told to stop before
    public void start(Store store, Consumer<CompletableFuture<?>> await) {
        restore.ifPresent(settings -> {
            var work = new AutoRestore(settings, store.restore(), restores, () -> stopping);
            var restored = CompletableFuture.runAsync(
                    work::run, Thread.ofPlatform().daemon().name("auto-restore")::start);
            await.accept(restored);
            if (!restored.isDone())
                throw new BackupException("auto-restore canceled, it will be tried again at the next start");
            if (restored.isCompletedExceptionally() && restored.exceptionNow() instanceof BackupException e) throw e;
            restored.join();
        });
        backup.ifPresent(settings -> {
            var interval = settings.uploads().interval();
            Uploader.LOG.log(
                    Level.INFO,
                    "starting upload to " + settings.catalog().location() + " every " + GoDuration.format(interval));
            var spool = new Spool(store.services().backups(), store.holdings(), settings.uploads());
            loop = UploadLoop.start(
                    new Uploader(settings.catalog(), spool, uploads, clock),
                    store.services().cluster(),
                    interval);
        });
    }

    /// Ends what is under way; to be called before leadership is handed over.
    public void beginStop() {
        stopping = true;
        if (loop != null) loop.beginStop();
    }

    /// In the place of [#beginStop()] for a node that is broken, so that [#close()] uploads nothing.
    public void abandon() {
        stopping = true;
        if (loop != null) loop.abandon();
    }

    /// Makes the last upload if this node led, in 9 seconds at most. After [#beginStop()], while the store is open.
    @Override
    public void close() {
        if (loop != null) loop.finish();
        backup.ifPresent(settings -> settings.catalog().close());
        restore.ifPresent(settings -> settings.catalog().close());
    }
}
