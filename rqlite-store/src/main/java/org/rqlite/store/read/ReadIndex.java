// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.read;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.store.raft.RaftCounters;
import org.rqlite.store.raft.RaftState;
import org.rqlite.store.wait.SharedRound;

/// The round of a linearizable read (A7; Ongaro §6.4): proves that nobody has acknowledged anything that this
/// node does not know, without a disk write and without a clock.
///
/// A round is shared by all reads that came before it began. As many voters are asked as make a majority, those
/// first that made the last one; the others too if one says no, or is not heard soon. Any thread may ask.
public final class ReadIndex {
    private final String self;
    private final RaftState state;
    private final TermRound.Asking asking;
    private final RaftCounters counters;
    private final SharedRound<Long> rounds = new SharedRound<>(this::begin);
    private volatile List<String> prompt = List.of(); // others that made the last majority

    /// @param self id of this node
    /// @param asking how voters are asked
    /// @param counters of rounds
    public ReadIndex(String self, RaftState state, TermRound.Asking asking, RaftCounters counters) {
        this.self = self;
        this.state = state;
        this.asking = asking;
        this.counters = counters;
    }

    /// Finds an index that covers all that was acknowledged anywhere before the call. Blocks.
    ///
    /// @param timeout longest wait
    /// @return a read that waits for `applied ≥` this is linearizable
    /// @throws NotLeaderException if this node does not lead, or not any more
    /// @throws LeaderNotFoundException if no majority answered in time
    public long readIndex(Duration timeout) {
        try {
            return asking.deadlines().await(readIndex(), timeout);
        } catch (TimeoutException _) {
            throw new LeaderNotFoundException();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof DatabaseException known) throw known;
            throw new IllegalStateException("a read round failed in an unknown way", e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LeaderNotFoundException();
        }
    }

    /// The same without blocking; completed on a thread that must not be blocked, within two rounds.
    public CompletableFuture<Long> readIndex() {
        if (state.members().voters().isEmpty())
            return CompletableFuture.failedFuture(new LeaderNotFoundException()); // in no group
        var index = state.members().isLoneVoter(self) ? alone() : rounds.join();
        return index.whenComplete((_, error) -> counters.readIndex(error == null));
    }

    /// How many reads wait for the next round.
    int waiting() {
        return rounds.waiting();
    }

    private CompletableFuture<Long> begin() {
        var term = state.readyTerm(); // step 1
        if (term.isEmpty()) return CompletableFuture.failedFuture(new NotLeaderException());
        var index = state.commitIndex(); // step 2
        return new TermRound(self, term.getAsLong(), state.members(), asking)
                .run(prompt) // step 3
                .thenCompose(agreed -> {
                    prompt = agreed;
                    return confirmed(term.getAsLong(), index);
                })
                .whenComplete((_, error) -> counters.round(error == null));
    }

    /// The round of a lone voter: there is nobody to ask.
    private CompletableFuture<Long> alone() {
        var term = state.readyTerm();
        if (term.isEmpty()) return CompletableFuture.failedFuture(new NotLeaderException());
        return confirmed(term.getAsLong(), state.commitIndex());
    }

    /// Step 4: the node may have lost and regained leadership while it asked.
    private CompletableFuture<Long> confirmed(long term, long index) {
        return state.readyTerm().equals(OptionalLong.of(term))
                ? CompletableFuture.completedFuture(index)
                : CompletableFuture.failedFuture(new NotLeaderException());
    }
}
