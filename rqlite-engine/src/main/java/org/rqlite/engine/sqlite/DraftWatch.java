// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.text.GoDuration;

/// Holds the requests of one draft to their limits. The drafting thread reports its progress, and a [Ticker] calls
/// [#run], because SQLite may write gigabytes between two calls of a progress handler.
final class DraftWatch implements Runnable {
    /// How long a request may keep those waiting that were drafted before it.
    static final long SHORT_NANOS = Duration.ofMillis(50).toNanos();
    /// The outcome for a request that is to be drafted again.
    static final Draft POSTPONED = new Draft.Ended(0, () -> false);

    private static final long MEASURED_NANOS = Duration.ofMillis(1).toNanos();

    private final Writer writer;
    private final BooleanSupplier writerWaits;
    private final LongSupplier freeBytes;
    private final long freeBytesBefore;
    private final long growthBytesMax;
    private final long resultBytesMax; // the rows of all texts are on the heap of every node together
    // all below is guarded by this
    private @Nullable DraftRequest request; // null before the first request and after the last
    private @Nullable Draft stop;
    private int index = -1;
    private int text;
    private long requestNanos;
    private long textNanos;
    private long resultBytes;
    private long peakBytes;
    private long memoryBefore = -1; // measured at the first tick

    /// @param writer the drafter's connection
    /// @param writerWaits whether the log must be applied now
    /// @param freeBytes of this node's disk
    /// @param freeBytesBefore when the draft began
    DraftWatch(
            Writer writer,
            BooleanSupplier writerWaits,
            LongSupplier freeBytes,
            long freeBytesBefore,
            EngineConfig.Memory memory) {
        // a node in its own process may use more of a small heap; an embedded one keeps to its part of the heap
        resultBytesMax = Math.max(memory.shared() ? 0 : Math.min(128L << 20, memory.bytes() / 3), memory.bytes() / 4);
        growthBytesMax = MemoryGauge.growthTolerated(memory);
        this.writer = writer;
        this.writerWaits = writerWaits;
        this.freeBytes = freeBytes;
        this.freeBytesBefore = freeBytesBefore;
    }

    /// The part of a request's room that may be dirty pages in SQLite's cache, which no disk shows yet.
    static long cacheBytes(long roomBytes) {
        return Math.min(Long.highestOneBit(roomBytes / 8), 64 << 20);
    }

    /// The next request begins.
    synchronized void beginRequest(DraftRequest next) {
        request = next;
        index++;
        requestNanos = System.nanoTime();
        textNanos = requestNanos;
        next.cancelled().get().map(Draft.Stopped::new).ifPresent(this::stop);
    }

    /// A text begins; returns whether it may.
    synchronized boolean beginText(int textIndex) {
        if (stop != null) return false;
        text = textIndex;
        textNanos = System.nanoTime();
        return true;
    }

    /// A text has ended with rows of so many bytes; returns whether the request may go on.
    synchronized boolean endText(long bytes) {
        resultBytes += bytes;
        if (resultBytes > resultBytesMax) {
            stop(new Draft.OutOfMemory("stopped: the results of the request exceed " + (resultBytesMax >> 20)
                    + " MB; read the rows with a query instead"));
        }
        return stop == null;
    }

    /// The text that runs has used up its budget.
    synchronized void outOfBudget() {
        stop(new Draft.OutOfBudget(text, List.of()));
    }

    /// The request has ended or was stopped.
    ///
    /// @return why it must not enter the log; empty if it may
    synchronized Optional<Draft> endRequest() {
        // a request may have written megabytes since the last tick
        if (request != null && System.nanoTime() - requestNanos > MEASURED_NANOS && lacksRoom(request))
            stop(new Draft.OutOfRoom());
        request = null;
        return Optional.ofNullable(stop);
    }

    /// The most disk space that the draft has used so far, as far as the file system tells.
    synchronized long peakBytes() {
        peakBytes = Math.max(peakBytes, freeBytesBefore - freeBytes.getAsLong());
        return peakBytes;
    }

    @Override
    public synchronized void run() {
        var running = request;
        if (running == null || stop != null) return;
        var now = System.nanoTime();
        if (memoryBefore < 0) memoryBefore = MemoryGauge.nativeBytes();
        var cancelled = running.cancelled().get();
        if (cancelled.isPresent()) {
            stop(new Draft.Stopped(cancelled.get()));
        } else if (writerWaits.getAsBoolean() || (index > 0 && now - requestNanos > SHORT_NANOS)) {
            stop(POSTPONED);
        } else if (lacksRoom(running)) {
            stop(new Draft.OutOfRoom());
        } else if (MemoryGauge.nativeBytes() - memoryBefore > growthBytesMax) {
            stop(new Draft.OutOfMemory(MemoryGauge.exceeded()));
        } else if (Duration.ofNanos(now - textNanos).compareTo(running.textTimeMax()) > 0) {
            outOfBudget();
        } else if (Duration.ofNanos(now - requestNanos).compareTo(running.timeMax()) > 0) {
            stop(new Draft.Stopped("stopped: the request ran for more than " + GoDuration.format(running.timeMax())
                    + "; split it, or give a larger db_timeout"));
        }
    }

    private boolean lacksRoom(DraftRequest running) {
        return peakBytes() > running.roomBytes() - cacheBytes(running.roomBytes());
    }

    /// Stops the request that runs. The first reason counts, and the connection is of no further use.
    synchronized void stop(Draft why) {
        if (stop != null) return;
        stop = why;
        writer.stop();
        writer.connection().interrupt();
    }
}
