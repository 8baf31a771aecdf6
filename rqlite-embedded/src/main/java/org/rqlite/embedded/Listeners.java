// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Looks at a node on a thread of its own, and tells its listeners what has changed.
final class Listeners {
    private static final System.Logger LOG = System.getLogger(Listeners.class.getName());
    private static final long PERIOD_NANOS = 25_000_000L;
    private static final Duration LAST_EVENTS_MAX = Duration.ofSeconds(5);

    private final EmbeddedNode node;
    private final Life life;
    private final List<Consumer<? super NodeEvent>> all;
    private final Thread thread = Life.thread("rqlite-events", this::run);
    private Optional<String> leaderId = Optional.empty(); // as told last; the thread's only, like the next
    private boolean ready;

    Listeners(EmbeddedNode node, Life life, List<Consumer<? super NodeEvent>> all) {
        this.node = node;
        this.life = life;
        this.all = List.copyOf(all);
    }

    /// Listeners are the application's code, so they get the class loader of the thread that calls this.
    void start() {
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        if (!all.isEmpty()) thread.start();
    }

    private void run() {
        while (life.ending().isEmpty()) {
            look();
            LockSupport.parkNanos(PERIOD_NANOS);
        }
        look();
        life.awaitEnd();
        life.failure().ifPresent(failure -> tell(new NodeEvent.Failed(node, failure)));
    }

    private void look() {
        var leader = node.leaderId();
        if (!leader.equals(leaderId)) {
            leaderId = leader;
            tell(new NodeEvent.LeaderChanged(node, leader, leader.equals(Optional.of(node.id()))));
        }
        if (ready == leader.isPresent()) return;
        var obstacle = node.obstacle(EmbeddedNode.CHECK_MAX);
        if (ready) {
            ready = false;
            tell(new NodeEvent.NotReady(node, obstacle.orElse("the leader has changed")));
        } else if (obstacle.isEmpty()) {
            ready = true;
            tell(new NodeEvent.Ready(node));
        }
    }

    private void tell(NodeEvent event) {
        for (var listener : all) {
            try {
                listener.accept(event);
            } catch (RuntimeException | Error e) {
                LOG.log(Level.ERROR, "a listener has failed at " + event, e);
            }
            Thread.interrupted(); // a listener's, which would turn the pause into a spin
        }
    }

    /// Waits for the last events of a node that has ended, unless a listener asks or takes long.
    void awaitEnd() {
        if (all.isEmpty() || thread.equals(Thread.currentThread())) return;
        try {
            if (!thread.join(LAST_EVENTS_MAX))
                LOG.log(Level.WARNING, "a listener is still running after its node has closed");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
