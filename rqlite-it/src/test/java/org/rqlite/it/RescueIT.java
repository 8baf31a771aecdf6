// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.cluster.Json;
import org.rqlite.testkit.Eventually;

/// A data directory of the release 9b00674, whose log holds a write without an end between acknowledged writes.
class RescueIT {
    private static final String ENDLESS =
            "INSERT INTO t WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) SELECT x FROM c WHERE x < 0";
    // hours within one call of a function, where SQLite cannot be interrupted
    private static final String UNINTERRUPTIBLE =
            "INSERT INTO t SELECT instr(hex(zeroblob(20000000)), hex(zeroblob(10000000)) || 1)";

    @TempDir
    Path temp;

    @Test
    void theEndlessWriteIsListedAndSkippedAndAllOtherRowsAreKept() throws Exception {
        try (var node = stuckIn(ENDLESS)) {
            var listing = run("log", node.data().toString());
            assertThat(listing.out())
                    .containsPattern("\\.1 +\\d+ +pending +\\d{4}-\\S+Z execute +INSERT INTO t VALUES\\(\\?\\)\n")
                    .containsPattern("\nThe log ends at term \\d+, entry \\d+\\. The snapshot ends at entry \\d+\\.\n$")
                    .containsPattern("snapshot .* CREATE TABLE t")
                    .doesNotContain("before");
            var position = position(listing.out(), ENDLESS);

            var recovery = run("recover", "-skip", position, node.data().toString());

            assertThat(recovery.status()).as(recovery.err()).isZero();
            assertThat(recovery.err()).contains("skipping request " + position + " (" + ENDLESS + ")");
            node.start().execute("INSERT INTO t VALUES('new')");
            assertThat(node.client().query("SELECT x FROM t ORDER BY rowid"))
                    .isEqualTo(
                            List.of(List.of("in the snapshot"), List.of("before"), List.of("after"), List.of("new")));
        }
    }

    @Test
    @Tag("full")
    void t1ATransactionBehindASkippedWriteIsKept() throws Exception {
        try (var node = new TestNode(temp.resolve("data"))) {
            var unwanted = "INSERT INTO t VALUES('unwanted')";
            node.start().execute("CREATE TABLE t(x)");
            node.execute(unwanted);
            var begun = node.client().send("/db/tx", "{\"statements\":[{\"sql\":\"INSERT INTO t VALUES('kept')\"}]}");
            var commit = "POST /db/tx/" + Json.parse(begun.body()).at("tx").text() + "/commit";
            assertThat(node.client().told(commit, "")).startsWith("200");
            node.crash();

            var recovery = run(
                    "recover",
                    "-skip",
                    position(run("log", node.data().toString()).out(), unwanted),
                    node.data().toString());

            assertThat(recovery.status()).as(recovery.err()).isZero();
            assertThat(node.start().client().query("SELECT x FROM t")).isEqualTo(List.of(List.of("kept")));
        }
    }

    @Test
    @Tag("full")
    void aNodeAndARecoveryNameTheWriteAndEndOnASignal() throws Exception {
        try (var node = stuckIn(ENDLESS)) {
            var position = position(run("log", node.data().toString()).out(), ENDLESS);
            var index = position.replaceFirst("\\..*", "");
            assertThat(run("log", "-first", index, "-last", index, node.data().toString())
                            .out())
                    .hasLineCount(3);

            node.launch().awaitLog("still applying request " + position + " (" + ENDLESS + ")");

            assertThat(node.readiness())
                    .contains("still applying request " + position
                            + " (INSERT INTO t WITH RECURSIVE c(x) AS (VALUES(...)");
            assertThat(node.client().body("/metrics"))
                    .contains("\nrqlite_raft_applying_index " + index + "\n")
                    .containsPattern("\nrqlite_raft_applying_seconds \\d\\d");
            var before = node.log().length();
            assertThat(node.terminate()).as(node.told()).isZero();
            assertThat(node.log().substring(before))
                    .contains("stopping in request " + position)
                    .doesNotContain("ERROR");

            var recovery = Distribution.command(
                            temp, TestNode.launcher(), "recover", node.data().toString())
                    .start();
            try {
                var command = "  rqlited recover -skip " + position + " " + node.data() + "\n";
                Eventually.await(TestNode.READY_MAX, "the advice", () -> holds(temp.resolve("err"), command));
                recovery.destroy();
                assertThat(recovery.waitFor(60, TimeUnit.SECONDS)).isTrue();
                assertThat(recovery.exitValue()).isEqualTo(143);
                assertThat(node.data().resolve("recovering")).doesNotExist();
            } finally {
                recovery.destroyForcibly();
            }
        }
    }

    @Test
    @Tag("full")
    void aSignalEndsANodeWhereSqliteCannotBeInterrupted() throws Exception {
        try (var node = stuckIn(UNINTERRUPTIBLE)) {
            node.launch().awaitLog("still applying request");

            assertThat(node.terminate()).as(node.told()).isZero();

            assertThat(node.log()).contains("SQLite cannot be interrupted");
        }
    }

    /// A killed node, which is next launched with this build.
    private TestNode stuckIn(String sql) throws IOException {
        var node = new TestNode(temp.resolve("data"));
        try (node) {
            node.launcher(
                    Distribution.earlier("9b00674", temp.resolve("earlier")).launcher());
            node.start().execute("CREATE TABLE t(x)");
            node.execute("INSERT INTO t VALUES('in the snapshot')");
            assertThat(node.client().send("/snapshot", "").statusCode()).isEqualTo(200);
            node.execute("INSERT INTO t VALUES(?)", "before");
            var _ = Thread.ofVirtual().start(() -> node.client().write(sql));
            awaitLogged(node, sql);
            // only a queued write can be acknowledged now
            var after = "INSERT INTO t VALUES('after')";
            assertThat(node.client()
                            .send("/db/execute?queue", "[\"" + after + "\"]")
                            .statusCode())
                    .isEqualTo(200);
            awaitLogged(node, after);
        }
        node.launcher(TestNode.launcher());
        return node;
    }

    private static void awaitLogged(TestNode node, String sql) {
        Eventually.await(TestNode.READY_MAX, sql + " in the log", () -> {
            try (var files = Files.walk(node.data().resolve("raft"))) {
                return files.anyMatch(file -> file.getFileName().toString().startsWith("log_") && holds(file, sql));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static boolean holds(Path file, String text) {
        try {
            return Files.readString(file, ISO_8859_1).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String position(String listing, String sql) {
        return listing.lines()
                .filter(line -> line.endsWith(sql))
                .findFirst()
                .orElseThrow()
                .replaceFirst(" .*", "");
    }

    private Distribution.Ended run(String... arguments) throws IOException, InterruptedException {
        return Distribution.run(temp, TestNode.launcher(), arguments);
    }
}
