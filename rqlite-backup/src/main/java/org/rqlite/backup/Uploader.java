// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.storage.Storage;
import org.rqlite.api.text.GoDuration;

/// Brings the storage up to date with this node's database. For one thread.
final class Uploader {
    static final System.Logger LOG = System.getLogger(Uploader.class.getName());

    private static final Duration LOOK_MAX = Duration.ofMinutes(2);
    private static final Duration WORK_MIN = Duration.ofMinutes(10);
    private static final long BYTES_PER_SECOND_MIN = 100 << 10;

    private final Catalog catalog;
    private final Spool spool;
    private final UploadReport report;
    private final InstantSource clock;
    private Known known = new Known("", "", -1);
    private boolean untidy; // the known backup may lack its checksum, or old ones may be left
    private boolean readable; // a look at the storage has ever succeeded
    private boolean proven; // an upload was read back, or the storage has refused that
    private boolean blind; // the last look at the storage failed, and the log has said so

    /// The backup that holds the database as of an index.
    private record Known(String name, String sha256, long index) {}

    Uploader(Catalog catalog, Spool spool, UploadReport report, InstantSource clock) {
        this.catalog = catalog;
        this.spool = spool;
        this.report = report;
        this.clock = clock;
    }

    /// For a node that begins to lead: the age of the last backup, whoever made it.
    ///
    /// @return empty if none is known
    Optional<Duration> takeOver(Supplier<Optional<String>> calledOff) {
        var time = newest(calledOff).map(entry -> entry.stored().time());
        time.ifPresent(report::goodAsOf);
        return time.map(then -> Duration.between(then, clock.instant()));
    }

    /// Uploads, unless the storage has the same.
    ///
    /// @param calledOff as for an [StorageCall]
    /// @return false if it failed, which log and report then tell
    boolean run(Supplier<Optional<String>> calledOff) {
        var now = clock.instant();
        try {
            if (spool.holdings().isBlank()) { // a cluster that has lost its disks must not overwrite its backup
                report.skipped.increment();
                return true;
            }
            requireOwnLocation(calledOff);
            if (spool.holdings().index() == known.index() && isStillThere(calledOff)) {
                report.goodAsOf(now);
                report.skipped.increment();
            } else {
                copy(now, calledOff);
                untidy = true;
            }
            if (untidy) tidy(now, calledOff);
            return true;
        } catch (IOException | RuntimeException e) { // whatever it is, backups must go on
            report.failed(StorageCall.reason(e));
            LOG.log(Level.WARNING, "failed to upload to " + catalog.location() + ": " + StorageCall.reason(e));
            return false;
        }
    }

    /// A cluster whose restore failed leaves the backups alone that it could not read (S15). Even a new name would
    /// hide them from the next restore. The storage is asked each time, because it may be another one by now: a
    /// directory that was not mounted is empty.
    private void requireOwnLocation(Supplier<Optional<String>> calledOff) throws IOException {
        var cluster = spool.holdings().unrestoredCluster();
        if (cluster.isEmpty()) return;
        var suspended = "automatic backups are suspended, because this cluster started empty after a failed restore";
        boolean own;
        try {
            own = new StorageCall(LOOK_MAX, calledOff).run(() -> catalog.claim(cluster.get()));
        } catch (IOException e) {
            throw new IOException(
                    suspended + ", until it can list, read and write this location: " + e.getMessage(), e);
        }
        if (!own) {
            throw new IOException(suspended + " and would replace the earlier backups: load or copy what you need from"
                    + " them and then run rqlited backup resume -config FILE " + cluster.get()
                    + " with the -auto-backup file, or give -auto-backup another location");
        }
    }

    // credentials may allow nothing but writing
    private boolean isStillThere(Supplier<Optional<String>> calledOff) {
        return newest(calledOff).map(entry -> entry.hasSum(known.sha256())).orElse(!readable);
    }

