// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.Eventually;

/// Reverse proxies speak HTTP/1.0 unless they are told otherwise.
class ReverseProxyIT {
    private static final String NUMBERS =
            "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM c WHERE i < %d) SELECT i, hex(zeroblob(500)) FROM c";

    @TempDir
    Path folder;

    private TestNode node;

    @BeforeEach
    void start() {
        node = new TestNode(folder.resolve("data")).start();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void nginxPassesRequestsOnAsItComes() throws IOException {
        try (var nginx = ReverseProxy.nginx(Files.createDirectory(folder.resolve("nginx")), node.httpPort())) {
            var client = nginx.client();
            client.execute("CREATE TABLE t (a)");
            client.execute("INSERT INTO t VALUES ('Zoë')");

            assertThat(client.query("SELECT a FROM t")).isEqualTo(List.of(List.of("Zoë")));
            try (var answer = client.stream(NUMBERS.formatted(5000))) {
                assertThat(new String(answer.readAllBytes(), StandardCharsets.UTF_8))
                        .hasSizeGreaterThan(5_000_000)
                        .contains("[5000,\"")
                        .endsWith("\"]]}]}");
            }
        }
    }

    @Test
    void whoeverAsksThroughNginxSeesThatAnAnswerBreaksOff() throws IOException {
        try (var nginx = ReverseProxy.nginx(Files.createDirectory(folder.resolve("nginx")), node.httpPort());
                var answer = nginx.client().stream(NUMBERS.formatted(2_000_000))) {
            assertThat(answer.readNBytes(2_000_000)).hasSize(2_000_000);
            node.crash();

            assertThatThrownBy(answer::readAllBytes).isInstanceOf(IOException.class);
        }
    }

    @Test
    void haproxyFindsANodeWell() throws IOException {
        try (var haproxy = ReverseProxy.haproxy(Files.createDirectory(folder.resolve("haproxy")), node.httpPort())) {
            var client = haproxy.client();
            Eventually.passes(() -> assertThat(client.body("/found;csv")).contains(",L7OK,200,"));

            client.execute("CREATE TABLE t (a)");
        }
    }
}
