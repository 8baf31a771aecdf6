// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.change;

import java.sql.SQLException;

/// Takes the changes of a [org.rqlite.jdbc.ChangeFeed]. All calls come from the feed's own thread, which reads
/// no further while one runs. An exception from a call ends the feed.
public interface ChangeListener {
    /// Earlier changes are not told, so whatever is derived from the database must be read again, at the level
    /// `linearizable`. That read may already contain the first changes that follow.
    ///
    /// It is called when a feed starts without a position, after a database was loaded, and when the changes that
    /// are due are no longer kept.
    ///
    /// @param reason for a log
    /// @throws SQLException to end the feed
    void reset(String reason) throws SQLException;

    /// Takes the next changes. None is missing or repeated, also when a node has failed in between.
    ///
    /// @param changes in the order of their commits
    /// @throws SQLException to end the feed
    void changed(ChangeSet changes) throws SQLException;

    /// The feed has ended for good, because this listener has thrown or the cluster refuses it. The failure is
    /// logged by default.
    ///
    /// @param cause why
    default void failed(Throwable cause) {
        System.getLogger(ChangeListener.class.getName())
                .log(System.Logger.Level.ERROR, "a change feed has ended", cause);
    }
}
