// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Readiness;

/// Notices that the applier stays in one entry for long, and logs it. It samples the applier's position, so applying
/// pays nothing for it. One thread calls [#look]; any thread may ask.
public final class ApplyWatch {
    private static final System.Logger LOG = System.getLogger(ApplyWatch.class.getName());
    private static final Duration LONG = Duration.ofSeconds(10);
    // All nodes apply an entry at the same time, and they serve reads meanwhile: an index build must not take them all
    // out of service.
    private static final Duration NOT_READY = Duration.ofMinutes(5);
    private static final Duration REPEAT = Duration.ofMinutes(1);

    private volatile @Nullable Stay stay; // null while nothing is applied
    private long sinceNanos;
    private Duration nextWarning = LONG;

    /// The applier's stay in one entry.
    ///
    /// @param position where it was seen last
    /// @param time since it was first seen in that entry
    public record Stay(ApplyPosition position, Duration time) {
        /// Whether it is worth reporting.
        public boolean isLong() {
            return time.compareTo(LONG) >= 0;
        }

        /// Adds a long stay to the node's readiness. Probes often have no password, so literals are left out.
        public Readiness explain(Readiness readiness) {
            if (!isLong()) return readiness;
            var text = "still applying %s of the log after %d s"
                    .formatted(position.textWithoutLiterals(), time.toSeconds());
            return switch (readiness) {
                case Readiness.Ready _ ->
                    time.compareTo(NOT_READY) < 0 ? new Readiness.Ready(text) : new Readiness.DatabaseNotOk(text);
                case Readiness.StoreNotReady _ -> new Readiness.DatabaseNotOk(text);
                case Readiness.NoLeader(var why) -> new Readiness.NoLeader(why.isEmpty() ? text : why + "; " + text);
                case Readiness.LeaderUnreachable(var why) -> new Readiness.LeaderUnreachable(why + "; " + text);
                case Readiness.NotSynced(var why) -> new Readiness.NotSynced(why + "; " + text);
                case Readiness.DatabaseNotOk(var why) -> new Readiness.DatabaseNotOk(why + "; " + text);
            };
        }
    }

    /// The stay as of the last look; empty if nothing was being applied.
    public Optional<Stay> stay() {
        return Optional.ofNullable(stay);
    }

    /// Takes a sample.
    ///
    /// @param position empty if nothing is being applied
    public void look(Optional<ApplyPosition> position, long nowNanos) {
        var before = stay;
        var index = position.map(now -> now.at().index()).orElse(0L);
        if (before == null || before.position().at().index() != index) {
            if (before != null && before.isLong()) {
                LOG.log(
                        Level.INFO,
                        "finished applying entry %d of the log after %d s"
                                .formatted(
                                        before.position().at().index(),
                                        before.time().toSeconds()));
            }
            sinceNanos = nowNanos;
            nextWarning = LONG;
        }
        var time = Duration.ofNanos(nowNanos - sinceNanos);
        stay = position.map(now -> new Stay(now, time)).orElse(null);
        if (position.isEmpty() || time.compareTo(nextWarning) < 0) return;
        nextWarning = time.plus(REPEAT);
        LOG.log(Level.WARNING, warning(position.get(), time));
    }

    private static String warning(ApplyPosition position, Duration time) {
        var text = "still applying %s of the log after %d s, later writes wait for it"
                .formatted(position.text(), time.toSeconds());
        return position.isInRequest() ? text + "; if it never ends on any node, " + position.lastResort() : text;
    }
}
