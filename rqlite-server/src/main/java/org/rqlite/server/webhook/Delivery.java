// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.DatabaseException;
import org.rqlite.store.KeptChanges;
import org.rqlite.store.Outbox;

/// Sends what lies behind the delivered index, one batch at a time, for as long as this node leads. One
/// thread.
final class Delivery {
    static final Duration LOOK = Duration.ofMillis(100); // at the leadership, while there is nothing else to do

    private static final System.Logger LOG = System.getLogger(Delivery.class.getName());
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long IDLE_ENTRIES_MAX = 10_000; // without changes, after which the index is noted all the same

    private final WebhookConfig config;
    private final String nodeId;
    private final Outbox outbox;
    private final WebhookCounters counters;
    private final Destination destination;
    private volatile long delivered; // read by any thread, as the next
    private volatile String error = "";
    private long position; // beyond `delivered` while the endpoint has not been told of dropped batches
    private long failures; // of the batch that is being sent
    private long notedNanos = System.nanoTime();
    private long warnedNanos = System.nanoTime() - QUIET_NANOS;

    Delivery(WebhookConfig config, String nodeId, Outbox outbox, WebhookCounters counters) {
        this.config = config;
        this.nodeId = nodeId;
        this.outbox = outbox;
        this.counters = counters;
        destination = new Destination(config, outbox);
        position = outbox.delivered();
        delivered = position;
    }

    long delivered() {
        return delivered;
    }

    /// Why the last attempt failed; empty if it did not.
    String error() {
        return error;
    }

    void run() throws InterruptedException {
        while (outbox.isSender()) {
            position = Math.max(position, outbox.delivered()); // another node may have led in between
            delivered = Math.max(delivered, outbox.delivered());
            try (var kept = outbox.read(position)) {
                while (goesOn() && send(gather(kept))) {}
            } catch (DatabaseException e) {
                warn(e);
            }
            var pause = config.attempts().backoff(failures).toNanos();
            for (var begun = System.nanoTime(); goesOn() && System.nanoTime() - begun < pause; )
                LockSupport.parkNanos(Math.min(pause, LOOK.toNanos()));
        }
    }

    private boolean goesOn() throws InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException();
        if (System.nanoTime() - notedNanos >= config.markInterval().toNanos()) note();
        return outbox.isSender();
    }

    /// Puts the delivered index into the log, unless it has only moved past such notes.
    ///
    /// @return whether it has proposed an entry
    boolean note() {
        notedNanos = System.nanoTime();
        var noted = outbox.delivered();
        var isDue = delivered > noted && (outbox.newest() > noted || delivered - noted > IDLE_ENTRIES_MAX);
        if (isDue) outbox.noteDelivered(delivered);
        return isDue;
    }

    /// @return without entries if none has come for a moment
    private Batch gather(KeptChanges kept) throws InterruptedException {
        var dropped = Optional.of(new KeptChanges.Gap(delivered + 1, position)).filter(_ -> position > delivered);
        var batch = new Batch(new Batch.Start(config, nodeId, position, dropped), OutputStream.nullOutputStream());
        var deadline = System.nanoTime() + LOOK.toNanos();
        while (!batch.isWhole() || (!batch.isFull() && System.nanoTime() - deadline < 0)) {
            var wasEmpty = batch.entries() == 0;
            var item = kept.next();
            batch.add(item);
            if (wasEmpty && batch.entries() > 0)
                deadline = System.nanoTime() + config.batches().delayMax().toNanos();
            if (!(item instanceof KeptChanges.End(var index))) continue;
            if (!goesOn() || failures > 0) break;
            outbox.awaitAfter(index, Duration.ofNanos(Math.clamp(deadline - System.nanoTime(), 1, LOOK.toNanos())));
        }
        batch.end();
        return batch;
    }

    /// @return false if the batch must be made and sent again
    private boolean send(Batch batch) throws InterruptedException {
        if (!outbox.isSender()) return false;
        try {
            if (batch.entries() > 0) {
                destination.send(batch);
                counters.delivered(batch);
                if (!error.isEmpty()) LOG.log(Level.INFO, "changes are delivered again");
                error = "";
            }
            if (batch.entries() > 0 || position == delivered) delivered = batch.through();
        } catch (IOException e) {
            warn(e);
            if (++failures < config.attempts().countMax()) {
                counters.retried();
                return false;
            }
            counters.dropped();
            LOG.log(
                    Level.ERROR,
                    "failed to send request to endpoint after " + failures + " retries, last error: " + error);
        }
        failures = 0;
        position = batch.through();
        return true;
    }

    private void warn(Exception why) {
        error = String.valueOf(why.getMessage());
        if (System.nanoTime() - warnedNanos < QUIET_NANOS) return;
        warnedNanos = System.nanoTime();
        LOG.log(Level.WARNING, "cannot deliver changes to " + config + ": " + error);
    }
}
