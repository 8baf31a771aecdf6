// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Opens feeds on this node. Any thread may call.
public interface Feeds {
    /// The feeds of a node that keeps no changes.
    Feeds OFF = refusing(FeedRefusedException::off);

    /// What a feed shall tell.
    ///
    /// @param after the last position that the consumer knows; empty to begin now
    /// @param tables whose rows are told, without regard to ASCII case; empty for all. Changes of the schema are
    ///     always told.
    /// @param rowIdsOnly whether to leave the values out
    /// @param timeout how long to wait if this node has not reached the position yet
    record Subscription(Optional<FeedPosition> after, Set<String> tables, boolean rowIdsOnly, Duration timeout) {
        /// Copies `tables`.
        public Subscription {
            tables = Set.copyOf(tables);
        }
    }

    /// Opens a feed.
    ///
    /// @param subscription what it shall tell
    /// @return to be closed by the caller
    /// @throws FeedRefusedException if the feed is off, or the position is gone or has not been reached
    /// @throws DatabaseException if the node is not open, has no leader, or serves too many feeds
    Feed follow(Subscription subscription);

    /// Answers a query from one state of this node's database, so that a feed can go on from exactly there. Every
    /// consistency level but `NONE` counts as `LINEARIZABLE`.
    ///
    /// @param request of the kind `QUERY`, and no part of a transaction of several calls
    /// @param results as for [Database#run]
    /// @return the position of that state
    /// @throws FeedRefusedException if the feed is off
    /// @throws DatabaseException as any query
    FeedPosition query(Request request, ResultSink results);

    /// Feeds that serve nobody.
    ///
    /// @param refusal makes what each call throws
    /// @return for any number of calls
    static Feeds refusing(Supplier<RuntimeException> refusal) {
        return new Feeds() {
            @Override
            public Feed follow(Subscription subscription) {
                throw refusal.get();
            }

            @Override
            public FeedPosition query(Request request, ResultSink results) {
                throw refusal.get();
            }
        };
    }
}
