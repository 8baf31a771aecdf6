// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.read;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.StaleReadException;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.raft.RaftView;

/// Decides whether this node's database is fresh enough for a read, waiting if that helps.
public final class ReadLevels {
    private final RaftNode node;
    private final String self;
    private final Leadership leadership;
    private final LinearizableRead linearizable;
    private volatile BooleanSupplier held = () -> false;
    private volatile boolean restoring; // once false, for good
    private volatile boolean settling;

    /// @param self this node's id
    /// @param restoring whether only reads at level `NONE` are served, until [#endRestore()]
    public ReadLevels(
            RaftNode node, String self, Leadership leadership, LinearizableRead linearizable, boolean restoring) {
        this.restoring = restoring;
        this.node = node;
        this.self = self;
        this.leadership = leadership;
        this.linearizable = linearizable;
    }

    /// What a policy means on this node.
    ///
    /// @return any level but `AUTO`: that is `NONE` on a learner, `WEAK` elsewhere
    public ConsistencyLevel levelHere(ReadPolicy policy) {
        if (policy.level() != ConsistencyLevel.AUTO) return policy.level();
        return isLearner() ? ConsistencyLevel.NONE : ConsistencyLevel.WEAK;
    }

    /// By the configuration in force, else by the replicated record: while a learner opens its group anew there is
    /// no configuration to look at.
    private boolean isLearner() {
        var members = node.members();
        if (members.learners().contains(self)) return true;
        if (members.voters().contains(self)) return false;
        return node.applied().members().stream().anyMatch(member -> member.id().equals(self) && !member.voter());
    }

    /// Returns once a read of this node's database meets the policy.
    ///
    /// @return false if it must go through the log instead
    /// @throws DatabaseException if this node cannot meet the policy; nothing was read
    public boolean await(ReadPolicy policy) {
        if (node.isHalted()) throw new NotOpenException();
        node.noteRead();
        switch (levelHere(policy)) {
            case NONE -> checkFreshness(policy);
            case WEAK, AUTO -> requireReadyLeader();
            case LINEARIZABLE -> {
                if (restoring) throw new NotReadyException();
                linearizable.await(policy.linearizableTimeout());
            }
            case STRONG -> {
                return false;
            }
        }
        return true;
    }

    /// Returns if this node leads and can serve.
    ///
    /// @throws NotReadyException if this node leads but has not caught up: a read right after a restart would
    ///     miss writes
    /// @throws LeaderNotFoundException if nobody leads
    /// @throws NotLeaderException if another node leads
    public void requireReadyLeader() {
        switch (leadership.role()) {
            case READY -> {
                if (restoring) throw new NotReadyException(); // the restore would replace a write (S15)
                if (settling || held.getAsBoolean()) throw new NotReadyException();
            }
            case LEADING -> throw new NotReadyException();
            case FOLLOWING ->
                throw leadership
                        .other()
                        .<DatabaseException>map(NotLeaderException::new)
                        .orElseGet(LeaderNotFoundException::new);
        }
    }

    /// Keeps this node from serving as the leader while a condition holds.
    public void holdWhile(BooleanSupplier condition) {
        held = condition;
    }

    public boolean isRestoring() {
        return restoring;
    }

    /// Whether the node has just started, and waits for its extensions to come into force.
    public boolean isSettling() {
        return settling;
    }

    public void settling(boolean waits) {
        settling = waits;
    }

    public void endRestore() {
        restoring = false;
    }

    private void checkFreshness(ReadPolicy policy) {
        if (policy.freshness().isZero() || node.isLeader()) return;
        var view = node.view();
        if (isOld(view, policy.freshness())) throw new StaleReadException();
        if (policy.strict() && node.applied().at().index() < view.commitIndex()) throw new StaleReadException();
    }

    private static boolean isOld(RaftView view, Duration freshness) {
        return view.sinceContact().isEmpty() || view.sinceContact().get().compareTo(freshness) > 0;
    }
}
