// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.Cluster;
import org.rqlite.api.text.GoDuration;

/// Decides when this node uploads: by interval while it leads, sooner after a failure, a last time when it stops.
final class UploadLoop {
    private static final long LOOK_NANOS = Duration.ofMillis(200).toNanos();
    private static final long RETRY_CAP_SECONDS_MIN = 30;
    private static final long RETRY_CAP_SECONDS_MAX = 600;
    // with CLEAN_UP_MAX and the rest of a stop under 12 s: rqlite's Helm chart kills a node after 15 s
    private static final Duration LAST_MAX = Duration.ofSeconds(8);
    private static final Duration CLEAN_UP_MAX = Duration.ofMillis(500);
    private static final Duration GRACE = Duration.ofSeconds(3); // for an upload that is under way, and its checksum
    private static final Duration END_MAX = Duration.ofSeconds(3);
    // when a whole cluster is stopped, the leader may lose its majority before its own turn comes
    private static final Duration LEAD_LASTS = Duration.ofMinutes(1);

    private final Uploader uploader;
    private final Cluster cluster;
    private final Duration interval;
    private final Thread worker = Thread.ofPlatform().daemon().name("uploader").unstarted(this::run);
    private volatile long leadEnds = System.nanoTime(); // until then this node counts as the last leader
    private volatile long graceEnds; // set before stopping
    private volatile boolean stopping;
    private boolean owesLast; // the stopping thread's

    private UploadLoop(Uploader uploader, Cluster cluster, Duration interval) {
        this.uploader = uploader;
        this.cluster = cluster;
        this.interval = interval;
    }

    static UploadLoop start(Uploader uploader, Cluster cluster, Duration interval) {
        var loop = new UploadLoop(uploader, cluster, interval);
        loop.worker.start();
        return loop;
    }

    private void run() {
        while (!stopping) {
            if (leads()) lead();
            else LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    // counted from the last backup, or a cluster that is restarted often would never make one
    private void lead() {
        var age = uploader.takeOver(this::calledOff)
                .filter(found -> found.compareTo(interval) < 0)
                .orElse(interval);
        var due = System.nanoTime() + (age.isNegative() ? interval : interval.minus(age)).toNanos();
        var failures = 0;
        while (!stopping && leads()) {
            var now = System.nanoTime();
            if (due - now > 0) {
                LockSupport.parkNanos(Math.min(due - now, LOOK_NANOS));
            } else if (uploader.run(this::calledOff)) {
                failures = 0;
                due = now + interval.toNanos();
            } else {
                due = System.nanoTime() + retryAfter(++failures, interval).toNanos();
            }
        }
    }

    /// @param failures in a row, from 1
    static Duration retryAfter(int failures, Duration interval) {
        var cap = Math.clamp(interval.toSeconds(), RETRY_CAP_SECONDS_MIN, RETRY_CAP_SECONDS_MAX);
        return Duration.ofSeconds(Math.min(cap, 1L << Math.min(failures - 1, Integer.SIZE)));
    }

    private Optional<String> calledOff() {
        if (stopping) return Optional.of("the node is stopping").filter(_ -> System.nanoTime() - graceEnds > 0);
        return leads() ? Optional.empty() : Optional.of("this node no longer leads");
    }

    private boolean leads() {
        var leader = cluster.leader();
        if (leader.isEmpty()) return false;
        var leads = leader.get().id().equals(cluster.self().id());
        leadEnds = System.nanoTime() + (leads ? LEAD_LASTS.toNanos() : 0);
        return leads;
    }

    /// Begins no more uploads; to be called before leadership is handed over.
    void beginStop() {
        stop(leads() || leadEnds - System.nanoTime() > 0);
    }

    /// The same without a last upload.
    void abandon() {
        stop(false);
    }

    private void stop(boolean withLast) {
        owesLast = withLast;
        graceEnds = System.nanoTime() + (owesLast ? GRACE.toNanos() : 0);
        stopping = true;
        LockSupport.unpark(worker);
    }

    /// Makes the last upload if this node led; to be called once it takes no more writes.
    void finish() {
        var end = System.nanoTime() + LAST_MAX.toNanos();
        var late = "shutdown waits at most " + GoDuration.format(LAST_MAX)
                + " for the last upload, so the previous backup remains the latest";
        try {
            if (!worker.join(owesLast ? LAST_MAX : END_MAX)) {
                Uploader.LOG.log(Level.WARNING, "a backup copy did not finish in time, stopping without a last upload");
            } else if (owesLast) {
                var last = Thread.ofPlatform()
                        .daemon()
                        .name("uploader")
                        .start(() -> uploader.run(() -> Optional.of(late).filter(_ -> System.nanoTime() - end > 0)));
                if (!last.join(CLEAN_UP_MAX.plusNanos(end - System.nanoTime()))) Uploader.LOG.log(Level.WARNING, late);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Uploader.LOG.log(Level.INFO, "upload service shutting down");
    }
}
