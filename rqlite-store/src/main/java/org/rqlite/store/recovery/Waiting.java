// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Paces a start that waits for other nodes, and tells the log and `/readyz` what it waits for. For one thread.
final class Waiting {
    private static final System.Logger LOG = System.getLogger(Waiting.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Duration LOG_PAUSE = Duration.ofSeconds(5);

    private final Consumer<String> readiness;
    private final long endNanos;
    private long logNanos = System.nanoTime(); // not before
    private String logged = "";

    Waiting(Duration patience, Consumer<String> readiness) {
        this.readiness = readiness;
        this.endNanos = System.nanoTime() + patience.toNanos();
    }

    /// Pauses before the next attempt.
    ///
    /// @param reason why the last one failed
    /// @return false if the time is over
    boolean goesOn(String reason) {
        readiness.accept(reason);
        var now = System.nanoTime();
        if (!reason.equals(logged) && now - logNanos >= 0) {
            LOG.log(Level.INFO, reason);
            logged = reason;
            logNanos = now + LOG_PAUSE.toNanos();
        }
        LockSupport.parkNanos(PAUSE.toNanos());
        return now - endNanos < 0 && !Thread.currentThread().isInterrupted();
    }
}
