// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.LoadFile;
import org.rqlite.it.TestNode;
import org.rqlite.security.Permission;
import org.rqlite.testkit.Eventually;

/// Users in a cluster that speaks HTTPS.
class PermissionsIT {
    private static final String INSERT = "[\"INSERT INTO t VALUES (1)\"]";
    private static final List<Case> CASES = List.of(
            new Case("POST /db/execute", INSERT, "execute", "Execute"),
            new Case(
                    "POST /db/execute",
                    "[\"INSERT INTO t VALUES ('" + "x".repeat(20_000) + "')\"]",
                    "execute",
                    "Execute"),
            new Case("POST /db/execute?queue&wait", INSERT, "execute", ""),
            new Case("GET /db/query?q=SELECT+1", "", "query", "query"),
            new Case("GET /db/query?q=SELECT+zeroblob(99999)&level=strong", "", "query", "query"),
            new Case("GET /db/query?q=SELECT+1&level=linearizable", "", "query", ""),
            new Case("POST /db/statements", exact("SELECT 1"), "query", "query"),
            new Case("POST /db/tx", exact("SELECT 1"), "query", "query"),
            new Case("POST /db/request", INSERT, "admin", "Request"),
            new Case("GET /db/backup?fmt=sql", "", "backup", "backup"),
            new Case("POST /db/load", "INSERT INTO t VALUES (1);", "load", "load"),
            new Case("POST /debug/verify?wait", "", "snapshot", "verify"),
            new Case("GET /debug/verify", "", "status", "verify"),
            new Case("DELETE /remove", "{\"id\":\"nobody\"}", "remove", "remove node"));

    @TempDir
    Path folder;

    /// @param user who may, besides `admin`
    /// @param remote what the leader calls it when it refuses; empty if it is not asked
    private record Case(String line, String body, String user, String remote) {}

    @Test
    void eachRequestIsJudgedWhereItArrivesAndByTheLeader() throws Exception {
        var locks = Locks.make(folder);
        var file = HttpRequest.BodyPublishers.ofFile(
                LoadFile.make(folder.resolve("file"), "loaded", 1).file());
        // the leader stays, however busy the machine is
        var patient = List.of("-raft-heartbeat-timeout", "10s", "-raft-election-timeout", "10s");
        try (var cluster = TestCluster.create(ClusterSpec.of(2))) {
            var leader = cluster.node(1);
            var follower = cluster.node(2);
            var copy = Files.copy(locks.users(), folder.resolve("copy.json"));
            leader.flags(Locks.all(locks.auth(), locks.https(), patient));
            follower.flags(Locks.all(
                    locks.https(),
                    patient,
                    List.of("-auth", copy.toString(), "-join", "https://join:" + Locks.PASSWORD + "@" + leader.api())));
            follower.environment(Map.of("RQLITE_JOIN_PASSWORD", Locks.PASSWORD));
            cluster.nodes().forEach(cluster::restart);
            assertThat(as(follower, "load").told("POST /db/load", file)).startsWith("200");
            leader.execute("CREATE TABLE t (a)");

            cluster.nodes().forEach(PermissionsIT::checkEachCaseAndUser);
            assertThat(leader.query("SELECT count(*) FROM t", ReadLevel.LINEARIZABLE))
                    .isEqualTo(List.of(List.of("10")));
            assertThat(follower.client().told("GET /db/running?leader", "")).startsWith("200");
            var leaderId = Json.parse(
                            leader.client().told("GET /db/running", "").substring(4))
                    .at("node")
                    .text();
            var cancel = "DELETE /db/running/" + leaderId + "-0123abcd-1";
            assertThat(follower.client().told(cancel, "")).startsWith("404");
            var redirected = follower.client()
                    .ask(follower.client().get("/db/query?redirect&q=SELECT+1"))
                    .orElseThrow();
            assertThat(redirected.uri()).hasScheme("https").hasAuthority(leader.api());

            Files.writeString(locks.users(), "[");
            Eventually.passes(
                    () -> assertThat(leader.log()).contains("[ERROR] keeping the users read before: " + locks.users()));
            assertThat(leader.client().told("GET /metrics", "")).contains("rqlite_security_files_broken 1");
            Files.writeString(locks.users(), Files.readString(copy).replaceAll("\\[\"[a-z-]+\"]", "[]"));
            Eventually.passes(
                    () -> assertThat(leader.client().told("GET /status", "")).isEqualTo("401 "));
            for (var one : CASES) {
                assertThat(as(follower, one.user).told(one.line, one.body))
                        .as(one.line)
                        .doesNotContain("error")
                        .startsWith(one.remote.isEmpty() ? "200" : "401 remote " + one.remote + " not authorized");
            }
            assertThat(follower.client().told("POST /db/load", file)).isEqualTo("401 remote load not authorized");
            assertThat(follower.client().told("GET /db/running?leader", ""))
                    .isEqualTo("401 remote list not authorized");
            assertThat(follower.client().told(cancel, "")).isEqualTo("401 remote cancel not authorized");
            assertThat(follower.client().told("POST /leader?wait", "")).isEqualTo("401 remote stepdown not authorized");
            assertThat(follower.query("SELECT count(*) FROM t", ReadLevel.LINEARIZABLE))
                    .as("the queued write alone")
                    .isEqualTo(List.of(List.of("11")));
            cluster.nodes()
                    .forEach(node -> assertThat(node.logWithCommandLines()).doesNotContain(Locks.PASSWORD));
            for (var page : List.of("/status", "/debug/vars", "/debug/pprof/profile?seconds=1")) {
                var told = follower.client().told("GET " + page, "");
                assertThat(told.startsWith("200") && !told.contains(Locks.PASSWORD))
                        .as(page)
                        .isTrue();
            }
        }
    }

