// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.lang.System.Logger.Level;
import java.time.Duration;

/// Keeps the closing of the log from waiting for a long entry or a long replay.
public final class ApplyStop {
    private static final System.Logger LOG = System.getLogger(ApplyStop.class.getName());
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration PERIOD = Duration.ofMillis(100);
    private static final int INTERRUPTIONS_MAX = 30;

    private ApplyStop() {}

    /// Runs `closing` on a thread of its own. If entries are still being applied after the grace, they are given up.
    /// A snapshot may take its time. An interrupt of the caller goes on to that thread.
    ///
    /// @param closing waits for the applier
    /// @return false if the applier does not react and still uses the database
    public static boolean during(Runnable closing, StateMachine apply) {
        var thread = Thread.ofPlatform().name("close").daemon().start(closing);
        var interrupted = false;
        var interruptions = 0;
        for (var wait = GRACE; thread.isAlive() && interruptions <= INTERRUPTIONS_MAX; wait = PERIOD) {
            try {
                if (thread.join(wait)) break;
            } catch (InterruptedException _) {
                interrupted = true;
                thread.interrupt();
            }
            var position = apply.position();
            if (position.isEmpty()) continue;
            if (interruptions++ == 0) {
                LOG.log(
                        Level.WARNING,
                        "stopping in " + position.get().text() + " of the log, the next start applies it again");
            }
            apply.stop(); // each time, since a load opens a new connection
        }
        if (interrupted) Thread.currentThread().interrupt();
        return !thread.isAlive();
    }
}
