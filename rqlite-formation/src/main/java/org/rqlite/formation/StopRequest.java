// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.rqlite.formation.join.LoopTime;

/// Tells a node to stop, and ends the waits of its start. Interrupting a waiting thread ends its wait, too. Any thread.
public final class StopRequest implements LoopTime {
    private final CompletableFuture<Void> requested = new CompletableFuture<>();

    /// Nobody has asked for the stop yet.
    public StopRequest() {}

    /// Asks for the stop. The request is remembered, however early it comes.
    public void request() {
        requested.complete(null);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public boolean await(Duration wait) {
        return await(requested, wait);
    }

    /// Waits for as long as the node is to run.
    public void await() {
        awaitOr(requested);
    }

    /// Waits until the stop is requested, or until an event completes or fails.
    public void awaitOr(CompletableFuture<?> event) {
        var either = CompletableFuture.anyOf(requested, event);
        while (!await(either, Duration.ofDays(1))) Thread.onSpinWait();
    }

    private static boolean await(CompletableFuture<?> event, Duration wait) {
        try {
            event.get(Math.max(0, wait.toNanos()), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException | CancellationException _) { // the caller looks at the event
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
