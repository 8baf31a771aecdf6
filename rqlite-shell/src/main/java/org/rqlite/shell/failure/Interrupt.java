// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.failure;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Counts how often the user has asked the running command to stop. Every wait and long loop looks here. Any thread.
public final class Interrupt {
    private static final long SLICE_NANOS = 50_000_000;

    private final AtomicInteger count = new AtomicInteger();

    public void raise() {
        count.incrementAndGet();
    }

    public void clear() {
        count.set(0);
    }

    public boolean isRaised() {
        return count.get() > 0;
    }

    /// Whether the user does not even want to wait for the outcome of a write.
    public boolean isRepeated() {
        return count.get() > 1;
    }

    /// Throws a [ShellException] if it is raised.
    public void check() {
        if (isRaised()) throw new ShellException(Failure.CANCELLED, "cancelled");
    }

    /// Waits until the time has passed or it is raised.
    public void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0 && !isRaised(); left = end - System.nanoTime())
            LockSupport.parkNanos(Math.min(left, SLICE_NANOS));
    }
}
