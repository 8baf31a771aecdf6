// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.rqlite.api.RunningRequests.Entry;
import org.rqlite.api.text.GoDuration;
import org.rqlite.store.apply.StatementText;

/// Logs requests that took long, at a bounded rate. Any thread.
public final class SlowLog {
    static final int LINES_MAX = 10; // in one period
    static final Duration PERIOD = Duration.ofSeconds(10);
    private static final System.Logger LOG = System.getLogger(SlowLog.class.getName());

    private final long thresholdNanos;
    private long periodBegunNanos; // guarded by this; valid while there are slow requests
    private long slow; // guarded by this: requests of the period

    /// @param threshold a request that takes longer is logged; zero for none
    public SlowLog(Duration threshold) {
        this.thresholdNanos = threshold.isZero() ? Long.MAX_VALUE : threshold.toNanos();
    }

    void ended(TrackedRequest request, long nowNanos) {
        if (request.ageNanos(nowNanos) <= thresholdNanos) return;
        look(nowNanos);
        if (admits(nowNanos)) LOG.log(Level.INFO, line(request.entry(nowNanos)));
    }

    /// Ends the period if it is over, and logs how many lines it suppressed. To be called regularly.
    public void look(long nowNanos) {
        var suppressed = endPeriod(nowNanos);
        if (suppressed > 0) LOG.log(Level.INFO, "too many slow requests to log each one suppressed=" + suppressed);
    }

    private synchronized boolean admits(long nowNanos) {
        if (slow == 0) periodBegunNanos = nowNanos;
        return ++slow <= LINES_MAX;
    }

    private synchronized long endPeriod(long nowNanos) {
        if (nowNanos - periodBegunNanos < PERIOD.toNanos()) return 0;
        var suppressed = slow - LINES_MAX;
        slow = 0;
        return suppressed;
    }

    private static String line(Entry entry) {
        return "slow request duration=%s id=%s kind=%s user=%s client=%s statements=%d sql=%s"
                .formatted(
                        GoDuration.format(entry.age().truncatedTo(ChronoUnit.MILLIS)),
                        entry.id(),
                        entry.kind().name().toLowerCase(Locale.ROOT),
                        quoted(entry.origin().user()),
                        quoted(entry.origin().client()),
                        entry.statements(),
                        quoted(entry.sql()));
    }

    /// Escapes a client's text so that it cannot forge a field or a line.
    private static String quoted(String text) {
        return '"' + StatementText.shown(text.replace("\\", "\\\\").replace("\"", "\\\""), Integer.MAX_VALUE) + '"';
    }
}
