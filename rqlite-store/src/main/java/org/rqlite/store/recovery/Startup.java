// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.rqlite.api.Formation.JoinOutcome;
import org.rqlite.api.Peer;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.StoreException;
import org.rqlite.store.damage.DamagedFolderException;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.disk.ForcedFile;
import org.rqlite.store.disk.RejoinFile;
import org.rqlite.store.wiring.Store;

/// Opens the store of a node that may first have to be repaired with the help of other nodes.
///
/// @param config of the store
/// @param around what it meets outside of its data directory
/// @param patience longest time for each wait for other nodes
public record Startup(StoreConfig config, Store.Surroundings around, Duration patience) {
    private static final System.Logger LOG = System.getLogger(Startup.class.getName());
    private static final Metric RECOVERIES = Metric.of(
                    "rqlite_recoveries_total", "Recoveries with peers.json that this process has carried out.")
            .inRqlite("store.num_recoveries");
    private static final Duration JOIN_MAX = Duration.ofSeconds(30);

    /// Where an operator lists the nodes from which a cluster is to be recovered.
    ///
    /// @param dataFolder a node's data directory
    /// @return `raft/peers.json`, as in rqlite
    public static Path peersFile(Path dataFolder) {
        return dataFolder.resolve("raft/peers.json");
    }

    /// Opens the store. A member whose data directory is damaged sets it aside and joins its cluster again.
    ///
    /// @param listed the nodes in [#peersFile]; none if there is no such file
    /// @return the open store
    /// @throws StoreException if the node cannot start; the message says what to do
    public Store open(List<Peer> listed) {
        var recoveries = around.metrics().counter(RECOVERIES);
        try {
            try {
                if (listed.isEmpty()) return rejoined();
                var store = recovered(listed);
                recoveries.increment();
                return store;
            } catch (StoreException e) {
                if (!(e.getCause() instanceof DamagedFolderException damaged)) throw e;
                var healing = new Healing(this, damaged.damage());
                if (!healing.isPossible()) throw e;
                healing.run();
                return rejoined();
            }
        } catch (IOException | DataFolderException e) {
            throw new StoreException("cannot recover the node in " + config.dataFolder() + ": " + e.getMessage(), e);
        }
    }

    private Store recovered(List<Peer> listed) throws IOException {
        var id = KnownCluster.of(config).nodeId();
        var self = listed.stream()
                .filter(peer -> peer.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> new StoreException("failed to recover node: %s does not list this node, whose id is %s"
                                .formatted(peersFile(config.dataFolder()), id)));
        var flags = config.forming();
        var forming = new StoreConfig.Forming(
                self.voter(), self.voter() ? flags.expect() : 0, flags.named(), flags.restores());
        return new PeersRecovery(new Startup(config.with(forming), around, patience), listed, self).run();
    }

    private Store rejoined() throws IOException {
        return opened(store -> {
            var file = new RejoinFile(config.dataFolder());
            var addresses = file.read();
            if (addresses.isEmpty()) return;
            join(store, addresses, "the addresses are in " + file.path());
            ForcedFile.delete(file.path());
            LOG.log(Level.INFO, "this node has joined its cluster again");
        });
    }

    /// Opens the store for a while, without serving clients or counting.
    Store preliminary() {
        return Store.open(
                config,
                new Store.Surroundings(
                        around.halt(),
                        around.clock(),
                        around.random(),
                        new Metrics(),
                        around.route(),
                        around.opening(),
                        around.security()));
    }

    /// What must be done with an open store before clients get it.
    interface Completion {
        void run(Store store) throws IOException;
    }

    Store opened(Completion completion) throws IOException {
        var store = Store.open(config, around);
        try {
            completion.run(store);
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /// Returns once the node is a member of a cluster that has a leader.
    ///
    /// @param hint ends the message if that takes too long
    void join(Store store, List<String> addresses, String hint) {
        var formation = store.formation();
        var others = addresses.stream()
                .filter(address -> !address.equals(config.addresses().raftAddress()))
                .toList();
        others.forEach(formation::meet);
        var waiting = waiting();
        while (!formation.isMember() || !formation.knowsLeader()) {
            if (store.isHalted()) throw new StoreException("the node has stopped while it was joining its cluster");
            var reason = "waiting for a leader among the nodes at " + String.join(",", addresses);
            for (var address : others) {
                var outcome = formation.join(address, JOIN_MAX);
                if (outcome instanceof JoinOutcome.Joined) return;
                if (outcome instanceof JoinOutcome.Refused(var why))
                    reason = "the node at " + address + " does not let this node join: " + why;
            }
            if (!waiting.goesOn(reason))
                throw new StoreException("gave up after %d s: %s; %s".formatted(patience.toSeconds(), reason, hint));
        }
    }

    Waiting waiting() {
        return new Waiting(patience, around.opening());
    }
}
