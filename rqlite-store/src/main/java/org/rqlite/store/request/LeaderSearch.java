// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.Peer;
import org.rqlite.store.read.Leadership;

/// Has something done at the leader, wherever that is, and tries again while there is none: as long as it takes to
/// elect one. Any thread; blocks.
public final class LeaderSearch {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Leadership leadership;
    private final Duration leaderWait;

    /// @param leaderWait longest wait for a leader that can serve
    public LeaderSearch(Leadership leadership, Duration leaderWait) {
        this.leadership = leadership;
        this.leaderWait = leaderWait;
    }

    /// Runs a task once. If the task throws a [NotLeaderException], [NotReadyException] or [LeaderNotFoundException],
    /// it has done nothing and is tried again.
    ///
    /// @param timeout longest wait for a leader, if that is shorter than usual
    /// @param begun whether something was handed over that cannot be taken back: then it is not tried again
    /// @param here runs the task on this node, which leads
    /// @param there has another node run it
    /// @throws LeaderNotFoundException if no leader was found in time
    /// @throws DatabaseException if the task threw it
    public <T> T run(Duration timeout, BooleanSupplier begun, Supplier<T> here, Function<Peer, T> there) {
        var start = System.nanoTime();
        var patience = Math.min(leaderWait.toNanos(), timeout.toNanos());
        var named = Optional.<Peer>empty(); // the newer leader that a refusal told of
        var followed = false;
        while (true) {
            DatabaseException refusal;
            try {
                return attempt(here, there, named);
            } catch (NotLeaderException e) {
                named = followed
                        ? Optional.empty()
                        : e.leader().filter(peer -> !peer.raftAddress().isEmpty());
                followed |= named.isPresent();
                refusal = new LeaderNotFoundException();
            } catch (NotReadyException | LeaderNotFoundException e) {
                named = Optional.empty();
                refusal = e;
            }
            if (begun.getAsBoolean() || System.nanoTime() - start >= patience) throw refusal;
            if (named.isEmpty()) LockSupport.parkNanos(PAUSE.toNanos());
            if (Thread.currentThread().isInterrupted()) throw refusal;
        }
    }

    /// Whether this node still follows a leader. Does not block.
    boolean follows(Peer leader) {
        return leadership.other().filter(now -> now.id().equals(leader.id())).isPresent();
    }

    private <T> T attempt(Supplier<T> here, Function<Peer, T> there, Optional<Peer> named) {
        return switch (leadership.role()) {
            case READY -> here.get();
            case LEADING -> throw new NotReadyException();
            case FOLLOWING -> there.apply(named.or(leadership::other).orElseThrow(LeaderNotFoundException::new));
        };
    }
}
