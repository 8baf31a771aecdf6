// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.doctor.Doctor;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;

/// Nodes whose host names have an underscore, as Docker Compose and Swarm make them, with TLS at both ports.
class UnderscoreIT {
    // the second one ends in a label that begins with a digit, as the name of a task of Swarm may
    private static final List<String> HOSTS = List.of("http_db_1", "shop_db.2.8fk2");

    @TempDir
    Path folder;

    @Tag("full")
    @Test
    void nodesJoinReplicateRedirectAndAreExaminedBySuchNames() throws IOException {
        var plain = Locks.make(folder);
        var locks = plain.presenting(plain.ca().issue("node", Authority.LOCAL + ",DNS:" + String.join(",DNS:", HOSTS)));
        var hosts = "-Djdk.net.hosts.file="
                + Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost " + String.join(" ", HOSTS) + "\n");
        try (var first = new TestNode("n1", folder);
                var second = new TestNode("n2", folder)) {
            var join = List.of("-join", "https://" + named(first.api(), 0));
            first.flags(flags(first, 0, locks));
            second.flags(Locks.all(flags(second, 1, locks), join));
            first.launch(hosts).awaitReady();
            second.launch(hosts).awaitReady();

            Eventually.passes(() -> second.execute("CREATE TABLE IF NOT EXISTS t (a)"));
            for (var version : List.of("--http1.1", "--http2")) {
                Eventually.passes(() -> assertThat(List.of(
                                curl(locks, version, named(first.api(), 0)),
                                curl(locks, version, named(second.api(), 1))))
                        .as("each node answers, or redirects to the one that does")
                        .allMatch(answer -> answer.contains("[[42]]")));
            }
            new Doctor(List.of("env", "RQLITED_JAVA_OPTS=" + hosts), Map.of())
                    .asked(Locks.all(
                            flags(second, 1, locks),
                            List.of("-join", join.getLast() + "," + named(first.raft(), 0)),
                            List.of(folder.resolve("other").toString())))
                    .hasOk("security", "valid for clients")
                    .hasOk("join", "presents CN=node")
                    .hasOk("join", "HTTP API of node n1");
        }
    }

    private static List<String> flags(TestNode node, int host, Locks locks) {
        return Locks.all(
                locks.https(),
                locks.between(Locks.Transport.MUTUAL),
                List.of("-http-adv-addr", named(node.api(), host), "-raft-adv-addr", named(node.raft(), host)));
    }

    private static String named(String address, int host) {
        return HOSTS.get(host) + address.substring(address.lastIndexOf(':'));
    }

    /// Java's own client does not send such a name in its handshake.
    private static String curl(Locks locks, String version, String address) {
        var command = List.of(
                "curl",
                "-sSL",
                version,
                "-m",
                "20",
                "--noproxy",
                "*",
                "--connect-to",
                "::127.0.0.1:",
                "--cacert",
                locks.ca().own().certificate().toString(),
                "https://" + address + "/db/query?redirect&q=SELECT+42");
        try (var output =
                new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
