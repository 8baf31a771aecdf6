// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.util.HashMap;
import java.util.Map;

/// Tells the followers that make a leader's majority from the spare ones, by the order in which they confirm entries.
/// Any thread.
final class Confirmations {
    private final String leader;
    private final Map<String, Long> confirmed = new HashMap<>(); // by follower; guarded by this

    Confirmations(String leader) {
        this.leader = leader;
    }

    /// Notes that a follower has the log up to a higher index than before.
    ///
    /// @return whether the follower is spare: it does not vote, or a majority was there before it
    synchronized boolean note(String follower, long index, Members members) {
        var isSpare = members.learners().contains(follower)
                || members.isMajority(id -> id.equals(leader) || confirmed.getOrDefault(id, -1L) >= index);
        confirmed.put(follower, index);
        return isSpare;
    }

    /// Forgets what a follower confirmed to an earlier leadership, or in an earlier life.
    synchronized void forget(String follower) {
        confirmed.remove(follower);
    }
}
