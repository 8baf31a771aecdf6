// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Cluster;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.Formation;
import org.rqlite.api.Halt;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.AddressDiscovery;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.formation.discovery.OpenDiscovery;
import org.rqlite.formation.join.DirectJoin;
import org.rqlite.formation.join.DiscoveredTargets;
import org.rqlite.formation.join.FormationConfig;
import org.rqlite.formation.join.FormationException;
import org.rqlite.formation.join.FormationStrategy;
import org.rqlite.formation.join.TargetFormation;
import org.rqlite.formation.join.TargetSource;
import org.rqlite.formation.registry.Registry;
import org.rqlite.formation.registry.RegistryFormation;
import org.rqlite.formation.registry.RegistryKeeper;

/// Automatic clustering of one node: gets it into its cluster, then keeps the cluster's keys in the registry current.
/// One thread starts and closes it; any thread may ask for its state.
public final class Clustering implements AutoCloseable {
    // for the loop to see the request to stop by itself, which it does between any two calls
    private static final long GRACE_MILLIS = 300;

    private final FormationConfig config;
    private final Optional<OpenDiscovery> discovery;
    private final Optional<Registry> registry;
    private final Halt halt;
    private volatile @Nullable FormationStrategy strategy;
    private volatile @Nullable RegistryKeeper keeper;

    /// Starts nothing yet.
    ///
    /// @param discovery empty without `-disco-mode`; closed by the caller, after this
    /// @param halt is told if the registry names another cluster
    public Clustering(FormationConfig config, Optional<OpenDiscovery> discovery, Halt halt, InstantSource clock) {
        this.config = config;
        this.discovery = discovery;
        this.halt = halt;
        this.registry = discovery.flatMap(open -> open.client() instanceof RegistryDiscovery client
                ? Optional.of(new Registry(open.mode(), open.key(), client, clock))
                : Optional.empty());
    }

    /// Blocks until the node is in a cluster.
    ///
    /// @param stop ends the wait at once (M6)
    /// @throws FormationException if the node cannot be in a cluster, or was told to stop before
    public void start(Formation formation, Cluster cluster, StopRequest stop) {
        var known = cluster.self();
        var self = new Peer(
                known.id(), known.apiUrl(), known.raftAddress(), config.self().voter());
        RandomGenerator random = new SecureRandom();
        var chosen = registry.isPresent()
                ? new RegistryFormation(
                        formation, registry.get(), self, new DirectJoin(formation, config), stop, random)
                : new TargetFormation(formation, config, discoveredTargets(), stop, random);
        strategy = chosen;
        run(chosen, formation, stop);
        registry.ifPresent(keys ->
                keeper = RegistryKeeper.start(new RegistryKeeper.Parts(keys, formation, cluster, halt, random), self));
    }

    /// What the node waits for, as `/readyz` shows it; empty if there is nothing to add to what the store says.
    public String waiting() {
        var running = strategy;
        return running == null ? "" : running.waiting();
    }

    /// The section `disco` of `/status`; empty without discovery.
    public Optional<DiagnosticSource> status() {
        return discovery.map(open -> () -> registry.isPresent() ? registry.get().report() : report(open));
    }

    /// Stops writing to the registry. May be called twice.
    @Override
    public void close() {
        var running = keeper;
        keeper = null;
        if (running != null) running.close();
    }

    /// Runs a strategy on a thread of its own, so that a stop does not wait for whatever that thread waits for.
    static void run(FormationStrategy strategy, Formation formation, StopRequest stop) {
        var ended = new CompletableFuture<Void>();
        var thread = Thread.ofVirtual().name("clustering").start(() -> form(strategy, ended));
        stop.awaitOr(ended);
        try {
            ended.get(GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case DatabaseException closed -> new FormationException(String.valueOf(closed.getMessage()));
                case RuntimeException other -> other;
                case null, default -> new IllegalStateException(e);
            };
        } catch (TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) Thread.currentThread().interrupt();
            thread.interrupt();
            if (!formation.knowsLeader()) throw new FormationException(strategy.canceled());
        }
    }

    // the thread's top frame
    private static void form(FormationStrategy strategy, CompletableFuture<Void> ended) {
        try {
            strategy.run();
            ended.complete(null);
        } catch (InterruptedException _) {
            ended.cancel(false);
        } catch (Throwable e) {
            ended.completeExceptionally(e);
        }
    }

    private Optional<TargetSource> discoveredTargets() {
        return discovery.map(open -> new DiscoveredTargets((AddressDiscovery) open.client()));
    }

    private static Diagnostic report(OpenDiscovery discovery) {
        var facts = new TreeMap<>(discovery.client().state().facts());
        facts.put("mode", Diagnostic.of(discovery.mode()));
        return Diagnostic.section(facts);
    }
}
