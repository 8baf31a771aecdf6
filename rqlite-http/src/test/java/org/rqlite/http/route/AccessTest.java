// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Origin;
import org.rqlite.api.Served;
import org.rqlite.http.RawClient;
import org.rqlite.http.TestNode;
import org.rqlite.security.ApiSecurity;
import org.rqlite.security.Authorizer;
import org.rqlite.security.Caller;
import org.rqlite.security.Credentials;
import org.rqlite.security.Permission;

class AccessTest {
    private static final List<String> USERS = Stream.concat(
                    Stream.of(Permission.values()).map(Permission::word),
                    Stream.of("all", "execute+query", "status+query", "status+execute", "ui+status"))
            .toList();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "POST /db/execute, execute execute+query status+execute",
        "POST /db/execute?queue, execute execute+query status+execute",
        "GET /db/execute, execute execute+query status+execute",
        "GET /db/query?q=x, query execute+query status+query",
        "POST /db/queryX, query execute+query status+query",
        "POST /db/request, execute+query",
        "GET /db/sql?q=x, query execute+query status+query",
        "GET /db/stats, status+query",
        "GET /db/changes, query execute+query status+query",
        "GET /console/api/session, ui ui+status",
        "GET /console/api/cluster, ui+status",
        "GET /db/running, status+query",
        "DELETE /db/running/1-0123abcd-1, status+execute",
        "GET /db/backup, backup",
        "POST /db/load, load",
        "POST /boot, load",
        "GET /status, status ui+status status+query status+execute",
        "GET /status?key=cluster, status ui+status status+query status+execute",
        "GET /status?key=cluster.addr, status ui+status join join-read-only join-read-replica status+query status+execute",
        "GET /nodes?key=cluster.addr, status ui+status status+query status+execute",
        "GET /licenses, status ui+status status+query status+execute",
        "GET /debug/vars, status ui+status status+query status+execute",
        "GET /debug/pprof/, status ui+status status+query status+execute",
        "GET /metrics, status ui+status status+query status+execute",
        "GET /openapi.json, status ui+status status+query status+execute",
        "GET /debug/verify, status ui+status status+query status+execute",
        "POST /debug/verify, snapshot",
        "POST /snapshot, snapshot",
        "POST /reap, snapshot",
        "GET /readyz, ready",
        "GET /readyz/../db/backup, ready",
        "DELETE /remove, remove",
        "GET /leader, leader-ops",
        "POST /leader, leader-ops",
        "GET /console/, ui ui+status"
    })
    void eachEndpointLetsInWhoHasItsPermissionAndNobodyElse(String request, String users) throws IOException {
        try (var node = start()) {
            var admitted = new ArrayList<String>();
            for (var user : USERS) if (ask(node, request, user, "pw").status() != 401) admitted.add(user);

            assertThat(admitted).containsExactlyInAnyOrder((users + " all").split(" "));
            assertThat(ask(node, request, "", "").status()).isEqualTo(401);
            assertThat(ask(node, request, "all", "wrong").status()).isEqualTo(401);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OPTIONS /db/execute, 200",
        "GET /, 302",
        "GET /console, 301",
        "GET /nothing, 404",
        "GET /status?%zz, 400",
        "GET /status, 401"
    })
    void everyAnswerAsksForAPassword(String request, int status) throws IOException {
        try (var node = start()) {
            var answer = ask(node, request, "", "");

            assertThat(answer.status()).isEqualTo(status);
            assertThat(answer.headers())
                    .containsEntry("www-authenticate", "Basic realm=\"rqlite\"")
                    .containsEntry("access-control-allow-credentials", "true")
                    .containsEntry("access-control-allow-headers", "Content-Type, Authorization");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 999999",
                "Transfer-Encoding: chunked",
                "Content-Length: 9\r\nExpect: 100-continue"
            })
    void aRefusalIsCountedAndWaitsForNoBodyH13(String framing) throws IOException {
        try (var node = start()) {
            var answer = RawClient.exchange(
                    node.address(), "POST /db/execute HTTP/1.1\r\nHost: a\r\n" + framing + "\r\n\r\n");

            assertThat(answer.status()).isEqualTo(401);
            assertThat(answer.body()).isEmpty();
            assertThat(answer.headers()).containsEntry("content-type", "application/json; charset=utf-8");
            assertThat(node.requests).isEmpty();
            assertThat(ask(node, "GET /debug/vars", "status", "pw").body())
                    .contains("\"auth_fail\": 1,", "\"auth_ok\": 1,");
        }
    }

    @Test
    void guessesSentAtOnceAreBoundedAndKeepNoOtherUserOut() throws IOException {
        try (var node = start();
                var client = HttpClient.newHttpClient()) {
            var status = URI.create("http://127.0.0.1:" + node.address().getPort() + "/status");
            assertThat(ask(node, "GET /status", "status", "pw").status()).isEqualTo(200);

            var guesses = IntStream.range(0, 60)
                    .mapToObj(guess -> HttpRequest.newBuilder(status)
                            .header("Authorization", new Credentials("all", "guess" + guess).header()))
                    .map(request -> client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()))
                    .toList();
            var answers = guesses.stream().map(CompletableFuture::join).toList();

            // a slow machine earns a few more meanwhile
            assertThat(answers).filteredOn(answer -> answer.statusCode() == 401).hasSizeBetween(10, 20);
            assertThat(answers).filteredOn(answer -> answer.statusCode() != 401).allSatisfy(answer -> {
                assertThat(answer.statusCode()).isEqualTo(429);
                assertThat(answer.headers().firstValue("Retry-After")).isPresent();
                assertThat(answer.body()).startsWith("too many wrong passwords from 127.0.0.1");
            });
            assertThat(ask(node, "GET /status", "status", "pw").status()).isEqualTo(200);
        }
    }

    @Test
    void aLearnerNeverQueuesOneClientsWriteInTheNameOfAnother() throws IOException {
        try (var node = start()) {
            var callers = new CopyOnWriteArrayList<String>();
            node.members.set(List::of);
            node.database.set((request, _) -> {
                request.statements()
                        .forEach(_ -> callers.add(Caller.CURRENT.get().toString()));
                return new Served(1);
            });

            for (var user : List.of("all", "execute", "execute")) ask(node, "POST /db/execute?queue", user, "pw");
            node.members.set(() -> List.of(TestNode.SELF));
            ask(node, "POST /db/execute?queue&wait", "all", "pw");

            assertThat(callers).containsExactly("all:***", "execute:***", "execute:***", "ON_ARRIVAL");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/db/execute", "/db/query", "/db/request", "/db/load"})
    void aRequestNamesItsUserAndItsClient(String path) throws IOException {
        try (var node = start()) {
            ask(node, "POST " + path + "?timeout=5s", "all", "pw");

            assertThat(node.requests).singleElement().satisfies(request -> {
                assertThat(request.origin()).isEqualTo(new Origin("all", "127.0.0.1"));
                assertThat(request.firmTimeout()).isTrue();
            });
        }
    }

    private TestNode start() throws IOException {
        var users = USERS.stream()
                .map(user ->
                        "{'username':'%s','password':'pw','perms':['%s']}".formatted(user, user.replace("+", "','")))
                .toList();
        var file =
                Files.writeString(folder.resolve("users.json"), users.toString().replace('\'', '"'));
        return TestNode.start(TestNode.config(), new ApiSecurity(Authorizer.read(file), Optional.empty()));
    }

    private static RawClient.Answer ask(TestNode node, String request, String user, String password)
            throws IOException {
        var header = user.isEmpty() ? "" : "Authorization: " + new Credentials(user, password).header() + "\r\n";
        return RawClient.exchange(
                node.address(), request + " HTTP/1.1\r\nHost: a\r\n" + header + "Content-Length: 5\r\n\r\n[\"x\"]");
    }
}
