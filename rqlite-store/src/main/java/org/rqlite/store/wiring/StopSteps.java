// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Cluster;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Formation.Stage;
import org.rqlite.store.StoreConfig;

/// What a node does for its cluster before it stops: see [Store#stepDownBeforeStop()] and [Store#leaveBeforeStop()].
///
/// @param stage tells how many voters the cluster has
record StopSteps(Cluster cluster, Supplier<Stage> stage, StoreConfig.Ending ending) {
    private static final System.Logger LOG = System.getLogger(StopSteps.class.getName());
    private static final Duration HAND_OVER_MAX = Duration.ofSeconds(1);
    private static final Duration LEAVE_MAX = Duration.ofSeconds(10);

    void stepDown() {
        if (!ending.stepDown() || !leads() || !hasOtherVoters()) return;
        LOG.log(Level.INFO, "stepping down as Leader before shutdown");
        // on a thread of its own: without a majority nobody answers, and a stopping node must not wait for that
        var handOver = Thread.ofVirtual().name("hand-over").start(this::handOver);
        try {
            if (!handOver.join(HAND_OVER_MAX))
                LOG.log(Level.INFO, "no other node became leader in time, stopping anyway");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void handOver() {
        try {
            cluster.stepDown(Optional.empty(), HAND_OVER_MAX);
        } catch (DatabaseException e) {
            LOG.log(Level.INFO, "failed to step down before shutdown: " + e.getMessage());
        }
    }

    void leave() {
        if (!ending.leave()) return;
        LOG.log(Level.INFO, "initiating removal of this node from cluster before shutdown");
        try {
            cluster.remove(cluster.self().id(), LEAVE_MAX);
            LOG.log(Level.INFO, "removed this node successfully from cluster before shutdown");
        } catch (DatabaseException e) {
            LOG.log(Level.ERROR, "failed to remove this node from cluster before shutdown: " + e.getMessage());
        }
    }

    private boolean leads() {
        return cluster.leader()
                .filter(leader -> leader.id().equals(cluster.self().id()))
                .isPresent();
    }

    private boolean hasOtherVoters() {
        return stage.get() instanceof Stage.Inside inside && inside.voters() > 1;
    }
}
