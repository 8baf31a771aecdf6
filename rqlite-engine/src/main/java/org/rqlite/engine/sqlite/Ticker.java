// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A thread that runs a check every 10 ms while there is one. Setting a check wakes the thread only after a second
/// without any, so that many short drafts or reads cause no context switches.
final class Ticker implements AutoCloseable {
    static final long TICK_NANOS = Duration.ofMillis(10).toNanos();
    private static final System.Logger LOG = System.getLogger(Ticker.class.getName());
    private static final long IDLE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Thread thread;
    private volatile @Nullable Runnable check;
    private volatile long usedNanos;
    private volatile boolean idle;
    private volatile boolean closed;
    private boolean hasFailed; // the thread only

    private Ticker(String name) {
        thread = Thread.ofPlatform().name(name).daemon().unstarted(this::work);
    }

    static Ticker start(String name) {
        var ticker = new Ticker(name);
        ticker.thread.start();
        return ticker;
    }

    /// Runs this check from now on.
    void set(Runnable next) {
        usedNanos = System.nanoTime();
        check = next;
        if (idle) LockSupport.unpark(thread);
    }

    /// Runs no check from now on; one that is running may still finish.
    void clear() {
        check = null;
    }

    private void work() {
        while (!closed) {
            LockSupport.parkNanos(TICK_NANOS);
            var due = check;
            if (due != null) {
                run(due);
            } else if (System.nanoTime() - usedNanos > IDLE_NANOS) {
                idle = true;
                if (check == null && !closed) LockSupport.park();
                idle = false;
            }
        }
    }

    // Without this thread no limit would hold any more. In a heap that an application shares, memory may lack for a
    // moment.
    private void run(Runnable due) {
        try {
            due.run();
        } catch (RuntimeException | Error e) {
            if (!hasFailed) LOG.log(Level.ERROR, "a check of " + thread.getName() + " failed, it is tried again", e);
            hasFailed = true;
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
