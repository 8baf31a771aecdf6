// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.api.text.GoDuration;

/// What automatic backups have done on this node, for `/status` and the metrics. One thread tells, any may look.
final class UploadReport {
    private static final Instant NEVER = Instant.ofEpochSecond(-62_135_596_800L); // Go's zero time

    final Counter skipped;
    final Counter skippedBySum;
    final Counter unseen;
    final Counter deleted;
    private final Counter done;
    private final Counter failed;
    private final Counter bytes;
    private volatile Upload last = new Upload("", NEVER, Duration.ZERO, 0, 0, "");
    private volatile Instant good = NEVER;
    private volatile String error = "";

    record Upload(String location, Instant time, Duration duration, long bytes, long index, String sha256) {}

    UploadReport(Metrics metrics, InstantSource clock) {
        var turns = Metric.of("rqlite_auto_backups_total", "Automatic backups that were due.");
        done = metrics.counter(turns.with("outcome", "uploaded").inRqlite("uploader.num_uploads_ok"));
        failed = metrics.counter(turns.with("outcome", "failed").inRqlite("uploader.num_uploads_fail"));
        skipped = metrics.counter(turns.with("outcome", "unchanged").inRqlite("uploader.num_uploads_skipped"));
        skippedBySum = metrics.counter(turns.with("outcome", "same_sum").inRqlite("uploader.num_uploads_skipped_id"));
        unseen = metrics.counter(Metric.of(
                        "rqlite_auto_backup_lookup_failures_total",
                        "Times that the storage did not tell of its last backup.")
                .inRqlite("uploader.num_sum_get_fail"));
        deleted = metrics.counter(Metric.of("rqlite_auto_backup_deletions_total", "Old backups deleted."));
        bytes = metrics.counter(Metric.of("rqlite_auto_backup_bytes_total", "Bytes of backups uploaded.")
                .inRqlite("uploader.total_upload_bytes"));
        metrics.level(
                Metric.of("rqlite_auto_backup_last_bytes", "Size of the last backup uploaded.")
                        .inRqlite("uploader.last_upload_bytes"),
                () -> (double) last.bytes());
        metrics.level(
                Metric.of(
                        "rqlite_auto_backup_age_seconds",
                        "Time since the storage held all data, as far as this node knows; +Inf if it knows of no backup."),
                () -> ageSeconds(clock.instant()));
    }

    private double ageSeconds(Instant now) {
        var since = good;
        return since.equals(NEVER)
                ? Double.POSITIVE_INFINITY
                : Math.max(0, Duration.between(since, now).toMillis() / 1e3);
    }

    void uploaded(Upload upload) {
        last = upload;
        bytes.add(upload.bytes());
        done.increment();
    }

    /// The storage holds all that was written until then.
    void goodAsOf(Instant time) {
        good = time;
        error = "";
    }

    void failed(String why) {
        error = why;
        failed.increment();
    }

    /// Something failed that leaves the backup whole.
    void remark(String why) {
        error = why;
    }

    // all of them texts, as rqlite has them
    Diagnostic section(BackupSettings settings) {
        var upload = last;
        return Diagnostic.section(Map.of(
                "upload_destination", Diagnostic.of(settings.catalog().location()),
                "upload_interval",
                        Diagnostic.of(GoDuration.format(settings.uploads().interval())),
                "last_upload_time", text(upload.time()),
                "last_upload_duration", Diagnostic.of(GoDuration.format(upload.duration())),
                "last_upload_location", Diagnostic.of(upload.location()),
                "last_upload_sum", Diagnostic.of(upload.sha256()),
                "last_index", Diagnostic.of(Long.toString(upload.index())),
                "last_good_time", text(good),
                "last_error", Diagnostic.of(error)));
    }

    private static Diagnostic text(Instant time) {
        return Diagnostic.of(time.truncatedTo(ChronoUnit.SECONDS).toString());
    }
}
