// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.time.Duration;
import java.util.Optional;
import org.rqlite.store.apply.ApplyPosition;

/// Tells the operator how far a recovery has applied the log. One thread.
final class ReplayProgress {
    private static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();

    private final StoppedNode.Options options;
    private final long lastIndex;
    private Optional<ApplyPosition> seen = Optional.empty();
    private long seenSinceNanos;
    private long toldNanos;
    private boolean advised; // about the request in `seen`

    /// @param lastIndex of the log, counted from 1
    ReplayProgress(StoppedNode.Options options, long lastIndex, long nowNanos) {
        this.options = options;
        this.lastIndex = lastIndex;
        this.toldNanos = nowNanos;
    }

    /// Takes a sample, and writes a line if one is due.
    ///
    /// @param position empty if nothing is being applied
    void look(Optional<ApplyPosition> position, long nowNanos) {
        if (!position.map(ApplyPosition::at).equals(seen.map(ApplyPosition::at))) {
            seenSinceNanos = nowNanos;
            advised = false;
        }
        seen = position;
        if (position.isEmpty()) return;
        var at = position.get().at();
        var isLong = position.get().isInRequest() && nowNanos - seenSinceNanos >= PERIOD_NANOS;
        if (nowNanos - toldNanos < PERIOD_NANOS && isLong == advised) return;
        toldNanos = nowNanos;
        var line = "applying entry " + at.index() + " of " + lastIndex;
        if (isLong) {
            var seconds = Duration.ofNanos(nowNanos - seenSinceNanos).toSeconds();
            line += ": " + position.get().text() + " has been running for " + seconds + " s";
            if (!advised) {
                line += "\nIf it does not end, stop this command and leave the request out:\n  "
                        + options.commandThatSkips().apply(at);
            }
            advised = true;
        }
        options.progress().accept(line);
    }
}
