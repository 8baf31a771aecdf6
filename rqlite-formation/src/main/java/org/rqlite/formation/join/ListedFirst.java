// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.Formation;
import org.rqlite.api.Formation.Stage;

/// Leaves founding to the nodes that the list names (I7).
///
/// Who is to found asks those on its list whether there is a cluster already. Founders that are on no list are asked by
/// nobody: if the one that is loses its disk, the others on the list found a second cluster with it. So a node that its
/// own list does not name stands back while the list names enough without it, and joins what they found. Not for ever,
/// for some of them may be gone for good.
final class ListedFirst {
    /// How long it stands back, from when the first of them answers.
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Formation formation;
    private final FormationConfig config;
    private final LoopTime time;
    private final DeduplicatedLog log = new DeduplicatedLog(Announcing.LOG);
    private Optional<Long> answered = Optional.empty(); // the loop's thread; by the clock's nanos
    private volatile String waiting = "";

    ListedFirst(Formation formation, FormationConfig config, LoopTime time) {
        this.formation = formation;
        this.config = config;
        this.time = time;
    }

    /// Whether this node tells nobody in this turn that it waits to found a cluster. The loop's thread only.
    ///
    /// @param found where the targets are
    boolean standsBack(Map<JoinTarget, Located> found) {
        var others = places(found.values());
        if (!(formation.stage() instanceof Stage.Outside)
                || others < config.boot().expect()
                || found.entrySet().stream().anyMatch(this::isSelf)) {
            waiting = "";
            return false;
        }
        var standsBack = isPatient(found.values());
        waiting = standsBack
                ? ("this node is not among the %d listed nodes: it waits for them to found a cluster,"
                                + " and then joins it")
                        .formatted(others)
                : "";
        log.log(
                Level.INFO,
                "founding",
                standsBack
                        ? waiting
                        : "the listed nodes have not founded a cluster in " + PATIENCE.toSeconds()
                                + " seconds: this node now takes part in founding one");
        return standsBack;
    }

    /// What the node waits for, for `/readyz`; empty unless it stands back. Any thread may ask.
    String waiting() {
        return waiting;
    }

    private boolean isSelf(Map.Entry<JoinTarget, Located> target) {
        return config.self().is(target.getKey(), target.getValue());
    }

    private boolean isPatient(Collection<Located> found) {
        if (answered.isEmpty() && found.stream().anyMatch(Located.At.class::isInstance)) {
            answered = Optional.of(time.nanos());
        }
        return answered.isEmpty() || time.nanos() - answered.get() < PATIENCE.toNanos();
    }

    /// How many nodes there can be; none where a person must first change something.
    private static int places(Collection<Located> found) {
        var addresses = new HashSet<String>();
        var silent = 0;
        for (var located : found) {
            switch (located) {
                case Located.At at -> addresses.add(at.raftAddress());
                case Located.Silent _ -> silent++;
                case Located.Mistaken _ -> {}
            }
        }
        return addresses.size() + silent;
    }
}
