// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.time.Duration;
import java.util.List;

/// Lists and cancels the requests that are running or waiting. Any thread may call.
public interface RunningRequests {
    /// One request that is running or waiting.
    ///
    /// @param id names the node that received it from its client; the same on the node to which it was forwarded
    /// @param kind which of the three verbs
    /// @param sql the beginning of its statements, separated by semicolons, without parameter values
    /// @param statements how many statements it has
    /// @param origin who sent it
    /// @param age since it reached the node that lists it
    /// @param forwardedTo id of the node that runs it; empty if the node that lists it has not forwarded it
    /// @param transaction the state of an open transaction, whose last call `sql` is from; empty for a request
    record Entry(
            String id,
            Request.Kind kind,
            String sql,
            int statements,
            Origin origin,
            Duration age,
            String forwardedTo,
            String transaction) {}

    /// The requests of one node.
    ///
    /// @param node id of that node
    /// @param total how many requests it has, which may be more than are listed
    /// @param oldest a bounded number of them, the oldest first
    record Listing(String node, int total, List<Entry> oldest) {
        /// Copies `oldest`.
        public Listing {
            oldest = List.copyOf(oldest);
        }
    }

    /// Lists the requests of this node. Does not block.
    ///
    /// @return those of its own clients and those that other nodes have forwarded to it
    /// @throws NotOpenException if the store is not open
    Listing here();

    /// Lists the requests of the leader.
    ///
    /// @param timeout longest wait; positive
    /// @return as [#here] on that node
    /// @throws DatabaseException if there is no leader, or it cannot be asked or refuses
    Listing atLeader(Duration timeout);

    /// Asks a request to stop, on whichever node it runs, and does not wait for it to end.
    ///
    /// A write that is already in the log is carried out all the same. Only its own client learns the outcome.
    ///
    /// @param id as a [Listing] has it
    /// @param timeout longest wait for each node that is asked; positive
    /// @return false if there is no such request
    /// @throws DatabaseException if another node cannot be asked or refuses
    boolean cancel(String id, Duration timeout);

    /// The same for a request that this node has received under a key.
    ///
    /// @param key whose user, name and number are compared
    /// @param timeout longest wait for each node that is asked; positive
    /// @return false if there is no such request
    /// @throws DatabaseException if another node cannot be asked or refuses
    default boolean cancel(IdempotencyKey key, Duration timeout) {
        return false;
    }

    /// Sums up the statements that have ended. Does not block.
    ///
    /// @return those that this node has received from its own clients
    default StatementStatistics statistics() {
        return new StatementStatistics(List.of(), 0);
    }
}