    @Tag("full")
    @Test
    void guessesThatReachTheLeaderThroughAnotherNodeAreBounded() throws IOException {
        var locks = Locks.make(folder);
        var patient = List.of("-raft-heartbeat-timeout", "10s", "-raft-election-timeout", "10s");
        var open = Files.writeString(folder.resolve("open.json"), "[{\"username\":\"*\",\"perms\":[\"all\"]}]");
        try (var cluster = TestCluster.create(ClusterSpec.of(2))) {
            var leader = cluster.node(1);
            var follower = cluster.node(2);
            leader.flags(Locks.all(locks.auth(), patient));
            follower.flags(
                    Locks.all(patient, List.of("-auth", open.toString(), "-join-as", "join", "-join", leader.raft())));
            follower.environment(Map.of("RQLITE_JOIN_PASSWORD", Locks.PASSWORD));
            cluster.nodes().forEach(cluster::restart);
            leader.execute("CREATE TABLE t (a)");
            assertThat(as(follower, "execute").told("POST /db/execute", INSERT)).startsWith("200");

            var answers = IntStream.range(0, 40)
                    .mapToObj(guess ->
                            follower.client().as("execute", "guess" + guess).told("POST /db/execute", INSERT))
                    .toList();

            assertThat(answers).filteredOn(answer -> answer.startsWith("401")).hasSizeBetween(10, 20);
            assertThat(answers)
                    .filteredOn(answer -> !answer.startsWith("401"))
                    .allMatch(answer -> answer.startsWith("429 too many wrong passwords from"));
            assertThat(as(follower, "admin").told("POST /db/execute", INSERT)).startsWith("200");
        }
    }

    private static void checkEachCaseAndUser(TestNode node) {
        for (var one : CASES) {
            assertThat(as(node, one.user).told(one.line, one.body))
                    .as("%s at %s", one.line, node)
                    .startsWith("200")
                    .doesNotContain("error");
            for (var other : Permission.values()) {
                if (!other.word().equals(one.user))
                    assertThat(as(node, other.word()).told(one.line, one.body))
                            .as("%s by %s", one.line, other)
                            .isEqualTo("401 ");
            }
        }
        for (var level : List.of("none", "weak", "linearizable", "strong")) {
            assertThat(as(node, "query").told("POST /db/query?level=" + level, "[\"DELETE FROM t RETURNING a\"]"))
                    .contains("error");
        }
        for (var path : List.of("/db/statements", "/db/statements?level=strong", "/db/tx")) {
            assertThat(as(node, "query").told("POST " + path, exact("DELETE FROM t")))
                    .contains("\"sqlite_code\":8");
        }
        assertThat(as(node, "query").told("POST /db/tx?mode=immediate", "")).contains("needs the permission execute");
        var begun = Json.parse(
                as(node, "admin").send("/db/tx", exact("DELETE FROM t")).body());
        var transaction = "/db/tx/" + begun.at("tx").text();
        assertThat(as(node, "query").told("POST " + transaction + "?call=2", ""))
                .startsWith("410");
        assertThat(as(node, "admin").told("DELETE " + transaction, "")).startsWith("200");
    }

    private static String exact(String sql) {
        return "{\"statements\":[{\"sql\":\"" + sql + "\"}]}";
    }

