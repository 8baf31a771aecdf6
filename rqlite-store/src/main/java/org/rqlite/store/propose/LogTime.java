// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// The time that requests are stamped with: the leader's clock, but held where that clock, or a new leader's, is a
/// little behind (S9).
///
/// Only for a little: a clock that ran years ahead for a moment would stop time until then. Under the proposer's lock.
final class LogTime {
    private static final System.Logger LOG = System.getLogger(LogTime.class.getName());
    private static final Duration HELD_MAX = Duration.ofMinutes(1);

    private final InstantSource clock;
    private long last; // that this node has stamped

    LogTime(InstantSource clock) {
        this.clock = clock;
    }

    /// The time of the next entry.
    ///
    /// @param appliedMillis of the last request applied
    /// @return milliseconds since 1970
    long next(long appliedMillis) {
        var now = clock.millis();
        var ahead = Math.max(last, appliedMillis) - now;
        if (ahead > HELD_MAX.toMillis()) {
            var then = Instant.ofEpochMilli(now + ahead);
            LOG.log(
                    Level.WARNING,
                    () -> "time in the log goes back from %s to %s: a leader's clock was wrong, or this node's is"
                            .formatted(then, Instant.ofEpochMilli(now)));
        }
        last = ahead > 0 && ahead <= HELD_MAX.toMillis() ? now + ahead : now;
        return last;
    }
}
