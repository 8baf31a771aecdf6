// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.rqlite.api.StatementStatistics;
import org.rqlite.api.StatementStatistics.Entry;

/// A bounded table of what statements have cost, by normalized text. Any thread.
final class StatementTable {
    static final int ENTRIES_MAX = 1000;
    private static final int KEPT = 750; // many leave at once, so that the table is rarely sorted

    private final Map<String, Totals> table = new ConcurrentHashMap<>(); // changed only under the lock of this
    private long evicted; // guarded by this

    private static final class Totals {
        private long calls; // guarded by this, like the others
        private long errors;
        private long rows;
        private long totalNanos;
        private long maxNanos;

        synchronized void add(long rowCount, long nanos, boolean failed) {
            calls++;
            if (failed) errors++;
            rows += rowCount;
            totalNanos += nanos;
            maxNanos = Math.max(maxNanos, nanos);
        }

        synchronized Entry entry(String sql) {
            return new Entry(sql, calls, errors, rows, Duration.ofNanos(totalNanos), Duration.ofNanos(maxNanos));
        }
    }

    void add(String normalized, long rows, long nanos, boolean failed) {
        var totals = table.get(normalized);
        if (totals == null) insert(normalized, rows, nanos, failed);
        else totals.add(rows, nanos, failed);
    }

    private synchronized void insert(String normalized, long rows, long nanos, boolean failed) {
        if (table.size() == ENTRIES_MAX) {
            for (var cheap : statistics().entries().subList(KEPT, ENTRIES_MAX)) table.remove(cheap.sql());
            evicted += ENTRIES_MAX - KEPT;
        }
        table.computeIfAbsent(normalized, _ -> new Totals()).add(rows, nanos, failed);
    }

    synchronized StatementStatistics statistics() {
        var entries = table.entrySet().stream()
                .map(one -> one.getValue().entry(one.getKey()))
                .sorted(Comparator.comparing(Entry::total).reversed())
                .toList();
        return new StatementStatistics(entries, evicted);
    }
}
