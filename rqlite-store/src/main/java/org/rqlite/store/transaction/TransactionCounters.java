// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;

/// Counts what becomes of transactions. Any thread.
final class TransactionCounters {
    private final Map<Transaction.Ending, Counter> ended = new EnumMap<>(Transaction.Ending.class);
    private final Counter rechecks;
    private final Counter revoked;

    TransactionCounters(Metrics metrics) {
        var all = Metric.of("rqlite_transactions_total", "Transactions of several calls that have ended on this node.");
        for (var ending : Transaction.Ending.values())
            ended.put(ending, metrics.counter(all.with("outcome", ending.name().toLowerCase(Locale.ROOT))));
        rechecks = metrics.counter(Metric.of(
                "rqlite_transaction_rechecks_total", "Times that a transaction was run again to compare its results."));
        revoked = metrics.counter(
                Metric.of("rqlite_reservations_revoked_total", "Times that a slow client lost the reservation."));
    }

    void ended(Transaction.Ending how) {
        Objects.requireNonNull(ended.get(how)).increment();
    }

    void rechecked() {
        rechecks.increment();
    }

    void revoked() {
        revoked.increment();
    }
}
