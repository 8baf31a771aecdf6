// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.process;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.rqlite.formation.StopRequest;

/// Lets a signal end the process during a long start, such as one that replays the log or fetches a database.
///
/// Such a start is not undone. The data directory survives a kill at any moment, so the process may simply end.
public final class StoppableStart {
    private static final System.Logger LOG = System.getLogger(StoppableStart.class.getName());
    private static final Duration GRACE = Duration.ofSeconds(5);

    private StoppableStart() {}

    /// Runs `start` on a thread of its own, and throws what it throws.
    ///
    /// @return empty if it is still running some seconds after the request to stop; the process must end then
    public static <T> Optional<T> run(Supplier<T> start, StopRequest stop) {
        var started = CompletableFuture.supplyAsync(
                () -> Optional.of(start.get()),
                task -> Thread.ofPlatform().name("start").start(task));
        stop.awaitOr(started);
        try {
            var result = started.completeOnTimeout(Optional.empty(), GRACE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            if (result.isEmpty()) LOG.log(Level.WARNING, "stopping before the start is complete");
            return result;
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
