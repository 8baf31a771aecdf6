// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.load;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Peer;
import org.rqlite.api.Served;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.request.ForwardCounters;
import org.rqlite.store.request.LeaderSearch;

/// Has the leader load a database file: here if this node leads, else on the node that does. Any thread; blocks.
public final class LoadForwarding {
    private static final System.Logger LOG = System.getLogger(LoadForwarding.class.getName());

    private final LeaderSearch search;
    private final PeerClient client;
    private final ForwardCounters counters;
    private final Consumer<Duration> requireKeys;

    /// Sends the loads of one node's clients.
    ///
    /// @param search finds the leader
    /// @param client reaches the leader
    /// @param counters of what is forwarded
    /// @param requireKeys throws if the cluster takes no keys within this time
    public LoadForwarding(
            LeaderSearch search, PeerClient client, ForwardCounters counters, Consumer<Duration> requireKeys) {
        this.requireKeys = requireKeys;
        this.search = search;
        this.client = client;
        this.counters = counters;
    }

    /// Returns once a leader is known: before that it is in vain to take a large file.
    ///
    /// @param timeout longest wait
    /// @throws org.rqlite.api.DatabaseException if there is none in time
    public void requireLeader(DatabaseSource database, Duration timeout) {
        if (database.key().isPresent()) requireKeys.accept(timeout);
        var _ = search.run(timeout, () -> false, () -> true, _ -> true);
    }

    /// Loads a file.
    ///
    /// @param file checked
    /// @param source that it came from, for its key
    /// @param timeout longest wait for a leader
    /// @param here loads it if this node leads
    /// @return where it was loaded
    /// @throws org.rqlite.api.DatabaseException as [org.rqlite.api.Loads#load]
    public Served run(Path file, DatabaseSource source, Duration timeout, Supplier<Served> here) {
        return search.run(timeout, () -> false, here, leader -> send(leader, file, source.key()));
    }

    private Served send(Peer leader, Path file, Optional<IdempotencyKey> key) {
        counters.loadSent();
        try {
            return client.load(leader.raftAddress(), file, key).by(leader.raftAddress());
        } catch (PeerException e) {
            counters.loadFailed();
            throw switch (e.kind()) {
                case UNREACHABLE, TIMEOUT -> new LeaderNotFoundException();
                case UNKNOWN_FATE ->
                    new CommitUnknownException("the leader did not say what became of the load: " + e.getMessage());
                case REFUSED ->
                    e.isStopping()
                            ? new LeaderNotFoundException()
                            : new OverloadedException("the leader refused the load: " + e.getMessage());
                case NOT_A_NODE, OTHER_PROTOCOL, OTHER_CLUSTER -> {
                    LOG.log(Level.WARNING, () -> "cannot send a database to the leader: " + e.getMessage());
                    yield new LeaderNotFoundException();
                }
            };
        } catch (IOException e) {
            throw new OverloadedException("load failed, nothing was changed: " + e.getMessage());
        }
    }
}
