// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.net.Web;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.Value;
import org.rqlite.testkit.StubPort;

class ClientTest {
    private static Client client(String address, Duration timeout) {
        return new Client(
                new Http(new Web(Map.of(), ""), "a:b"),
                new Nodes("http", List.of(address), "/under/"),
                new Interrupt(),
                timeout);
    }

    @ParameterizedTest
    @CsvSource({"http, localhost:4001, 2", "http, localhost:9999, 1", "https, localhost:4001, 1"})
    void learnsOtherNodesOnlyIfItTalksToAMemberDirectly(String scheme, String address, int count) {
        var nodes = new Nodes(scheme, List.of(address), "/");

        nodes.learn(Json.parse("""
                {"1":{"api_addr":"http://127.0.0.1:4001"},"2":{"api_addr":"http://127.0.0.1:4003"},"3":{}}""".getBytes(UTF_8)));

        assertThat(nodes.count()).isEqualTo(count);
    }

    @Test
    void followsARedirectWithThePassword() throws IOException {
        try (var leader = StubPort.http(200, "{\"a\":1}");
                var follower = StubPort.start("HTTP/1.1 301 Moved\r\nLocation: http://" + leader.address()
                        + "/there\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")) {
            var response = client(follower.address(), Duration.ZERO).sendAside(Request.get("status"));

            assertThat(response.json().member("a")).isEqualTo(Value.of(1));
            assertThat(follower.heads.toString()).contains("GET /under/status");
            assertThat(leader.heads.toString()).contains("GET /there", "Basic YTpi");
        }
    }

    @Test
    void anAnswerThatEndsEarlyIsAnError() throws IOException {
        try (var node = StubPort.start("HTTP/1.1 200 OK\r\nContent-Length: 900000\r\n\r\n" + "x".repeat(300_000));
                var response = client(node.address(), Duration.ZERO).sendAside(Request.get("db/backup"))) {
            assertThatThrownBy(response::readAllBytes).hasMessageStartingWith("the answer broke off");
        }
    }

    @Test
    void givesUpASilentNode() throws IOException {
        try (var node = StubPort.silent()) {
            assertThatThrownBy(client(node.address(), Duration.ofMillis(200))::version)
                    .hasMessageEndingWith("no answer within 200ms");
        }
    }

    @Test
    void sendsNoPasswordFromTlsToANodeWithout() throws IOException {
        try (var plain = StubPort.http(200, "{}")) {
            var nodes = new Nodes("https", List.of(plain.address()), "/");
            var client = new Client(new Http(new Web(Map.of(), ""), "a:b"), nodes, new Interrupt(), Duration.ZERO);

            assertThatThrownBy(() -> client.sendTo("http://" + plain.address(), Request.get("status")))
                    .hasMessage("the node has no TLS");
            assertThat(plain.heads).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "200, stopped, store not open, stopped",
        "503, stopped, x, stopped",
        "413, stopped, x, stopped",
        "409, failed/cancelled, lost: x, failed",
        "200, '', stopped: the node is stopping, stopped",
        "200, '', disallowed pragma, refused",
        "200, '', timed out committing log, unknown",
        "200, '', never heard of, ''"
    })
    void takesTheCodeBeforeTheTextAndAsksNoOtherNode(int status, String header, String text, String code)
            throws IOException {
        var answer = "HTTP/1.1 " + status + " X\r\nX-Rqlite-Version: v1\r\nConnection: close\r\n"
                + (header.isEmpty() ? "" : "X-Rqlite-Error: " + header + "\r\n")
                + "\r\n{\"results\":[],\"error\":\"" + text + "\"}";
        try (var first = StubPort.start(answer);
                var second = StubPort.http(200, "{}")) {
            var nodes = new Nodes("http", List.of(first.address(), second.address()), "/");
            var client = new Client(new Http(new Web(Map.of(), ""), "a:b"), nodes, new Interrupt(), Duration.ZERO);

            var response = client.send(Request.post(Request.Kind.WRITE, "db/execute", ""));

            assertThat(response.code()).isEqualTo(code);
            assertThat(second.heads).isEmpty();
        }
    }
}
