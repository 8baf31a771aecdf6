// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.Distribution;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.it.jdbc.LossyProxy;
import org.rqlite.it.jdbc.Operator;
import org.rqlite.testkit.Eventually;

/// The shell while nodes fail, and at nodes that have only rqlite's API.
@Tag("full")
@Timeout(400)
class ShellFailoverIT {
    @TempDir
    Path folder;

    @Test
    void aTransactionGoesOnAtANodeThatTheShellFoundByItself() {
        var nodes = TestNode.three(folder);
        try (var first = nodes.get(0).start();
                var second = nodes.get(1).launchWith("-join", first.raft()).awaitReady();
                var third = nodes.get(2).launchWith("-join", first.raft()).awaitReady();
                var terminal = new Tmux(Rqlite.at(folder, first.api()))) {
            terminal.enter("CREATE TABLE t (a); BEGIN; INSERT INTO t VALUES ('before');")
                    .await("1 row affected");

            first.kill();
            terminal.enter("INSERT INTO t VALUES ('after');")
                    .await("is unavailable", "1 row affected", second.api() + "*>");
            terminal.enter("COMMIT;").await("OK");
            terminal.enter(".nodes").await("│ no ", "│ leader ");

            assertThat(third.query("SELECT a FROM t", ReadLevel.LINEARIZABLE))
                    .containsExactly(List.of("before"), List.of("after"));
            terminal.enter(".remove " + third.id()).await("cannot remove node 3: node 1 at " + first.raft());
            terminal.enter(".remove " + first.id())
                    .enter(".stepdown")
                    .enter(".nodes")
                    .await("2 rows");

            terminal.enter(".consistency none");
            second.pause();
            terminal.enter("SELECT min(a) FROM t;").await("│ after", third.api() + ">");
            second.resume();
        }
    }

    @Test
    void scriptsLoseAndDoubleNothingWhileLeadersStopAndDie() throws IOException {
        try (var cluster = TestCluster.start(3)) {
            var leader = cluster.leader();
            var witness = cluster.followers().getFirst();
            var all = cluster.nodes().stream().map(TestNode::api).collect(Collectors.joining(","));
            leader.execute("CREATE TABLE piped (a); CREATE TABLE imported (a)");
            var lines = Rqlite.at(folder, leader.api()).with("-a", all, "-t", "0");

            var piped = during(
                    () -> lines.pipe("INSERT INTO piped VALUES (1)\n".repeat(600)),
                    witness,
                    "piped",
                    leader::terminate);

            assertThat(piped.status()).as("%s", piped).isZero();
            assertThat(piped.err()).contains("is unavailable");

            cluster.restart(leader);
            cluster.awaitReady();
            var next = cluster.leader();
            var file = Rqlite.at(folder, next.api()).with("-a", all);
            Files.writeString(folder.resolve("t.csv"), "a\n" + "a row of some length\n".repeat(800_000));

            var imported = during(() -> file.run(".import t.csv imported"), next, "imported", next::kill);

            assertThat(imported.err()).contains("is unavailable", "Imported 800000 rows");
            assertThat(file.ok("SELECT count(*) AS n FROM piped UNION ALL SELECT count(*) FROM imported"))
                    .isEqualTo("n\n600\n800000\n");
        }
    }

    /// Causes a fault as soon as the script has written to the table.
    private static Rqlite.Ended during(Supplier<Rqlite.Ended> script, TestNode witness, String table, Runnable fault) {
        var running = CompletableFuture.supplyAsync(script, Thread.ofPlatform()::start);
        Eventually.await(
                TestNode.READY_MAX,
                "rows in " + table,
                () -> !witness.query("SELECT 1 FROM " + table + " LIMIT 1", ReadLevel.WEAK)
                        .isEmpty());
        fault.run();
        return running.join();
    }

    @Test
    void aWriteWhoseAnswerIsLostIsAppliedOnce() throws IOException {
        try (var node = new TestNode(folder.resolve("data")).start();
                var proxy = new LossyProxy(node)) {
            var shell = Rqlite.at(folder, proxy.address());
            node.execute("CREATE TABLE t (a)");
            Files.writeString(folder.resolve("t.csv"), "a\n3\n");

            proxy.dropAnswer("INSERT", () -> {});
            assertThat(shell.pipe("INSERT INTO t VALUES (1)").status()).isZero();
            for (var script :
                    List.of("INSERT INTO t VALUES (2)", ".import t.csv t", "BEGIN; INSERT INTO t VALUES (4); COMMIT")) {
                proxy.dropAnswer("INSERT", () -> {});
                shell.ok(script);
            }
            proxy.dropAnswer("/commit", () -> {});
            shell.ok("BEGIN; INSERT INTO t VALUES (5); COMMIT");

            assertThat(proxy.dropped()).isEqualTo(5);
            assertThat(shell.ok("SELECT a FROM t")).isEqualTo("a\n1\n2\n3\n4\n5\n");
        }
    }

