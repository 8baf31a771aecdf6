// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.Halt;
import org.rqlite.store.wait.HaltLatch;

/// Looks after the node by time: runs a few short checks ten times a second, until the node halts.
final class RaftWatch implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(100);

    private final List<Runnable> checks; // copied on write
    private final HaltLatch halt;
    private final Thread thread;
    private volatile boolean closed;

    private RaftWatch(List<Runnable> checks, HaltLatch halt) {
        this.checks = checks;
        this.halt = halt;
        this.thread = Thread.ofPlatform()
                .name("raft-watch")
                .daemon()
                .uncaughtExceptionHandler(halt)
                .unstarted(this::run);
    }

    /// Starts the thread.
    static RaftWatch start(List<Runnable> checks, HaltLatch halt) {
        var watch = new RaftWatch(new CopyOnWriteArrayList<>(checks), halt);
        watch.thread.start();
        return watch;
    }

    void add(Runnable check) {
        checks.add(check);
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(Duration.ofSeconds(1));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!closed && !halt.isShut()) {
            try {
                for (var check : checks) if (!halt.isShut()) check.run();
            } catch (RuntimeException e) {
                if (!closed) halt.halt(Halt.Reason.DEFECT, "a check of the node failed", e);
            }
            LockSupport.parkNanos(TICK.toNanos());
        }
    }
}
