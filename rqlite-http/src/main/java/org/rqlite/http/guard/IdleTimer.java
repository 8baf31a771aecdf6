// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Ends the thread with which Helidon looks for idle connections, which is the work of the [Guard] here.
///
/// Helidon never cancels that timer, so it would outlive the server and keep the whole node on the heap. A timer ends
/// only if its task throws, and the task calls nothing of ours but a connection's idle time.
public final class IdleTimer {
    /// The period that Helidon must be given, so that [#end] is quick.
    public static final Duration PERIOD = Duration.ofMillis(5);

    private static final System.Logger LOG = System.getLogger(IdleTimer.class.getName());
    private static final int WAIT_MILLIS = 2000;

    private final CountDownLatch ended = new CountDownLatch(1);

    /// Gives the timer a connection to look at, and waits for its end.
    ///
    /// @param server where the server can be reached from here
    public void end(InetSocketAddress server) {
        try (var socket = new Socket()) {
            socket.connect(server, WAIT_MILLIS);
            var _ = ended.await(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Helidon's timer ends with the first client instead", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Ends the timer without a trace. On its own thread.
    RuntimeException stop() {
        Thread.currentThread().setUncaughtExceptionHandler((_, _) -> ended.countDown());
        return new CancellationException("the guard closes idle connections");
    }
}
