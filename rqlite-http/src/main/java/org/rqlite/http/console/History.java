// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.metrics.Sample;

/// The last hour of a node, in rings of fixed size. Any thread.
final class History {
    static final int PERIOD_SECONDS = 5;
    static final int SAMPLES_MAX = 3600 / PERIOD_SECONDS;
    static final int LEADERS_MAX = 20;

    private final Deque<Point> points = new ArrayDeque<>(); // guarded by this, like the others
    private final Deque<Diagnostic> leaders = new ArrayDeque<>();
    private String leader = "";
    private Map<String, Sample> previous = Map.of();
    private long previousMillis;

    private record Point(long millis, Diagnostic facts) {}

    /// Adds a point for the time since the previous call.
    synchronized void sample(long millis, List<Sample> samples) {
        var now = new HashMap<String, Sample>();
        for (var sample : samples) now.put(sample.metric().name(), sample);
        points.removeIf(point -> point.millis() >= millis); // the clock was set back
        if (!previous.isEmpty() && millis > previousMillis) {
            if (points.size() == SAMPLES_MAX) points.removeFirst();
            points.add(new Point(millis, facts(millis, now)));
        }
        previous = now;
        previousMillis = millis;
    }

    private Diagnostic facts(long millis, Map<String, Sample> now) {
        double seconds = (millis - previousMillis) / 1e3;
        return Diagnostic.section(Map.of(
                "time", Diagnostic.of(millis),
                "writes", measure(increase(now, "rqlite_db_applied_statements_total") / seconds),
                "reads", measure(increase(now, "rqlite_db_read_seconds") / seconds),
                "commit_p99", measure(p99(now, "rqlite_commit_seconds")),
                "forward_p99", measure(p99(now, "rqlite_forward_seconds")),
                "read_p99", measure(p99(now, "rqlite_db_read_seconds")),
                "main_bytes", measure(value(now, "rqlite_db_main_bytes")),
                "wal_bytes", measure(value(now, "rqlite_db_wal_bytes"))));
    }

    private double increase(Map<String, Sample> now, String name) {
        return value(now, name) - value(previous, name);
    }

    private static double value(Map<String, Sample> samples, String name) {
        return switch (samples.get(name)) {
            case null -> Double.NaN; // the store is not open
            case Sample.Total total -> total.value();
            case Sample.Level level -> level.value();
            case Sample.Times times -> (double) times.distribution().count();
        };
    }

    /// Interpolates within a bucket, as Prometheus does.
    private double p99(Map<String, Sample> now, String name) {
        if (!(now.get(name) instanceof Sample.Times later && previous.get(name) instanceof Sample.Times earlier))
            return Double.NaN;
        var after = later.distribution();
        var before = earlier.distribution();
        double rank = 0.99 * (after.count() - before.count());
        if (rank == 0) return Double.NaN;
        double lower = 0;
        long below = 0;
        for (var i = 0; i < after.buckets().size() - 1; i++) { // the last has no upper bound
            var bucket = after.buckets().get(i);
            long count = bucket.count() - before.buckets().get(i).count();
            if (count >= rank) return lower + (bucket.bound() - lower) * (rank - below) / (count - below);
            lower = bucket.bound();
            below = count;
        }
        return lower;
    }

    private static Diagnostic measure(double value) {
        return Double.isFinite(value) ? new Diagnostic.Measure(value) : new Diagnostic.Unknown();
    }

    /// Notes the leader if it has changed.
    ///
    /// @param id empty for none
    synchronized void leader(long millis, String id) {
        if (id.equals(leader)) return;
        leader = id;
        if (leaders.size() == LEADERS_MAX) leaders.removeLast();
        leaders.addFirst(Diagnostic.section(Map.of("time", Diagnostic.of(millis), "id", Diagnostic.of(id))));
    }

    /// The oldest first.
    synchronized Diagnostic.Items samples(long sinceMillis) {
        return new Diagnostic.Items(points.stream()
                .filter(point -> point.millis() > sinceMillis)
                .map(Point::facts)
                .toList());
    }

    /// The latest first.
    synchronized Diagnostic.Items leaders() {
        return new Diagnostic.Items(List.copyOf(leaders));
    }
}
