// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.security;

import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.security.CertificateText;
import org.rqlite.security.Reloaded;
import org.rqlite.security.Tls;

/// Looks after the files of users and certificates while a node runs.
public final class SecurityWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SecurityWatch.class.getName());
    private static final long PERIOD_MILLIS = 500;

    private final CountDownLatch closed = new CountDownLatch(1);

    private SecurityWatch() {}

    /// Logs what is amiss now, and starts a thread if there are files.
    public static SecurityWatch start(Security security) {
        security.api().authorizer().warnings().forEach(warning -> LOG.log(Level.WARNING, warning));
        for (var tls : security.ports()) {
            var own = new CertificateText(tls.chain().getFirst());
            LOG.log(
                    Level.INFO,
                    "TLS is on port=%s mutual=%s expiry=%s certificate=%s"
                            .formatted(tls.port(), tls.config().clients().certificate(), own.expiry(), own));
            own.untimely(Instant.now())
                    .ifPresent(why -> LOG.log(Level.ERROR, "the certificate of -" + tls.port() + "-cert " + why));
        }
        var watch = new SecurityWatch();
        if (!security.watched().isEmpty())
            Thread.ofPlatform().daemon().name("security-files").start(() -> watch.run(security.watched()));
        return watch;
    }

    /// Adds what an alert needs.
    public static void show(Metrics metrics, Security security) {
        metrics.level(
                Metric.of(
                        "rqlite_security_files_broken",
                        "Sets of users or certificates whose changed files cannot be used."),
                () -> (double)
                        security.watched().stream().filter(Reloaded::isBroken).count());
        show(metrics, "http", security.api().tls());
        show(metrics, "node", security.peers().tls());
    }

    private static void show(Metrics metrics, String port, Optional<Tls> tls) {
        metrics.level(
                Metric.of(
                                "rqlite_tls_expiry_time_seconds",
                                "When the presented chain expires, since 1970; 0 without TLS.")
                        .with("port", port),
                () -> tls.map(Tls::chain).orElse(List.of()).stream()
                        .mapToDouble(link ->
                                (double) new CertificateText(link).expiry().getEpochSecond())
                        .min()
                        .orElse(0));
        metrics.total(
                Metric.of("rqlite_tls_handshakes_failed_total", "Connections that were not let in.")
                        .with("port", port),
                () -> tls.map(Tls::refusals).orElse(0L).doubleValue());
    }

    private void run(List<Reloaded<?>> files) {
        try {
            while (!closed.await(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) files.forEach(Reloaded::look);
        } catch (InterruptedException _) { // told to stop
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
