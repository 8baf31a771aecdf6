// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.Session;
import org.rqlite.it.cluster.Answer;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.testkit.Eventually;

/// The pages on users, HTTPS and TLS between nodes, as a reader types them.
@Tag("full")
class SecurityGuideIT {
    private static final String CLUSTER = "operating/node-tls.md";

    @TempDir
    Path home;

    private final AtomicLong keys = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicLong lastNanos = new AtomicLong();
    private final AtomicLong pauseNanos = new AtomicLong();
    private volatile boolean ended;

    @Test
    void leadsFromNothingToALockedNode() throws IOException {
        try (var shell = new SecurityGuide(home)) {
            assertThat(shell.type(SecurityGuide.block(SecurityGuide.PAGE, "A locked node")))
                    .contains("CN=rqlite-node", "[+]store ok");

            var steps = Session.steps(Guide.lines(SecurityGuide.PAGE));
            assertThat(steps).hasSize(5);
            for (var step : steps)
                assertThat(shell.type(step.command()).lines())
                        .as(step.command())
                        .isEqualTo(step.output());
            assertThat(home.resolve("node.log"))
                    .content()
                    .doesNotContain("plain-text passwords", "anyone who can connect to it", "[ERROR]");
            assertThat(shell.type("rqlited hash-password < /dev/null || echo $?"))
                    .isEqualTo("fatal: a password must be 1 to 72 bytes long\n1\n");
            assertThat(shell.type("rqlited hash-password hush || echo $?"))
                    .startsWith("usage:")
                    .endsWith("2\n")
                    .doesNotContain("hush");
        }
    }

    @Test
    void aClusterGetsTlsAnotherAuthorityAndGoesBackWhileClientsWrite() throws IOException {
        try (var shell = new SecurityGuide(home)) {
            shell.type(SecurityGuide.block(CLUSTER, "TLS between nodes"));
            shell.type(SecurityGuide.block(CLUSTER, "A cluster without TLS"));
            var password = Files.readString(home.resolve("app-password")).strip();
            var clients = Stream.of(1, 3, 5)
                    .map(port -> SqlClient.of(shell.here("localhost:400" + port), List.of())
                            .as("app", password))
                    .toList();
            Eventually.await(
                    Duration.ofSeconds(60),
                    () -> "a table",
                    () -> clients.getFirst()
                            .write("CREATE TABLE IF NOT EXISTS t (key)")
                            .isGood());
            lastNanos.set(System.nanoTime());

            try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
                clients.forEach(client -> writers.execute(() -> write(client)));
                try {
                    section(shell, "From plain to TLS", "require");
                    section(shell, "Renewing the authority", "require");
                    assertThat(shell.type("openssl s_client -connect localhost:4004 < /dev/null || true"))
                            .containsPattern("issuer=CN ?= ?rqlite ca2");
                    section(shell, "And back", "disabled");
                } finally {
                    ended = true;
                }
            }

            for (var client : clients) {
                var found = (Answer.Result.Found)
                        client.read(ReadLevel.LINEARIZABLE, "SELECT key FROM t").only();
                assertThat(found.rows())
                        .map(List::getFirst)
                        .doesNotHaveDuplicates()
                        .containsAll(acknowledged);
            }
            System.out.printf(
                    "switch: acknowledged=%d longest_pause_ms=%d%n", acknowledged.size(), pauseNanos.get() / 1_000_000);
        }
    }

    private void section(SecurityGuide shell, String heading, String mode) throws IOException {
        var before = acknowledged.size();
        shell.type(SecurityGuide.block(CLUSTER, heading));
        assertThat(acknowledged).as(heading).hasSizeGreaterThan(before);
        assertThat(shell.type("curl -s -w '\\n' -u monitor:$(cat monitor-password) localhost:400{1,3,5}/status?key=mux")
                        .lines())
                .hasSize(3)
                .allMatch(line -> line.contains(mode));
    }

    private void write(SqlClient client) {
        while (!ended) {
            var key = keys.incrementAndGet();
            if (client.write("INSERT INTO t VALUES (?)", key).isGood()) {
                acknowledged.add(Long.toString(key));
                var now = System.nanoTime();
                pauseNanos.accumulateAndGet(now - lastNanos.getAndSet(now), Math::max);
            }
            Eventually.pause(Duration.ofMillis(50));
        }
    }
}
