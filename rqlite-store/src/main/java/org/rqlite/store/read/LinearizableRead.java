// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.read;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.store.raft.RaftNode;

/// A linearizable read of this node's database, also on a follower (A7; Ongaro §6.4): finds the read index, itself if
/// it leads, else by asking the leader, and waits until it has applied that.
public final class LinearizableRead {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final RaftNode node;
    private final Leadership leadership;
    private final ReadIndex ownIndex;
    private final LeaderQuestion leaderIndex;
    private final Duration leaderWait;

    /// @param ownIndex finds the index if this node leads
    /// @param leaderIndex asks the leader for it
    /// @param leaderWait longest wait for a leader that can serve
    public LinearizableRead(
            RaftNode node, Leadership leadership, ReadIndex ownIndex, LeaderQuestion leaderIndex, Duration leaderWait) {
        this.node = node;
        this.leadership = leadership;
        this.ownIndex = ownIndex;
        this.leaderIndex = leaderIndex;
        this.leaderWait = leaderWait;
    }

    /// Waits until a read of this node's database sees all that was acknowledged anywhere before the call.
    ///
    /// @param timeout longest wait
    /// @throws DatabaseException if that cannot be had in time
    void await(Duration timeout) {
        var start = System.nanoTime();
        var index = readIndex(start, timeout);
        var left = timeout.minusNanos(System.nanoTime() - start);
        if (!node.awaitApplied(index, left)) {
            throw new OverloadedException("index " + (index + 1) + ": timeout waiting for fsm");
        }
    }

    private long readIndex(long start, Duration timeout) {
        var patience = timeout.compareTo(leaderWait) < 0 ? timeout : leaderWait;
        while (true) {
            DatabaseException refusal;
            try {
                return switch (leadership.role()) {
                    case READY -> ownIndex.readIndex(timeout);
                    case LEADING -> throw new NotReadyException();
                    case FOLLOWING -> leaderIndex.ask(timeout);
                };
            } catch (NotReadyException | LeaderNotFoundException e) {
                refusal = e;
            } catch (NotLeaderException _) {
                refusal = new LeaderNotFoundException();
            }
            if (System.nanoTime() - start >= patience.toNanos()) throw refusal;
            LockSupport.parkNanos(PAUSE.toNanos());
            if (Thread.currentThread().isInterrupted()) throw refusal;
        }
    }
}
