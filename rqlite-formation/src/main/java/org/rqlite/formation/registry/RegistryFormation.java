// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.rqlite.api.Formation;
import org.rqlite.api.Formation.Stage;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.CheckAndSet;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.VersionedValue;
import org.rqlite.formation.join.DeduplicatedLog;
import org.rqlite.formation.join.DirectJoin;
import org.rqlite.formation.join.FormationException;
import org.rqlite.formation.join.FormationStrategy;
import org.rqlite.formation.join.LoopTime;

/// Gets a node that belongs to no cluster into the one of its key: the first voter founds it, the others join (K1, K3).
///
/// Goes on for as long as it takes; a registry that is down ends nothing. One thread.
public final class RegistryFormation implements FormationStrategy {
    private static final System.Logger LOG = System.getLogger(RegistryFormation.class.getName());

    private static final String CANCELED = "registration canceled";

    private static final Duration AGAIN = Duration.ofMillis(200);

    private final Formation formation;
    private final Registry registry;
    private final RegistryRules rules;
    private final DirectJoin joining;
    private final LoopTime time;
    private final Backoff backoff;
    private final DeduplicatedLog log = new DeduplicatedLog(LOG);
    private Optional<Claim> claim = Optional.empty();
    private Observation observed = new Observation(Optional.empty(), 0);
    private boolean joined;

    private record Claim(long version, long sinceNanos) {}

    /// @param cluster the key `cluster`
    /// @param sinceNanos when it was first read so
    private record Observation(Optional<VersionedValue> cluster, long sinceNanos) {}

    /// Prepares it.
    ///
    /// @param formation the store
    /// @param registry the keys
    /// @param self this node; a voter may found
    /// @param joining how it joins
    /// @param time clock and waits
    /// @param random for jitter
    public RegistryFormation(
            Formation formation,
            Registry registry,
            Peer self,
            DirectJoin joining,
            LoopTime time,
            RandomGenerator random) {
        this.formation = formation;
        this.registry = registry;
        this.rules = new RegistryRules(self, formation.loneFounding(), registry.root());
        this.joining = joining;
        this.time = time;
        this.backoff = new Backoff(random);
    }

    @Override
    public String canceled() {
        return CANCELED;
    }

    @Override
    public String waiting() {
        return registry.waiting();
    }

    @Override
    public void run() throws InterruptedException {
        if (isMember()) {
            LOG.log(Level.INFO, "preexisting node configuration detected, not registering with discovery service");
            return;
        }
        LOG.log(Level.INFO, "no preexisting nodes, registering with discovery service");
        while (!joined && !isMember()) {
            if (time.await(turn())) throw new FormationException(CANCELED);
        }
        registry.waitFor("");
    }

    private boolean isMember() {
        return formation.stage() instanceof Stage.Inside && formation.isMember();
    }

    /// @return how long to wait
    private Duration turn() throws InterruptedException {
        try {
            var keys = registry.read();
            backoff.reset();
            var action = formation.stage() instanceof Stage.Inside inside
                    ? rules.admitted(inside.clusterId(), keys)
                    : rules.outside(keys, claimed(), unchanged(keys));
            return carryOut(action, keys);
        } catch (DiscoveryException e) {
            if (Thread.interrupted()) throw new InterruptedException(e.getMessage());
            say(Level.WARNING, "failed to get leader: " + e.getMessage());
            return backoff.next();
        }
    }

    private Duration carryOut(Action action, Keys keys) throws InterruptedException {
        return switch (action) {
            case Action.Claim(var expected) -> claim(expected);
            case Action.Declare(var expected) -> declare(expected);
            case Action.Found _ -> found();
            case Action.Join(var address) -> join(address, keys);
            case Action.Settle(var left) -> {
                say(Level.INFO, "waiting: this node is founding the cluster");
                yield left;
            }
            case Action.Await(var reason) -> {
                say(Level.INFO, "waiting: " + reason);
                registry.awaitLeader(keys.leader()); // whatever it waits for, a leader that registers ends it
                yield Registry.LEAST;
            }
            case Action.Restore _, Action.Keep _, Action.Stop _ ->
                throw new IllegalStateException("not for a node in no cluster: " + action);
        };
    }

    private Duration claim(Optional<VersionedValue> expected) {
        return switch (registry.setCluster(expected, rules.entry(ClusterEntry.State.FOUNDING))) {
            case CheckAndSet.Won(var version) -> {
                claim = Optional.of(new Claim(version, time.nanos()));
                say(Level.INFO, "claimed " + registry.root() + ", waiting for objections");
                yield Duration.ZERO;
            }
            case CheckAndSet.Lost _ -> AGAIN;
            case CheckAndSet.Unknown(var reason) -> {
                say(Level.WARNING, "failed to initialize as Leader: " + reason);
                yield backoff.next();
            }
        };
    }

    // won or not, the next reading tells
    private Duration declare(VersionedValue expected) {
        var outcome = registry.setCluster(Optional.of(expected), rules.entry(ClusterEntry.State.FORMED));
        if (outcome instanceof CheckAndSet.Won) return Duration.ZERO;
        if (outcome instanceof CheckAndSet.Unknown(var reason)) {
            say(Level.WARNING, "failed to initialize as Leader: " + reason);
        }
        return AGAIN;
    }

    private Duration found() {
        LOG.log(Level.INFO, "node registered as leader using discovery service");
        LOG.log(Level.INFO, "bootstrapping single new node");
        try {
            formation.foundAlone();
        } catch (LeaderNotFoundException _) {
            LOG.log(Level.WARNING, "this node has founded a cluster but is not its leader yet");
        } catch (IllegalStateException e) {
            throw new FormationException(String.valueOf(e.getMessage()));
        }
        return Duration.ZERO;
    }

    private Duration join(String address, Keys keys) throws InterruptedException {
        log.log(Level.INFO, "address", "discovery service returned " + address + " as join address");
        var failure = joining.run(address);
        if (failure.isEmpty()) {
            LOG.log(Level.INFO, "successfully joined cluster at " + address);
            joined = true;
            return Duration.ZERO;
        }
        say(Level.INFO, "failed to join cluster at " + address + ": " + failure.get() + "; " + rules.remark(keys));
        return Registry.LOOK;
    }

    private Optional<RegistryRules.Claimed> claimed() {
        return claim.map(
                won -> new RegistryRules.Claimed(won.version(), Duration.ofNanos(time.nanos() - won.sinceNanos())));
    }

    private Duration unchanged(Keys keys) {
        if (!keys.cluster().equals(observed.cluster())) observed = new Observation(keys.cluster(), time.nanos());
        return Duration.ofNanos(time.nanos() - observed.sinceNanos());
    }

    // turns come each second, for hours if need be
    private void say(Level level, String line) {
        log.log(level, "state", line);
        registry.waitFor(line);
    }
}
