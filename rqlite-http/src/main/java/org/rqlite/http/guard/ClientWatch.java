// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.common.buffers.DataReader;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Interrupts the thread that runs a request when its client has left, so that no statement runs for nobody (H8).
///
/// With HTTP/1.1 the only way to see that a client has left is to read from its connection. A thread of the watch does
/// that once the request has run for a second. What it reads stays in the connection's buffer, and the connection's
/// own thread waits for it before it reads the next request.
///
/// The guard's thread calls [#look]; the request's thread creates and ends the watch.
public final class ClientWatch {
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Work work;
    private final Thread served = Thread.currentThread();
    private final long sinceNanos = System.nanoTime();
    private @Nullable Thread reader; // guarded by this
    private boolean left; // likewise: the client has left
    private boolean interrupted; // likewise
    private boolean over; // likewise

    /// What runs for the client.
    public enum Work {
        /// Stopped as soon as the client is known to have left.
        READ,
        /// Not stopped in its first second, so that a client need not wait for the answer to a short write.
        WRITE
    }

    ClientWatch(Work work) {
        this.work = work;
    }

    /// Starts reading from a connection of HTTP/1.1 if the request has run long enough.
    void look(long nowNanos, DataReader connection) {
        if (isDue(nowNanos)) begin(connection);
    }

    /// Stops a write whose client left during its first second, once that is over.
    synchronized void look(long nowNanos) {
        if (!left || over || interrupted || (work == Work.WRITE && !isDue(nowNanos))) return;
        interrupted = true;
        served.interrupt();
    }

    /// The client has left. Any thread.
    synchronized void clientLeft() {
        left = true;
        look(System.nanoTime());
    }

    /// Ends the watch and clears its interrupt, if there was one.
    ///
    /// @return whether the client has left
    synchronized boolean end() {
        over = true;
        if (interrupted) Thread.interrupted();
        return left;
    }

    /// The thread that reads from the connection, until the next bytes come or the connection ends.
    synchronized Optional<Thread> reader() {
        return Optional.ofNullable(reader);
    }

    private boolean isDue(long nowNanos) {
        return nowNanos - sinceNanos > PATIENCE.toNanos();
    }

    private synchronized void begin(DataReader connection) {
        if (over || reader != null) return;
        reader = Thread.ofVirtual().name("http-watch").start(() -> read(connection));
    }

    /// The top frame of the reader.
    private void read(DataReader connection) {
        try {
            connection.ensureAvailable();
        } catch (RuntimeException _) { // Helidon has several for a connection that ended or was reset
            clientLeft();
        }
    }
}
