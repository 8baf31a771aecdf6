// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.TestExtensions;

/// The flags `-extensions-…` on real nodes, with sqlite-vec and an extension that tries to make them differ.
class ExtensionsIT {
    private static final String NEAREST =
            "SELECT rowid, kind, note FROM v WHERE e MATCH '[7.2, 1]' AND k = 2 ORDER BY distance";

    @TempDir
    Path home;

    private String both;

    @BeforeEach
    void compile() throws Exception {
        // a library that cannot be unloaded, as those in C++ often are
        both = "-extensions-path=" + TestExtensions.tiny(home.resolve("tiny.so"), 1, "-Wl,-z,nodelete") + ","
                + TestExtensions.vectors();
    }

    @Test
    void threeNodesSearchVectorsThroughRestartsAndLoads() throws Exception {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with(both, "-extensions-allow=unflagged"))) {
            var leader = cluster.leader();
            var follower = cluster.followers().getFirst();
            fill(follower);
            follower.execute("INSERT INTO t(x) VALUES(unflagged(1))");
            assertThat(tried(follower, "INSERT INTO t(x) VALUES(process())")).contains("-extensions-allow=process");
            assertThat(follower.client().body("/status?key=extensions"))
                    .contains("\"names\":[\"tiny.so\",\"vec0.so\"]", "\"dir\":");

            follower.crash(); // it replays the log
            follower.start();
            check(cluster);

            var text = new BackupClient(leader).save("?fmt=sql", home.resolve("backup.sql"));
            var file = new BackupClient(leader).save("?vacuum", home.resolve("backup.sqlite"));
            for (var backup : List.of(text, file)) {
                leader.execute("DROP TABLE v; DROP TABLE t; DROP TABLE named");
                var load = follower.client().request("/db/load").POST(HttpRequest.BodyPublishers.ofFile(backup));
                assertThat(follower.client().ask(load.build()).orElseThrow().body())
                        .doesNotContain("error");
                check(cluster);
            }

            follower.terminate(); // it starts from a snapshot
            follower.start();
            check(cluster);
        }
    }

    @Test
    @Tag("full")
    void aNodeThatLacksOneIsRefusedByNameAndThenGetsASnapshotE1() {
        try (var first = new TestNode("1", home);
                var second = new TestNode("2", home)) {
            fill(first.launchWith(both, "-raft-snap=16", "-raft-snap-int=50ms").awaitReady());
            for (var i = 0; i < 100; i++) first.execute("INSERT INTO t(x) VALUES(length(?))", "x".repeat(300_000));
            // until the first segment of the log is purged
            for (var i = 0; i < 264; i++) first.execute("DELETE FROM t WHERE id = 0");

            second.launchWith(
                    "-join=" + first.raft(), "-join-attempts=1", "-extensions-path=" + home.resolve("tiny.so"));
            assertThat(second.awaitExit()).isEqualTo(1);
            assertThat(second.log()).contains("node 2 lacks the SQLite extension vec0@");

            second.launchWith("-join=" + first.raft(), both).awaitReady();
            Eventually.passes(() -> checkSearch(second, ReadLevel.NONE));
            assertThat(second.log()).as("the set came with a snapshot").doesNotContain("extensions in force");

            second.terminate();
            assertThat(second.launchWith().awaitExit()).isEqualTo(1);
            assertThat(second.log()).contains("this node lacks the SQLite extension tiny@");
        }
    }

    @Test
    @Tag("full")
    void anExtensionComesAndGoesWithTheLastNodeThatRestarts() {
        try (var first = new TestNode("1", home);
                var second = new TestNode("2", home);
                var third = new TestNode("3", home)) {
            first.start().execute("CREATE TABLE t(x); CREATE INDEX i ON t(upper(x)); INSERT INTO t VALUES('ab')");
            second.launchWith("-join=" + first.raft()).awaitReady();

            restart(first, both);
            assertThat(tried(first, "INSERT INTO t VALUES(twice(2))")).contains("no such function");
            assertThat(first.log()).contains("node 2 has the extensions []");
            restart(second, both);
            second.execute("INSERT INTO t VALUES(twice(2))");
            assertThat(second.client().query("SELECT x FROM t WHERE upper(x) = 2"))
                    .containsExactly(List.of("ab"));

            restart(first, both, "-extensions-retire=tiny");
            first.execute("INSERT INTO t VALUES(twice(2))");
            restart(second, both, "-extensions-retire=tiny.so");
            assertThat(tried(second, "INSERT INTO t VALUES(twice(2))")).contains("no such function");

            var rest = "-extensions-path=" + TestExtensions.vectors();
            restart(second, rest);
            assertThat(second.query("SELECT x FROM t WHERE upper(x) = 'AB'", ReadLevel.NONE))
                    .containsExactly(List.of("ab"));
            assertThat(third.launchWith(rest, "-join=" + first.raft(), "-join-attempts=1")
                            .awaitExit())
                    .isEqualTo(1);
            assertThat(third.log()).contains("node 3 lacks the SQLite extension tiny@");
            third.launchWith(both, "-extensions-retire=tiny", "-join=" + first.raft())
                    .awaitReady();
            assertThat(third.query("SELECT count(*) FROM t", ReadLevel.LINEARIZABLE))
                    .containsExactly(List.of("3"));
        }
    }

    @Test
    @Tag("full")
    void theCommandsAndAnAutomaticRestoreTakeTheSameFlag() throws Exception {
        try (var node = new TestNode("1", home)) {
            fill(node.launchWith(both).awaitReady());
            var backup = new BackupClient(node)
                    .save("", home.resolve("backup.sqlite"))
                    .toString();
            assertThat(command("backup", "verify", backup)).startsWith("1 ").contains("-extensions-path");
            assertThat(command("backup", "verify", both, backup)).startsWith("0 ");
            assertThat(command(
                            "backup",
                            "restore",
                            both,
                            "-to=http://" + node.api(),
                            "-table=v",
                            "-table=named",
                            "-replace",
                            backup))
                    .startsWith("0 ");

            node.crash();
            assertThat(command("recover", node.data().toString()))
                    .startsWith("1 ")
                    .contains("lacks the SQLite extension");
            assertThat(command("recover", both, node.data().toString())).startsWith("0 ");
            checkSearch(node.start(), ReadLevel.STRONG);

            node.crash();
            node.wipe();
            var settings = "{\"version\":1,\"type\":\"file\",\"sub\":{\"dir\":\"%s\",\"name\":\"backup.sqlite\"}}"
                    .formatted(home);
            node.launchWith(both, "-auto-restore=" + Files.writeString(home.resolve("restore.json"), settings));
            checkSearch(node.awaitReady(), ReadLevel.WEAK);
        }
    }

    @Test
    @Tag("full")
    void aNodeEndsAtTheEntryThatNeedsWhatItLacks() {
        try (var node = new TestNode("1", home)) {
            fill(node.launchWith(both, "-raft-snap-int=1h").awaitReady());
            node.crash();

            assertThat(node.launchWith().awaitExit()).isEqualTo(13);
            assertThat(node.launchWith(both, "-extensions-allow=misspelt").awaitExit())
                    .isEqualTo(1);

            assertThat(node.log())
                    .contains("this node lacks the SQLite extension tiny@", "-extensions-allow names misspelt");
            checkSearch(node.launchWith(both, "-extensions-retire=vec0").awaitReady(), ReadLevel.WEAK);
            assertThat(node.log()).contains("because of the table named: no such module: vec0");
        }
    }

    private static void fill(TestNode node) {
        node.execute(
                "CREATE VIRTUAL TABLE v USING vec0(e float[2], small int8[2], bits bit[8], kind text, +note text, chunk_size=8)");
        for (var i = 1; i <= 20; i++)
            node.execute(
                    "INSERT INTO v VALUES(?, ?, vec_int8('[1,2]'), vec_bit(x'05'), 'a rather long kind', 'n')",
                    i,
                    "[" + i + ", 1]");
        node.execute("DELETE FROM v WHERE rowid = 8; UPDATE v SET kind = 'k' WHERE rowid = 7");
        node.execute(
                "CREATE VIRTUAL TABLE named USING vec0(id text primary key, e float[2]); INSERT INTO named VALUES(uuid4(), '[1,2]')");
        node.execute("CREATE TABLE t(id DEFAULT (uuid7()) PRIMARY KEY COLLATE backwards, x) WITHOUT ROWID");
        node.execute("INSERT INTO t(x) VALUES(random()), (date('now')), ('ab' LIKE 'cd')");
    }

    private static void check(TestCluster cluster) {
        for (var node : cluster.nodes()) checkSearch(node, ReadLevel.LINEARIZABLE);
        cluster.checkVerified();
    }

    private static void checkSearch(TestNode node, ReadLevel level) {
        assertThat(node.query(NEAREST, level))
                .containsExactly(List.of("7", "k", "n"), List.of("6", "a rather long kind", "n"));
        assertThat(node.query("SELECT length(id) FROM named", level)).containsExactly(List.of("36"));
    }

    private static String tried(TestNode node, String sql) {
        return node.client().write(sql).toString();
    }

    private static void restart(TestNode node, String... flags) {
        node.terminate();
        node.launchWith(flags).awaitReady();
    }

    private static String command(String... arguments) throws Exception {
        var words = Stream.concat(Stream.of(TestNode.launcher().toString()), Stream.of(arguments))
                .toList();
        var process = new ProcessBuilder(words).redirectErrorStream(true).start();
        try (var out = process.inputReader()) {
            var text = out.readAllAsString();
            return process.waitFor() + " " + text;
        }
    }
}
