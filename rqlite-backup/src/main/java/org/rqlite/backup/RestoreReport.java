// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.util.Map;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;

/// How the automatic restore stands on this node, for `/status` and the metrics. One thread tells, any may look.
final class RestoreReport {
    private final Counter restored;
    private final Counter skipped;
    private final Counter failed;
    private final Counter downloads;
    private final Counter failedDownloads;
    private final Counter bytes;
    private volatile String state = "waiting";
    private volatile String error = "";

    RestoreReport(Metrics metrics) {
        var restores = Metric.of("rqlite_auto_restores_total", "Automatic restores.");
        restored = metrics.counter(restores.with("outcome", "restored").inRqlite("store.num_auto_restores"));
        skipped = metrics.counter(restores.with("outcome", "skipped").inRqlite("store.num_auto_restores_skipped"));
        failed = metrics.counter(restores.with("outcome", "failed").inRqlite("store.num_auto_restores_failed"));
        var fetches = Metric.of("rqlite_auto_restore_downloads_total", "Downloads for an automatic restore.");
        downloads = metrics.counter(fetches.with("outcome", "done").inRqlite("downloader.num_downloads_ok"));
        failedDownloads = metrics.counter(fetches.with("outcome", "failed").inRqlite("downloader.num_downloads_fail"));
        bytes = metrics.counter(Metric.of("rqlite_auto_restore_bytes_total", "Bytes of backups downloaded.")
                .inRqlite("downloader.download_bytes"));
    }

    void waiting() {
        state = "waiting";
    }

    void downloading() {
        state = "downloading";
    }

    void downloaded(long size) {
        state = "loading";
        downloads.increment();
        bytes.add(size);
    }

    void restored() {
        state = "restored";
        restored.increment();
    }

    void skipped() {
        state = "skipped";
        skipped.increment();
    }

    void failed(String why) {
        error = why;
        state = "failed";
        failedDownloads.increment();
        failed.increment();
    }

    Diagnostic section(BackupSettings settings) {
        return Diagnostic.section(Map.of(
                "source",
                Diagnostic.of(settings.catalog().location()),
                "state",
                Diagnostic.of(state),
                "error",
                Diagnostic.of(error)));
    }
}
