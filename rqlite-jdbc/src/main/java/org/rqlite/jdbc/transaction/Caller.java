// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transaction;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.NodeTransaction;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Step;

/// Sends all that one call of the application needs, under its timeout. Only [#cancel] is for other threads.
final class Caller {
    private static final long NANOS_MIN = 1;

    private final Duration timeout;
    private long start = System.nanoTime();
    private volatile boolean cancelled;
    private volatile @Nullable Exchange current;

    /// @param timeout zero means the connection's default, for each request
    Caller(Duration timeout) {
        this.timeout = timeout;
    }

    /// Lets the timeout count from now.
    void restart() {
        start = System.nanoTime();
    }

    List<Result> send(NodeTransaction node, List<Step> steps, boolean streamed) throws SQLException {
        var rest = Duration.ofNanos(Math.max(NANOS_MIN, timeout.toNanos() - (System.nanoTime() - start)));
        // each streamed row has the whole timeout
        var exchange = node.exchange(steps, timeout.isZero() || streamed ? timeout : rest, streamed);
        current = exchange;
        if (cancelled) exchange.cancel();
        return exchange.run();
    }

    void cancel() throws SQLException {
        cancelled = true;
        var exchange = current;
        if (exchange != null) exchange.cancel();
    }
}
