// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.Halt;
import org.rqlite.store.Outbox;

/// The thread that delivers changes whenever this node leads.
public final class Webhook implements DiagnosticSource, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Webhook.class.getName());
    private static final Duration STOP_WAIT = Duration.ofSeconds(1);

    private final WebhookConfig config;
    private final Path data;
    private final WebhookCounters counters;
    private volatile @Nullable Running running;
    private volatile Optional<Delivery> delivery = Optional.empty(); // while this node leads

    private record Running(String nodeId, Outbox outbox, Thread thread) {}

    /// @param data the data directory
    public Webhook(WebhookConfig config, Path data, WebhookCounters counters) {
        this.config = config;
        this.data = data;
        this.counters = counters;
    }

    public WebhookConfig config() {
        return config;
    }

    /// Starts the thread.
    ///
    /// @param halt is told if it dies
    public void start(String nodeId, Outbox outbox, Halt halt) {
        LOG.log(
                Level.INFO,
                "service started with " + (config.serviceId().isEmpty() ? "" : "ID " + config.serviceId() + ", ")
                        + "node ID " + nodeId);
        var thread = Thread.ofPlatform()
                .daemon()
                .name("webhook")
                .uncaughtExceptionHandler((_, thrown) ->
                        halt.halt(Halt.Reason.DEFECT, "the thread that delivers changes has died", thrown));
        running = new Running(nodeId, outbox, thread.start(() -> run(nodeId, outbox)));
    }

    private void run(String nodeId, Outbox outbox) {
        var change = "leadership changed, this node (ID:" + nodeId + ") ";
        while (!Thread.interrupted()) {
            if (!outbox.isSender()) {
                LockSupport.parkNanos(Delivery.LOOK.toNanos());
                continue;
            }
            LOG.log(Level.INFO, change + "now leader, starting CDC transmission");
            var begun = new Delivery(config, nodeId, outbox, counters);
            delivery = Optional.of(begun);
            try {
                begun.run();
            } catch (InterruptedException _) { // the node stops
                if (begun.note()) awaitNote(outbox, begun.delivered());
                return;
            }
            delivery = Optional.empty();
            LOG.log(Level.INFO, change + "no longer leader, pausing CDC transmission");
        }
    }

    // so that the next leader repeats nothing
    private static void awaitNote(Outbox outbox, long index) {
        var end = System.nanoTime() + STOP_WAIT.toNanos();
        while (outbox.isSender() && outbox.delivered() < index && System.nanoTime() - end < 0)
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
    }

    @Override
    public Diagnostic report() {
        var facts = new TreeMap<String, Diagnostic>();
        var own = delivery;
        facts.put("dir", Diagnostic.of(data.resolve("changes").toAbsolutePath().toString()));
        facts.put("sink", Diagnostic.of(config.toString()));
        facts.put("is_leader", Diagnostic.of(own.isPresent()));
        if (!config.serviceId().isEmpty()) facts.put("service_id", Diagnostic.of(config.serviceId()));
        own.map(Delivery::error)
                .filter(error -> !error.isEmpty())
                .ifPresent(error -> facts.put("last_error", Diagnostic.of(error)));
        var now = running;
        if (now == null) return Diagnostic.section(facts);
        long delivered = own.map(Delivery::delivered).orElseGet(now.outbox()::delivered);
        var waiting = Math.max(0, now.outbox().newest() - delivered);
        facts.put("node_id", Diagnostic.of(now.nodeId()));
        facts.put("highwater_mark", Diagnostic.of(delivered));
        facts.put(
                "fifo",
                Diagnostic.section(Map.of("has_next", Diagnostic.of(waiting > 0), "length", Diagnostic.of(waiting))));
        return Diagnostic.section(facts);
    }

    /// Stops within a second. A batch that is on its way is sent again by the next leader.
    @Override
    public void close() {
        var now = running;
        if (now == null) return;
        now.thread().interrupt();
        try {
            var _ = now.thread().join(STOP_WAIT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
