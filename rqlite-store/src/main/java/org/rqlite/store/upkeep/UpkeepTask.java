// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.upkeep;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.Bytes;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Histogram;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.api.text.GoDuration;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.request.LocalDatabase;
import org.rqlite.store.room.RoomWatch;
import org.rqlite.store.wait.Polling;

/// One statement that the leader sends through the log at intervals, so that all nodes stay equal (I2). The
/// time of its last run is in the replicated record, where a restart and the next leader find it.
public final class UpkeepTask {
    private static final System.Logger LOG = System.getLogger(UpkeepTask.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(30); // for its place in the log, not for its work
    private static final Duration PAUSE = Duration.ofSeconds(1); // after the leader could not take it

    /// What is done.
    public enum Kind {
        VACUUM("VACUUM", "vacuumed", Duration.ZERO),
        // it is on by default, and should not add an entry to the log of every short-lived cluster
        OPTIMIZE("PRAGMA optimize", "optimized", Duration.ofMinutes(10));

        private final String sql;
        private final String done;
        private final Duration firstNoteDelay;

        Kind(String sql, String done, Duration firstNoteDelay) {
            this.sql = sql;
            this.done = done;
            this.firstNoteDelay = firstNoteDelay;
        }
    }

    /// What a task needs.
    public record Parts(
            RaftNode raft,
            LocalDatabase database,
            SqliteEngine engine,
            RoomWatch rooms,
            InstantSource clock,
            Metrics metrics) {}

    /// @param sinceMillis from when the interval counts
    /// @param doneMillis when it succeeded last; 0 for never
    private record Times(long sinceMillis, long doneMillis) {}

    private final Kind kind;
    private final String word;
    private final Duration interval;
    private final Parts parts;
    private final Times initial;
    private final Counter runs;
    private final Counter failures;
    private final Histogram durations;
    private final AtomicBoolean running = new AtomicBoolean();

    /// @param interval zero for never
    public UpkeepTask(Kind kind, Duration interval, Parts parts) {
        this.kind = kind;
        this.interval = interval;
        this.parts = parts;
        word = kind.name().toLowerCase(Locale.ROOT);
        initial = new Times(parts.clock().millis(), 0);
        var metrics = parts.metrics();
        runs = metrics.counter(Metric.of("rqlite_upkeep_runs_total", "Automatic runs that this node has led, by task.")
                .with("task", word)
                .inRqlite("store.num_auto_" + word + "s"));
        failures = metrics.counter(
                Metric.of("rqlite_upkeep_failures_total", "Automatic runs that failed or were skipped, by task.")
                        .with("task", word)
                        .inRqlite("store.num_auto_" + word + "s_failed"));
        durations = metrics.histogram(Metric.of("rqlite_upkeep_seconds", "Duration of automatic runs, by task.")
                .with("task", word)
                .inRqlite("store.auto_" + word + "_duration"));
    }

    /// Begins what is due on a thread of its own; called often, by one thread.
    public void look() {
        if (interval.isZero() || running.get() || !parts.raft().isReadyLeader()) return;
        if (parts.raft()
                .applied()
                .record()
                .filter(record -> record.featureLevel() >= Entry.SectionSet.LEVEL)
                .isEmpty()) return;
        var noted = noted();
        var times = noted.orElse(initial);
        var passed = parts.clock().millis() - times.sinceMillis();
        // a time far ahead comes from a clock that was wrong
        if (Math.abs(passed) >= interval.toMillis()) begin(() -> run(times));
        else if (noted.isEmpty() && passed >= kind.firstNoteDelay.toMillis()) begin(() -> note(initial));
    }

    private void begin(Runnable work) {
        running.set(true);
        Thread.ofVirtual().name("auto-" + word).start(() -> {
            try {
                work.run();
            } finally {
                running.set(false);
            }
        });
    }

    private void run(Times before) {
        var doneMillis = before.doneMillis();
        try {
            // a VACUUM would make a new database pass for one that was used, which backups and restores go by (S15)
            if (!parts.engine().isBlank() && execute())
                doneMillis = parts.clock().millis();
        } catch (NotLeaderException | LeaderNotFoundException | NotReadyException | NotOpenException _) {
            LockSupport.parkNanos(PAUSE.toNanos());
            return;
        } catch (DatabaseException e) {
            warn(e.mayHaveCommitted() ? "has an unknown outcome" : "is skipped", String.valueOf(e.getMessage()));
        }
        note(new Times(parts.clock().millis(), doneMillis));
    }

    private boolean execute() {
        // a VACUUM may help then, and is refused like a client's if it does not fit
        var low = parts.rooms().low().filter(_ -> kind == Kind.OPTIMIZE);
        if (low.isPresent())
            throw new OverloadedException("the disk of node " + low.get().node() + " is nearly full");
        var begun = System.nanoTime();
        var request = new Request(
                Request.Kind.EXECUTE,
                List.of(Statement.of(kind.sql)),
                false,
                ReadPolicy.DEFAULT,
                Duration.ZERO,
                TIMEOUT);
        if (parts.database().runOwn(request) instanceof StatementResult.Failed failed) {
            warn("has failed", failed.message());
            return false;
        }
        var nanos = System.nanoTime() - begun;
        runs.increment();
        durations.record(nanos);
        LOG.log(Level.INFO, () -> "database " + kind.done + " in " + GoDuration.format(Duration.ofNanos(nanos)));
        return true;
    }

    private void warn(String outcome, String why) {
        failures.increment();
        LOG.log(
                Level.WARNING,
                () -> "the automatic %s %s, the next one is due in %s: %s"
                        .formatted(kind.sql, outcome, GoDuration.format(interval), why));
    }

    // it waits, or the next look would find the task due again
    private void note(Times times) {
        var raft = parts.raft();
        var term = raft.term();
        var bytes =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(times.sinceMillis()).putLong(times.doneMillis());
        raft.proposer().propose(new Entry.SectionSet(name(), Bytes.copyOf(bytes.array())));
        Polling.until(
                () -> noted().equals(Optional.of(times)) || !raft.isLeader() || raft.term() != term,
                Duration.ofHours(1));
    }

    private Optional<Times> noted() {
        return parts.raft()
                .applied()
                .record()
                .map(record -> ByteBuffer.wrap(record.sections().get(name()).toArray()))
                .filter(ByteBuffer::hasRemaining)
                .map(bytes -> new Times(bytes.getLong(), bytes.getLong()));
    }

    private String name() {
        return "auto_" + word;
    }

    /// What `/status` shows under `store`; nothing if the task is off.
    public Map<String, Diagnostic> report() {
        if (interval.isZero()) return Map.of();
        var times = noted().orElse(initial);
        var facts = new HashMap<String, Diagnostic>();
        facts.put(
                "next_" + word + "_after",
                Diagnostic.of(
                        Instant.ofEpochMilli(times.sinceMillis()).plus(interval).toString()));
        if (times.doneMillis() != 0)
            facts.put(
                    "last_" + word,
                    Diagnostic.of(Instant.ofEpochMilli(times.doneMillis()).toString()));
        return Map.of(name(), Diagnostic.section(facts));
    }
}