    @Test
    void aTransactionIsResumedWithItsChanceUnlessAnOperatorHasCancelledIt() throws IOException {
        try (var node = new TestNode(folder.resolve("data")).start();
                var proxy = new LossyProxy(node)) {
            var shell = Rqlite.at(folder, proxy.address());
            node.execute("CREATE TABLE t (a)");
            var script = "BEGIN; INSERT INTO t VALUES (random()) RETURNING a; DELETE FROM t WHERE 0; COMMIT";

            proxy.dropAnswer("WHERE 0", () -> {});
            var seen = shell.ok(script);
            proxy.dropAnswer("WHERE 0", () -> Operator.cancelAll(node));
            var cancelled = shell.run(script);

            assertThat(cancelled.err()).contains("cancelled by an operator");
            assertThat(proxy.dropped()).isEqualTo(2);
            assertThat(shell.ok("SELECT a FROM t")).isEqualTo(seen);
        }
    }

    @Test
    void aQueryThatHasFailedAtALaterRowIsResumedWithoutAConflict() throws IOException {
        try (var node = new TestNode(folder.resolve("data")).start();
                var proxy = new LossyProxy(node)) {
            var shell = Rqlite.at(folder, proxy.address());
            node.execute("CREATE TABLE t (a)");
            proxy.dropAnswer("WHERE 0", () -> {});

            var ended = shell.pipe("""
                    .bail off
                    BEGIN;
                    SELECT json(column1) FROM (VALUES (1), ('{'));
                    INSERT INTO t VALUES ('kept') RETURNING a;
                    SELECT 1 WHERE 0;
                    COMMIT;
                    """);

            assertThat(ended.out()).contains("malformed JSON");
            assertThat(proxy.dropped()).isEqualTo(1);
            assertThat(shell.ok("SELECT a FROM t")).contains("kept");
        }
    }

    @Test
    void worksWithoutKeysAndTransactionsAndDuringAnUpgrade() throws IOException {
        try (var old = new TestNode("old", folder);
                var recent = new TestNode("new", folder);
                var proxy = new LossyProxy(old)) {
            old.launcher(
                    Distribution.earlier("9b00674", folder.resolve("earlier")).launcher());
            old.start();
            var shell = Rqlite.at(folder, proxy.address());
            Files.writeString(folder.resolve("t.csv"), "a,b\n007,x'01'\nx'02',\n");

            assertThat(shell.ok(".import t.csv t", "SELECT a, typeof(b) AS b FROM t"))
                    .isEqualTo("a,b\n007,blob\nx'02',null\n");
            assertThat(shell.run("BEGIN; DELETE FROM t; ROLLBACK").err()).contains("has no transactions");
            assertThat(shell.pipe("BEGIN\nDELETE FROM t\nROLLBACK\n").out()).contains("the statement was not run");
            assertThat(shell.run(".running").err()).contains("does not support this command");

            proxy.dropAnswer("INSERT", () -> {});
            var doubtful = shell.run("-a", old.api(), ".import t.csv t");
            assertThat(doubtful.status()).isEqualTo(4);
            assertThat(doubtful.err()).contains("in lines 2 to 3, all or none were imported");

            recent.launchWith("-join", old.raft()).awaitReady();
            assertThat(Rqlite.at(folder, recent.api()).ok("INSERT INTO t VALUES (1, 2)", "SELECT count(*) AS n FROM t"))
                    .isEqualTo("n\n5\n");
        }
    }

    @Test
    void followsTheChangesOfATableThroughAKilledLeader() {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with("-changes-keep=1h"));
                var terminal = new Tmux(Rqlite.at(folder, cluster.leader().api())
                        .with("-a", cluster.followers().getFirst().api()))) {
            var leader = cluster.leader();
            terminal.enter(".changes follow t").await("Following the changes after");
            leader.execute(
                    "CREATE TABLE t(a); CREATE TABLE u(a); INSERT INTO u VALUES('hidden'); INSERT INTO t VALUES(1.0)");
            terminal.await("CREATE TABLE t(a)", "INSERT t {\"a\":1.0}");

            cluster.crash(leader);
            cluster.awaitLeaderOtherThan(leader).execute("UPDATE t SET a = 'two'");

            assertThat(terminal.await("UPDATE t {\"a\":1.0} -> {\"a\":\"two\"}").screen())
                    .containsOnlyOnce("INSERT t")
                    .doesNotContain("hidden");
            terminal.press("C-c").enter(".changes").await("off");
        }
    }
}
