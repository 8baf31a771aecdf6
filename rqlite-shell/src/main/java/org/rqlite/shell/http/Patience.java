// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.rqlite.shell.failure.ShellException;

/// Decides how long the network is waited for.
interface Patience {
    /// Called before a wait, and ten times a second during it.
    ///
    /// @throws IOException to give the node up
    void check(long silentNanos) throws IOException;

    /// Runs a blocking step on a virtual thread, since interrupting such a thread closes its socket.
    default <T> T await(Callable<T> step) throws IOException {
        check(0);
        var task = new FutureTask<>(step);
        long start = System.nanoTime();
        Thread.startVirtualThread(task);
        try {
            while (true) {
                try {
                    return task.get(100, TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    check(System.nanoTime() - start);
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) throw error;
            if (e.getCause() instanceof ShellException failure) throw failure;
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        } finally {
            task.cancel(true);
        }
    }
}
