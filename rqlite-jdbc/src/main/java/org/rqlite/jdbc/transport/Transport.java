// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import java.time.Duration;

/// How one JDBC connection reaches a database. One thread at a time, except for [#close] and [Exchange#cancel].
public interface Transport extends AutoCloseable {
    /// Prepares a call; nothing is sent yet. Rows of earlier calls stay readable.
    Exchange exchange(Call call);

    /// Prepares a transaction; nothing is sent yet.
    ///
    /// @param lastInsertId what `last_insert_rowid()` starts with
    /// @param resumes the name of the one whose place it takes; empty for none
    NodeTransaction transaction(NodeTransaction.Mode mode, long lastInsertId, String resumes);

    /// Tells the changes of one node for as long as it serves them.
    ///
    /// @return why they cannot go on from the follower's position
    /// @throws java.sql.SQLTransientException if another call may succeed
    String follow(Follower follower) throws SQLException;

    /// For how long after its first failure a call is tried again; zero means never.
    Duration failoverTimeout();

    /// Whether a node answers within this time, which must be positive.
    boolean ping(Duration timeout);

    /// Limits how long a call waits for the network; zero means no limit of the application's.
    void networkTimeout(Duration timeout);

    /// The version of the node that answered last.
    String serverVersion() throws SQLException;

    /// Ends all exchanges. Any thread; may be called twice.
    @Override
    void close();
}
