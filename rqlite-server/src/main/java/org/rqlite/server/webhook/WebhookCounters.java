// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;

/// Counts what the webhook does. Any thread.
public final class WebhookCounters {
    private static final String MAP = "cdc.service.";

    private final Counter delivered;
    private final Counter failed;
    private final Counter retries;
    private final Counter dropped;
    private final Counter bytes;
    private final Counter entries;
    private final Counter events;

    public WebhookCounters(Metrics metrics) {
        var attempts = Metric.of("rqlite_webhook_attempts_total", "Attempts to send a batch of changes, by outcome.");
        delivered = metrics.counter(
                attempts.with("outcome", "ok").inRqlite(MAP + "num_events_tx_ok", MAP + "batcher_reads"));
        failed = metrics.counter(attempts.with("outcome", "failed").inRqlite(MAP + "num_events_tx_failed"));
        retries = metrics.counter(Metric.of("rqlite_webhook_retries_total", "Batches that were tried again.")
                .inRqlite(MAP + "retries"));
        dropped = metrics.counter(Metric.of(
                        "rqlite_webhook_dropped_batches_total",
                        "Batches that were given up after transmit_max_retries.")
                .inRqlite(MAP + "dropped_failed_to_send"));
        bytes = metrics.counter(Metric.of("rqlite_webhook_bytes_total", "Bytes that were delivered.")
                .inRqlite(MAP + "num_bytes_tx"));
        entries = metrics.counter(Metric.of("rqlite_webhook_entries_total", "Log entries whose changes were delivered.")
                .inRqlite(MAP + "batcher_writes"));
        events = metrics.counter(Metric.of("rqlite_webhook_events_total", "Events that were delivered.")
                .inRqlite(MAP + "batcher_events_write"));
    }

    void delivered(Batch batch) {
        delivered.increment();
        bytes.add(batch.size());
        entries.add(batch.entries());
        events.add(batch.events());
    }

    void retried() {
        failed.increment();
        retries.increment();
    }

    void dropped() {
        failed.increment();
        dropped.increment();
    }
}