    private void copy(Instant now, Supplier<Optional<String>> calledOff) throws IOException {
        var start = System.nanoTime();
        var file = spool.holdings().scratch().resolve("auto-backup");
        try {
            var copy = spool.write(file, calledOff);
            var newest = newest(calledOff);
            if (newest.filter(entry -> entry.hasSum(copy.sha256())).isPresent()) {
                known = new Known(newest.orElseThrow().name(), copy.sha256(), copy.index());
                report.goodAsOf(now);
                report.skippedBySum.increment();
                return;
            }
            var name = catalog.nextName(now, newest.map(Catalog.Entry::name).orElse(known.name()));
            var size = Files.size(file);
            // the copy takes room for as long as the upload lasts
            Supplier<Optional<String>> unwanted =
                    () -> calledOff.get().or(() -> spool.holdings().shortage(0));
            known = new StorageCall(WORK_MIN.plusSeconds(size / BYTES_PER_SECOND_MIN), unwanted).run(() -> {
                catalog.storage().put(name, copy, spool::requireRoom);
                return new Known(name, copy.sha256(), copy.index());
            });
            var location = catalog.storage().location(name);
            var took = Duration.ofNanos(System.nanoTime() - start).truncatedTo(ChronoUnit.MILLIS);
            report.goodAsOf(now);
            report.uploaded(
                    new UploadReport.Upload(location, clock.instant(), took, size, copy.index(), copy.sha256()));
            LOG.log(
                    Level.INFO,
                    "completed auto upload of " + size + " bytes to " + location + " in " + GoDuration.format(took));
        } finally {
            Files.deleteIfExists(file);
        }
        if (!proven) readBack(known.name(), calledOff);
    }

    /// A backup that no restore would find counts as a failure, but is not tried again early: that would only fill
    /// the storage. Credentials that allow nothing but writing get one warning.
    private void readBack(String name, Supplier<Optional<String>> calledOff) {
        var stored = "the backup " + catalog.storage().location(name) + " is stored, but ";
        try {
            var flaw = new StorageCall(LOOK_MAX, calledOff).run(() -> catalog.flaw(name));
            proven = flaw.isEmpty();
            if (proven) return;
            var why = stored + flaw.get() + ", so a restore would fail: choose a plainer path, such as backups/db.gz";
            report.failed(why);
            LOG.log(Level.WARNING, why);
        } catch (IOException e) {
            if (calledOff.get().isPresent()) return;
            proven = true;
            LOG.log(Level.WARNING, stored + "these settings could not read it back: " + e.getMessage());
        }
    }

    /// Also for a backup that was there: whoever made it may have died before this.
    private void tidy(Instant now, Supplier<Optional<String>> calledOff) {
        var current = known;
        try {
            int deleted = new StorageCall(WORK_MIN, calledOff).run(() -> {
                catalog.storage()
                        .putText(current.name() + Storage.SUM_SUFFIX, Sha256.line(current.sha256(), current.name()));
                return catalog.prune(spool.settings().keep(), current.name(), now);
            });
            untidy = false;
            report.deleted.add(deleted);
            if (deleted > 0) LOG.log(Level.INFO, "deleted old backups, count=" + deleted);
        } catch (IOException e) {
            var why = "the backup is stored, but writing its checksum or deleting old ones failed: " + e.getMessage();
            report.remark(why);
            LOG.log(Level.WARNING, why);
        }
    }

    private Optional<Catalog.Entry> newest(Supplier<Optional<String>> calledOff) {
        try {
            var found = new StorageCall(LOOK_MAX, calledOff).run(catalog::newest);
            blind = false;
            readable = true;
            return found;
        } catch (IOException e) {
            if (calledOff.get().isPresent()) return Optional.empty();
            report.unseen.increment();
            if (!blind)
                LOG.log(Level.WARNING, "failed to get current ID from " + catalog.location() + ": " + e.getMessage());
            blind = true;
            return Optional.empty();
        }
    }
}
