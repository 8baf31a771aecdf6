// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.console;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.rqlite.api.ConsoleFiles;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.NodeHealth;
import org.rqlite.api.Peer;
import org.rqlite.api.Services;
import org.rqlite.api.metrics.Metrics;

/// The node's side of the web console. Any thread.
public final class Console {
    private static final System.Logger LOG = System.getLogger(Console.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final ConsoleFiles files;
    private final Supplier<Services> services;
    private final Metrics metrics;
    private final InstantSource clock;
    private final History history = new History();
    private final CountDownLatch stopped = new CountDownLatch(1);

    private Console(ConsoleFiles files, Supplier<Services> services, Metrics metrics, InstantSource clock) {
        this.files = files;
        this.services = services;
        this.metrics = metrics;
        this.clock = clock;
    }

    /// Looks for the console's module, and starts nothing.
    public static Optional<Console> find(Supplier<Services> services, Metrics metrics) {
        return ServiceLoader.load(ConsoleFiles.class, Console.class.getClassLoader())
                .findFirst()
                .map(files -> new Console(files, services, metrics, InstantSource.system()));
    }

    /// Records the history until [#stop].
    public void start() {
        Thread.ofVirtual().name("rqlite-console-history").start(this::run);
    }

    /// May be called twice.
    public void stop() {
        stopped.countDown();
    }

    private void run() {
        try {
            for (long second = 0; !stopped.await(1, TimeUnit.SECONDS); second++) {
                try {
                    if (second % History.PERIOD_SECONDS == 0) history.sample(clock.millis(), metrics.samples());
                    history.leader(
                            clock.millis(),
                            services.get().cluster().leader().map(Peer::id).orElse(""));
                } catch (RuntimeException e) { // a gap in a chart is no reason to halt
                    LOG.log(Level.DEBUG, "cannot take a sample for the console", e);
                }
            }
        } catch (InterruptedException _) {
            // the thread ends
        }
    }

    /// What a browser loads.
    public ConsoleFiles files() {
        return files;
    }

    /// What the page of the cluster shows beyond `/status` and `/nodes`. Blocks for at most two seconds.
    ///
    /// @param sinceMillis samples up to this time since 1970 are left out
    public Diagnostic cluster(long sinceMillis) {
        var health = services.get().cluster().health(PATIENCE).stream()
                .map(Console::section)
                .toList();
        return Diagnostic.section(Map.of(
                "health", new Diagnostic.Items(health),
                "samples", history.samples(sinceMillis),
                "leaders", history.leaders()));
    }

    private static Diagnostic section(NodeHealth node) {
        return Diagnostic.section(Map.of(
                "id", Diagnostic.of(node.id()),
                "commit_index", Diagnostic.of(node.commitIndex()),
                "applied_index", Diagnostic.of(node.appliedIndex()),
                "disk_free", Diagnostic.of(node.freeBytes()),
                "disk_reserve", Diagnostic.of(node.reserveBytes())));
    }
}
