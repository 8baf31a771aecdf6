// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.Optional;

/// What is to be said about a request besides its results.
///
/// @param raftIndex index of the log entry that carried it, counted from 1; 0 if it did not go through the log
/// @param servedBy advertised node-to-node address of the node that served it in place of the one asked; empty
///     if that one did itself
/// @param answer whether the request ran now or had run before
/// @param transaction the id of the transaction that the request has left open; empty if there is none
public record Served(long raftIndex, Optional<String> servedBy, Answer answer, String transaction) {
    /// Where the results come from.
    public enum Answer {
        /// The request has run now.
        FIRST,
        /// It had run before under its [IdempotencyKey], and these are the results of that run.
        REPEATED,
        /// It had run before, and only the number of results and the counters or the error code of the last are known.
        PARTIAL
    }

    /// Served from this node's database, without the log.
    public static final Served LOCALLY = new Served(0);

    /// Served by the node that was asked.
    ///
    /// @param raftIndex index of the log entry that carried it, counted from 1; 0 if it did not go through the
    ///     log
    public Served(long raftIndex) {
        this(raftIndex, Optional.empty());
    }

    /// Served for the first time.
    ///
    /// @param raftIndex index of the log entry that carried it, counted from 1; 0 if there is none
    /// @param servedBy address of the node that served it; empty if the one that was asked did
    public Served(long raftIndex, Optional<String> servedBy) {
        this(raftIndex, servedBy, Answer.FIRST, "");
    }

    /// The same, as told by a node that had another one serve it.
    ///
    /// @param raftAddress the other node's advertised node-to-node address
    /// @return names the other node
    public Served by(String raftAddress) {
        return new Served(raftIndex, Optional.of(raftAddress), answer, transaction);
    }

    /// The same for a request that has run before.
    ///
    /// @param partial whether only a part of its results is known
    /// @return a changed copy
    public Served repeated(boolean partial) {
        return new Served(raftIndex, servedBy, partial ? Answer.PARTIAL : Answer.REPEATED, transaction);
    }

    /// The same for a request that leaves a transaction open.
    ///
    /// @param id of the transaction
    /// @return a changed copy
    public Served leavingOpen(String id) {
        return new Served(raftIndex, servedBy, answer, id);
    }
}