    @Tag("full")
    @Test
    void aUserWhoMayOnlyAddReadReplicasCannotTakeTheIdOrAddressOfAVoter() throws IOException {
        var auth = Locks.make(folder).auth();
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with(auth).with("-join-as", "join"))) {
            var leader = cluster.leader();
            var voter = cluster.followers().getFirst();
            voter.crash();
            cluster.wipe(voter);
            var replica = List.of("-join-as", "join-read-only", "-raft-non-voter", "-join-attempts", "2");
            var flags = Locks.all(auth, replica, List.of("-join", leader.place().advertised()));

            for (var id : List.of(voter.id(), "other")) {
                try (var claimant = new TestNode(id, folder.resolve(id), voter::place, flags)) {
                    claimant.launch().awaitLog("replacing a voter needs the join permission");
                }
            }

            assertThat(leader.client().body("/nodes")).contains("\"" + voter.id() + "\"");
            assertThat(leader.log()).doesNotContain("removed node");
        }
    }

    @Tag("full")
    @Test
    void aNodeJoinsAndLeavesAsTheLeadersFileAllows() throws IOException {
        var locks = Locks.make(folder);
        var own = Files.writeString(folder.resolve("own.json"), "[{\"username\":\"*\",\"perms\":[\"all\"]}]");
        try (var cluster = TestCluster.create(ClusterSpec.of(2))) {
            var leader = cluster.node(1);
            var other = cluster.node(2);
            var join = List.of("-auth", own.toString(), "-join", leader.place().advertised());
            leader.flags(locks.auth());
            cluster.restart(leader);
            leader.execute("CREATE TABLE t (a)");
            other.environment(Map.of("RQLITE_JOIN_PASSWORD", Locks.PASSWORD));

            other.flags(Locks.all(join, List.of("-join-as", "join-read-only", "-join-attempts", "99")));
            other.launch();
            Eventually.passes(() ->
                    assertThat(other.log()).contains("unauthorized: set -join-as to a user with the join permission"));
            other.crash();
            assertThat(leader.status().members()).isEqualTo(1);

            other.flags(Locks.all(join, List.of("-join-as", "join-read-only", "-raft-non-voter")));
            cluster.restart(other);
            assertThat(as(other, "query").told("POST /db/execute?queue&wait", INSERT))
                    .contains("\"error\":\"unauthorized\"");
            assertThat(as(other, "execute").told("POST /db/execute?queue&wait", INSERT))
                    .startsWith("200")
                    .doesNotContain("error");

            other.crash();
            var before = other.log().length();
            other.flags(
                    Locks.all(join, List.of("-join-as", "remove", "-raft-non-voter", "-raft-cluster-remove-shutdown")));
            cluster.restart(other);
            Eventually.passes(() -> assertThat(other.log().substring(before))
                    .as("a member needs no permission")
                    .contains("node HTTP API available"));
            assertThat(other.terminate()).isZero();
            Eventually.passes(() -> assertThat(leader.status().members()).isEqualTo(1));
        }
    }

    @Tag("full")
    @Test
    void nobodyFoundsAClusterWithoutThePermission() throws IOException {
        var locks = Locks.make(folder);
        try (var cluster =
                TestCluster.create(ClusterSpec.of(2).with(locks.auth()).with("-join-as", "status"))) {
            cluster.nodes().forEach(TestNode::launch);

            for (var node : cluster.nodes()) {
                Eventually.passes(() -> assertThat(node.log()).contains("unauthorized: set -join-as"));
                assertThat(node.status().clusterId()).isEmpty();
            }
        }
    }

    @Tag("full")
    @Test
    void aCertificateIsRenewedWhileSixteenClientsWrite() throws IOException {
        var locks = Locks.make(folder);
        try (var cluster =
                        TestCluster.start(ClusterSpec.of(1).with(locks.auth()).with(locks.https()));
                var inserts = Inserts.start(cluster, 16, 10)) {
            var node = cluster.node(1);
            var renewed = locks.ca().issue("renewed", Locks.HOSTS);
            inserts.slowDownTo(300);
            inserts.awaitMore(100);

            Files.write(locks.node().certificate(), Files.readAllBytes(renewed.certificate()));
            Eventually.passes(() -> assertThat(node.log()).contains(locks.node().key() + " is not the key"));
            assertThat(presented(node, locks)).isEqualTo("CN=node");
            Files.write(locks.node().key(), Files.readAllBytes(renewed.key()));
            Eventually.passes(() -> assertThat(presented(node, locks)).isEqualTo("CN=renewed"));

            inserts.awaitMore(100);
            inserts.stopAndCheck();
            assertThat(inserts.failed()).isZero();
        }
    }

    private static String presented(TestNode node, Locks locks) {
        var fresh = SqlClient.of(node.api(), locks.https());
        try {
            return fresh.ask(fresh.get("/readyz"))
                    .flatMap(HttpResponse::sslSession)
                    .orElseThrow()
                    .getPeerPrincipal()
                    .getName();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SqlClient as(TestNode node, String user) {
        return node.client().as(user, Locks.PASSWORD);
    }
}
