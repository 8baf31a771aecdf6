// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testkit;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Waits for a condition, with a deadline.
///
/// The condition is polled less and less often, because what is waited for needs the processor more than the test does.
/// A change is noticed late by a tenth of the wait at most.
public final class Eventually {
    // These deadlines end a test that hangs. They are far longer than the work takes on a busy machine.
    private static final Duration CONDITION_MAX = Duration.ofSeconds(20);
    private static final Duration ASSERTIONS_MAX = Duration.ofSeconds(60);

    private static final Duration STEP_MIN = Duration.ofNanos(200_000);
    private static final Duration STEP_MAX = Duration.ofMillis(250);
    private static final Duration ASSERTION_PAUSE = Duration.ofMillis(20);

    private Eventually() {}

    /// Waits until the condition holds, and fails after 20 seconds.
    public static void await(BooleanSupplier condition) {
        await("the condition holds", condition);
    }

    /// Waits until the condition holds, and fails after 20 seconds with the text `what`.
    public static void await(String what, BooleanSupplier condition) {
        await(CONDITION_MAX, what, condition);
    }

    /// Waits until the condition holds, and fails after the deadline with the text `what`.
    public static void await(Duration deadline, String what, BooleanSupplier condition) {
        await(deadline, () -> what, condition);
    }

    /// Waits until the condition holds, and fails after the deadline with a text that is made only then.
    public static void await(Duration deadline, Supplier<String> what, BooleanSupplier condition) {
        if (!within(deadline, condition)) throw new AssertionError("not within " + deadline + ": " + what.get());
    }

    /// Runs assertions until they pass. After a minute it throws their last failure.
    public static void passes(Runnable assertions) {
        passes(ASSERTIONS_MAX, assertions);
    }

    /// Runs assertions until they pass. After the deadline it throws their last failure.
    public static void passes(Duration deadline, Runnable assertions) {
        var last = new AtomicReference<AssertionError>();
        var passed = within(deadline, () -> {
            try {
                assertions.run();
                return true;
            } catch (AssertionError e) {
                last.set(e);
                pause(ASSERTION_PAUSE);
                return false;
            }
        });
        if (!passed) throw last.get();
    }

    /// Waits until the condition holds.
    ///
    /// @return false if it did not hold before the deadline
    public static boolean within(Duration deadline, BooleanSupplier condition) {
        return poll(deadline, STEP_MAX, condition);
    }

    /// Waits until the condition holds and polls at the highest rate, for a state that passes quickly.
    ///
    /// @return false if it did not hold before the deadline
    public static boolean closelyWithin(Duration deadline, BooleanSupplier condition) {
        return poll(deadline, STEP_MIN, condition);
    }

    /// Polls for the whole time, and fails as soon as the condition does not hold.
    public static void throughout(Duration time, String what, BooleanSupplier condition) {
        var end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            if (!condition.getAsBoolean()) throw new AssertionError("not throughout " + time + ": " + what);
            pause(STEP_MAX);
        }
    }

    /// Lets time pass, where the time itself is part of the test. An interrupt ends the pause.
    public static void pause(Duration time) {
        var end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private static boolean poll(Duration deadline, Duration stepMax, BooleanSupplier condition) {
        var end = System.nanoTime() + deadline.toNanos();
        var stepNanos = STEP_MIN.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) return false;
            LockSupport.parkNanos(stepNanos);
            stepNanos = Math.min(stepMax.toNanos(), stepNanos * 11 / 10);
        }
        return true;
    }
}
