// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.rqlite.api.Formation;
import org.rqlite.api.LeaderNotFoundException;

/// What a node does at its start to be in a cluster; decided from its flags and from what its disk says.
///
/// Join and founding run also on a node that is a member: it is then known again, at its present address.
public final class TargetFormation implements FormationStrategy {
    private static final System.Logger LOG = System.getLogger(TargetFormation.class.getName());

    private final Formation formation;
    private final FormationConfig config;
    private final Optional<TargetSource> discovered;
    private final LoopTime time;
    private final RandomGenerator random;
    private final AtomicReference<Supplier<String>> waiting = new AtomicReference<>(() -> "");

    /// Prepares it.
    ///
    /// @param formation the store
    /// @param config what the flags say
    /// @param discovered whom a discovery service names; empty if the flags name all
    /// @param time clock and waits
    /// @param random for jitter
    public TargetFormation(
            Formation formation,
            FormationConfig config,
            Optional<TargetSource> discovered,
            LoopTime time,
            RandomGenerator random) {
        this.formation = formation;
        this.config = config;
        this.discovered = discovered;
        this.time = time;
        this.random = random;
    }

    @Override
    public void run() throws InterruptedException {
        if (discovered.isPresent()) boot(discovered.get());
        else if (config.targets().isEmpty()) alone();
        else if (config.boot().expect() == 0) join();
        else boot();
    }

    @Override
    public String canceled() {
        return config.boot().expect() == 0 && discovered.isEmpty() ? JoinLoop.CANCELED : BootLoop.CANCELED;
    }

    @Override
    public String waiting() {
        return waiting.get().get();
    }

    private void alone() {
        if (!(formation.stage() instanceof Formation.Stage.Outside)) return;
        if (!config.self().voter()) {
            throw new FormationException(
                    "cannot create a new non-voting node without joining it to an existing cluster");
        }
        var expect = config.boot().expect();
        if (expect > 1) {
            throw new FormationException("-bootstrap-expect " + expect + " without -join or -disco-mode would make a"
                    + " cluster of this node alone: give every node the same -join list of all " + expect
                    + ", or leave the flag out");
        }
        LOG.log(Level.INFO, "bootstrapping single new node");
        try {
            formation.foundAlone();
        } catch (LeaderNotFoundException _) {
            LOG.log(Level.WARNING, "this node has founded a cluster but is not its leader yet");
        } catch (IllegalStateException e) {
            throw new FormationException(String.valueOf(e.getMessage()));
        }
    }

    private void join() throws InterruptedException {
        if (formation.stage() instanceof Formation.Stage.Inside inside && inside.selfOnly()) {
            throw new FormationException(
                    "node is the only node in a single-node cluster, joining other clusters not supported:"
                            + " start it without -join; if its data is not needed, empty its data directory instead");
        }
        new JoinLoop(formation, config, time).run();
    }

    private void boot() throws InterruptedException {
        var expect = config.boot().expect();
        var others = config.targets().stream()
                .filter(target -> !config.self().is(target))
                .count();
        if (others == 0 && expect > 1) {
            LOG.log(
                    Level.WARNING,
                    "-join names only this node, " + Targets.text(config.targets())
                            + ": it contacts no other node, and with -bootstrap-expect " + expect
                            + " waits for the others to contact it; give every node the same list of all " + expect);
        } else if (config.targets().size() < expect) {
            LOG.log(
                    Level.WARNING,
                    ("-join names %d of the %d nodes that -bootstrap-expect waits for, %s: give every"
                                    + " node the same list of all nodes")
                            .formatted(config.targets().size(), expect, Targets.text(config.targets())));
        }
        boot(TargetSource.fixed(config.targets()));
    }

    private void boot(TargetSource targets) throws InterruptedException {
        var expect = config.boot().expect();
        if (expect > 0 && expect % 2 == 0 && formation.stage() instanceof Formation.Stage.Outside) {
            LOG.log(
                    Level.WARNING,
                    ("-bootstrap-expect %d: a cluster of %d voters tolerates the loss of %d, the same as"
                                    + " a cluster of %d: use an odd number")
                            .formatted(expect, expect, expect / 2 - 1, expect - 1));
        }
        var loop = new BootLoop(formation, config, targets, time, random);
        waiting.set(loop::waiting);
        loop.run();
    }
}
