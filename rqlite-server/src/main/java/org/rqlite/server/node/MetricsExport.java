// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.disco.HostPort;
import org.rqlite.api.metrics.Exporter;
import org.rqlite.api.metrics.Exporter.Batch;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.api.text.GoDuration;
import org.rqlite.security.Tls;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.security.Security;

/// Pushes the metrics of a node to the collector of `-otlp-endpoint`, on a thread of its own.
///
/// A failed export is neither kept nor repeated, because the values are cumulative.
final class MetricsExport implements DiagnosticSource, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(MetricsExport.class.getName());
    private static final Duration LAST_EXPORT_MAX = Duration.ofSeconds(5);
    private static final long QUIET_NANOS = Duration.ofMinutes(5).toNanos();

    private final CommandLine line;
    private final Exporter exporter;
    private final Node.Surroundings surroundings;
    private final Instant start;
    private final BlockingQueue<Batch> last = new ArrayBlockingQueue<>(1);
    private volatile @Nullable Running running;
    private volatile boolean stopping;
    private volatile String error = "";
    private long quietUntil = System.nanoTime(); // the exporting thread alone, as the next
    private boolean warned;

    private record Running(Thread thread, Supplier<Batch> batches) {}

    private MetricsExport(CommandLine line, Exporter exporter, Node.Surroundings surroundings) {
        this.line = line;
        this.exporter = exporter;
        this.surroundings = surroundings;
        this.start = surroundings.clock().instant();
    }

    /// Prepares the export, and sends nothing yet.
    ///
    /// @return empty without `-otlp-endpoint`
    /// @throws StartException if the plugin is missing, or a setting is wrong
    static Optional<MetricsExport> open(CommandLine line, Security security, Node.Surroundings surroundings) {
        var endpoint = line.word("otlp-endpoint");
        if (endpoint.isEmpty()) return Optional.empty();
        var failure = "failed to start OTLP metrics reporting";
        var provider = surroundings.plugins().exporters().get("otlp");
        if (provider == null)
            throw new StartException(
                    failure + ": the plugin is missing; add the jar rqlite-otlp, or omit -otlp-endpoint");
        var collector = HostPort.parse(endpoint.startsWith(":") ? "localhost" + endpoint : endpoint)
                .orElseThrow();
        try {
            var exporter = provider.open(collector, () -> security.collector().map(Tls::context), System.getenv());
            return Optional.of(new MetricsExport(line, exporter, surroundings));
        } catch (IllegalArgumentException e) {
            throw new StartException(failure, e);
        }
    }

    /// Starts the thread, whose first export follows after one interval.
    void start(String nodeId, Metrics metrics) {
        var version = surroundings.program().version().version();
        Supplier<Batch> batches =
                () -> new Batch(nodeId, version, start, surroundings.clock().instant(), metrics.samples());
        LOG.log(Level.INFO, "reporting metrics to " + line.word("otlp-endpoint") + " every " + interval());
        running =
                new Running(Thread.ofPlatform().daemon().name("metrics-export").start(() -> run(batches)), batches);
    }

    private void run(Supplier<Batch> batches) {
        try {
            while (true) {
                var lastBatch = last.poll(line.span("otlp-interval").toNanos(), TimeUnit.NANOSECONDS);
                export(lastBatch == null ? batches : () -> lastBatch);
                if (lastBatch != null) return;
            }
        } catch (InterruptedException _) { // told to stop
        }
    }

    private void export(Supplier<Batch> batch) {
        try {
            exporter.export(batch.get());
            if (warned) LOG.log(Level.INFO, "exporting metrics works again");
            warned = false;
            error = "";
        } catch (IOException | RuntimeException e) { // a fault of a plugin must not end the thread
            error = e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString();
            if (Thread.currentThread().isInterrupted() || System.nanoTime() - quietUntil < 0) return;
            LOG.log(Level.WARNING, "error exporting metrics: " + error);
            quietUntil = System.nanoTime() + QUIET_NANOS;
            warned = true;
        }
    }

    /// Begins the last export without waiting for it. The store must be open still: a closed one reports zeros.
    void beginStop() {
        var now = running;
        try {
            if (now != null) stopping = last.offer(now.batches().get());
        } catch (RuntimeException e) { // the node must stop in order even if a gauge cannot be read
            LOG.log(Level.WARNING, "error exporting metrics: " + e);
        }
    }

    /// Waits up to 5 seconds for the last export, if one was begun.
    @Override
    public void close() {
        var now = running;
        running = null;
        try {
            if (now != null && stopping && !now.thread().join(LAST_EXPORT_MAX))
                LOG.log(Level.WARNING, "error exporting metrics: the collector did not answer before the node stopped");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            if (now != null) now.thread().interrupt();
            exporter.close();
        }
    }

    @Override
    public Diagnostic report() {
        return Diagnostic.section(Map.of(
                "endpoint", Diagnostic.of(line.word("otlp-endpoint")),
                "interval", Diagnostic.of(interval()),
                "insecure", Diagnostic.of(line.toggle("otlp-insecure")),
                "no_verify", Diagnostic.of(line.toggle("otlp-no-verify")),
                "running", Diagnostic.of(running != null),
                "last_error", Diagnostic.of(error)));
    }

    private String interval() {
        return GoDuration.format(line.span("otlp-interval"));
    }
}
