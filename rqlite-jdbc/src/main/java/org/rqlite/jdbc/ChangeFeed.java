// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import javax.sql.DataSource;
import org.rqlite.jdbc.change.ChangeListener;

/// Follows the changes of a database on a thread of its own, and goes on at another node when one fails. The
/// cluster must run with `-changes-keep`.
///
/// ```java
/// var feed = ChangeFeed.builder(dataSource).tables("prices").start(listener);
/// ```
///
/// Any thread may call.
public final class ChangeFeed implements AutoCloseable {
    private static final long CLOSE_MILLIS_MAX = 10_000;

    private final Following following;
    private final Thread thread;

    private ChangeFeed(Following following, Thread thread) {
        this.following = following;
        this.thread = thread;
    }

    /// Begins the settings of a feed.
    ///
    /// @param source of this driver, of an embedded node, or a pool over either; the feed keeps one connection
    /// @return a builder for all tables, from now on
    public static Builder builder(DataSource source) {
        return new Builder(Objects.requireNonNull(source, "source"));
    }

    /// Returns the position up to which the listener has taken all changes, for [Builder#after]. It is empty while
    /// a reset is due.
    public String position() {
        return following.position();
    }

    /// Returns whether a node serves the feed now. If not, the listener may be missing recent changes.
    public boolean isConnected() {
        return following.isConnected();
    }

    /// Ends the feed, and waits up to ten seconds for a call of the listener to return. It may be called twice,
    /// and by the listener.
    @Override
    public void close() {
        following.close();
        try {
            if (!thread.equals(Thread.currentThread())) thread.join(CLOSE_MILLIS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// The settings of a feed. One thread at a time.
    public static final class Builder {
        private final DataSource source;
        private List<String> tables = List.of();
        private String position = "";

        private Builder(DataSource source) {
            this.source = source;
        }

        /// Chooses the tables whose rows are told. Changes of the schema are always told.
        ///
        /// @param names none for all
        /// @return this builder
        public Builder tables(String... names) {
            if (List.of(names).contains("")) throw new IllegalArgumentException("the name of a table is empty");
            tables = List.of(names);
            return this;
        }

        /// Resumes an earlier feed.
        ///
        /// @param last its last position, or that of a query or a backup; empty to begin now
        /// @return this builder
        public Builder after(String last) {
            if (!last.matches("(([0-9a-f]{8}-)?[0-9]{1,18})?"))
                throw new IllegalArgumentException("not a position such as 3f2a9c1e-7: " + last);
            position = last;
            return this;
        }

        /// Starts the feed. It returns once a node serves it, and after the listener's first reset if one is due.
        ///
        /// @param listener takes the changes
        /// @return the feed, which the caller closes
        /// @throws SQLException if the feed is off (55000), the user is refused, no node serves it within
        ///     `failoverTimeout`, or that reset has thrown
        public ChangeFeed start(ChangeListener listener) throws SQLException {
            var following = new Following(position, tables, Objects.requireNonNull(listener, "listener"));
            var connection = source.getConnection();
            var thread = new Thread(() -> following.run(connection), "rqlite-jdbc-changes");
            thread.setDaemon(true);
            thread.start();
            try {
                following.started().get();
                return new ChangeFeed(following, thread);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof SQLException known
                        ? known
                        : new SQLException("the feed has failed: " + e.getCause(), "HY000", e);
            } catch (InterruptedException e) {
                following.close();
                Thread.currentThread().interrupt();
                throw new SQLException("the start of the feed was interrupted", "HY008", e);
            }
        }
    }
}
