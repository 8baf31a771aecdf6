// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.rqlite.api.OverloadedException;

/// Runs bcrypt on half of the processors at most, for one address after the other (I10). Any thread.
final class HashChecks {
    static final String BUSY = "too many password checks are waiting: try again";

    private static final int LINES = 61; // a prime: addresses that are alike spread over them
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private final Semaphore processors =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);
    private final List<Semaphore> lines =
            Stream.generate(() -> new Semaphore(1, true)).limit(LINES).toList();

    /// @throws OverloadedException if its turn has not come in time
    boolean matches(Password password, String given, InetAddress from) throws InterruptedException {
        var line = lines.get(Math.floorMod(Throttle.source(from), LINES));
        enter(line);
        try {
            // of many connections that begin at once, the first pays
            return password.isKnown(given) || compute(password, given);
        } finally {
            line.release();
        }
    }

    private boolean compute(Password password, String given) throws InterruptedException {
        enter(processors);
        var check = new FutureTask<>(() -> {
            try {
                return password.hashMatches(given);
            } finally {
                processors.release();
            }
        });
        Thread.ofPlatform().daemon().name("bcrypt").start(check); // it would hold the carrier of a virtual one
        try {
            return check.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("bcrypt failed", e);
        }
    }

    private static void enter(Semaphore turn) throws InterruptedException {
        if (!turn.tryAcquire(WAIT_MAX.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new OverloadedException(BUSY);
        }
    }
}
