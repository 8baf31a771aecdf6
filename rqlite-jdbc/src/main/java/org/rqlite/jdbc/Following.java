// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.rqlite.jdbc.change.ChangeListener;
import org.rqlite.jdbc.change.ChangeSet;
import org.rqlite.jdbc.sql.RqliteConnection;
import org.rqlite.jdbc.transport.Follower;
import org.rqlite.jdbc.transport.Transport;

/// The work of a feed's thread: it connects again and again, and tells the listener each change once.
final class Following implements Follower {
    private static final System.Logger LOG = System.getLogger(ChangeFeed.class.getName());
    private static final long PAUSE_MILLIS_MIN = 50;
    private static final long PAUSE_MILLIS_MAX = 2000;

    private final List<String> tables;
    private final ChangeListener listener;
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile String position;
    private volatile boolean connected;
    private String resetReason = "the feed begins without a position";
    private int partsTold; // of the entry after the position; all nodes cut an entry alike
    private int partsSeen; // of that entry on this connection
    private long pauseMillis = PAUSE_MILLIS_MIN;

    Following(String position, List<String> tables, ChangeListener listener) {
        this.position = position;
        this.tables = tables;
        this.listener = listener;
    }

    /// The thread's top frame.
    ///
    /// @param connection closed at the end
    void run(Connection connection) {
        try (connection) {
            follow(connection.unwrap(RqliteConnection.class).transport());
        } catch (SQLException | InterruptedException | RuntimeException | Error e) {
            var cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
            if (!started.completeExceptionally(cause) && !isClosed()) listener.failed(cause);
        }
    }

    private void follow(Transport transport) throws SQLException, InterruptedException {
        var begun = System.nanoTime();
        do {
            try {
                resetReason = transport.follow(this);
                position = "";
                partsTold = 0;
            } catch (SQLTransientException e) {
                if (!started.isDone()
                        && System.nanoTime() - begun
                                > transport.failoverTimeout().toNanos()) throw e;
                LOG.log(
                        connected && !isClosed() ? Level.WARNING : Level.DEBUG,
                        "a change feed connects again cause={0}",
                        e.getMessage());
                pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
            } finally {
                connected = false;
                partsSeen = 0;
            }
        } while (!closed.await(pauseMillis, TimeUnit.MILLISECONDS));
    }

    @Override
    public void reached(String now) {
        if (isClosed()) return; // changes before it may have been left out
        try {
            if (position.isEmpty()) listener.reset(resetReason);
        } catch (SQLException e) {
            throw new CompletionException(e); // it must not pass for a failure of the node
        }
        position = now;
        connected = true;
        pauseMillis = PAUSE_MILLIS_MIN;
        started.complete(true);
    }

    @Override
    public void changed(ChangeSet changes) {
        if (++partsSeen <= partsTold || isClosed()) return;
        try {
            listener.changed(changes);
        } catch (SQLException e) {
            throw new CompletionException(e);
        }
        if (changes.position().isPresent()) {
            position = changes.position().get();
            partsSeen = 0;
        }
        partsTold = partsSeen;
    }

    @Override
    public String position() {
        return position;
    }

    @Override
    public List<String> tables() {
        return tables;
    }

    @Override
    public boolean isClosed() {
        return closed.getCount() == 0;
    }

    boolean isConnected() {
        return connected;
    }

    Future<Boolean> started() {
        return started;
    }

    void close() {
        closed.countDown();
    }
}
