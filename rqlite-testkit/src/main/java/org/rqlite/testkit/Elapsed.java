// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testkit;

import java.time.Duration;

/// Measures wall-clock time. A test that puts an upper bound on such a time needs the tag `alone`.
public final class Elapsed {
    private Elapsed() {}

    /// What is measured.
    ///
    /// @param <E> what it may throw
    public interface Action<E extends Exception> {
        /// Does the work.
        void run() throws E;
    }

    /// Runs the action and returns the time that it took.
    public static <E extends Exception> Duration of(Action<E> action) throws E {
        var start = System.nanoTime();
        action.run();
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
