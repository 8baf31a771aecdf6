// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/// A transaction as one node holds it, which may lose it at any time. It begins with its first call.
///
/// A call, its streamed rows and the commit throw [LostException] if it is gone, and
/// [SQLTransactionRollbackException] if another write has changed one of its results.
public interface NodeTransaction {
    /// When a transaction takes its turn to write.
    enum Mode {
        /// At its first write.
        DEFERRED,
        /// At its beginning, so that no other write comes between its reads and its writes.
        IMMEDIATE,
        /// Never; a statement that writes fails.
        READ
    }

    /// What is known of it after a call.
    enum State {
        /// It takes another call. A call that has failed as a whole is no part of it.
        READY,
        /// The node has ended it with the last answer. If that was an error, it must not be resumed.
        ENDED,
        /// The answer to a call has not been read to its end. It can only be rolled back.
        BROKEN
    }

    /// Prepares a call; nothing is sent yet. The state must be [State#READY].
    ///
    /// @param timeout after which the database stops the call; zero means the connection's default
    /// @param streamed whether the rows of a single query may be read as they are asked for; the state is then
    ///     [State#BROKEN] until the last one has been read
    Exchange exchange(List<Step> steps, Duration timeout, boolean streamed);

    /// Where it stands.
    State state();

    /// One for each result of the last answer. That of streamed rows gets its digest after the last row.
    List<Receipt> receipts();

    /// What the node has called it, also after its end; empty before the first answer.
    String name();

    /// Commits the calls whose answers were read: once, however often the request has to be sent.
    ///
    /// @return the rowid of the last row that it has inserted, if any
    /// @throws SQLException with the SQLState `08007` if the outcome stays unknown; otherwise nothing was written
    OptionalLong commit() throws SQLException;

    /// Tells the node that it is over, if that is possible within a moment. Otherwise the node ends it by itself.
    ///
    /// @param succeeded whether it counts as committed; only for one that has not written
    void release(boolean succeeded);
}
