// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.lang.System.Logger.Level;
import org.rqlite.store.propose.Proposer;

/// What follows from a change of leader. Ratis may call while the node is still being started, so nothing here may need
/// the division.
record RoleEvents(RaftCounters counters, Proposer proposer) implements RatisStateMachine.Events {
    private static final System.Logger LOG = System.getLogger(RaftNode.class.getName());

    @Override
    public void leaderKnown() {
        counters.leaderKnown();
    }

    @Override
    public void leaderReady(long term) {
        LOG.log(Level.INFO, "leads term=" + term);
    }

    @Override
    public void notLeader() {
        LOG.log(Level.INFO, "leads no more");
        proposer.giveUp("leadership lost while committing log");
    }
}
