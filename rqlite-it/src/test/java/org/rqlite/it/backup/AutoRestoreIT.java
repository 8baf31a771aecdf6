// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.LoadFile;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.testkit.Eventually;

/// Restores that fail, and `rqlited backup verify`, which would have said so before.
class AutoRestoreIT {
    @TempDir
    Path home;

    @Test
    void aNodeServesNoMissingOrDamagedBackupAndTriesAgainAtItsNextStart() throws IOException {
        var backup = home.resolve("db");
        try (var cluster = Rqlited.launch(1, "-auto-restore", Rqlited.settings(home, Rqlited.inFile(backup)))) {
            var node = cluster.node(1);
            assertThat(node.awaitExit()).isEqualTo(1);
            assertThat(node.log()).contains("failed to download auto-restore file " + backup + ": there is no backup");

            LoadFile.make(backup, "t", 1);
            var sum = Files.writeString(home.resolve("db.sha256"), "0".repeat(64) + "  db\n");
            node.flags(List.of(
                    "-auto-restore", Rqlited.settings(home, "'continue_on_failure': true, " + Rqlited.inFile(backup))));
            node.launch();
            assertThat(node.awaitExit()).isEqualTo(1);
            assertThat(node.log()).contains("failed to preload auto-restore data", "it fails its checksum");

            Files.delete(sum);
            cluster.restart(node);
            node.execute("DELETE FROM t WHERE i > 7");
            node.crash();
            cluster.restart(node);

            assertThat(node.query("SELECT count(*) FROM t", ReadLevel.LINEARIZABLE))
                    .containsExactly(List.of("7"));
            assertThat(node.log())
                    .containsOnlyOnce("node auto-restored successfully")
                    .contains("data already exists");
        }
    }

    @Test
    void aSilentStorageHoldsNeitherAStopNorAClusterThatIsToContinue() throws IOException {
        try (var silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
            var place = Rqlited.inBucket("http://127.0.0.1:" + silent.getLocalPort(), "db");
            try (var cluster =
                    Rqlited.launch(1, "-auto-restore", Rqlited.settings(home, "'timeout': '1h', " + place))) {
                var node = cluster.node(1);
                Eventually.passes(() -> assertThat(Rqlited.status(node, "auto_restore", "state"))
                        .isEqualTo("downloading"));
                assertThat(node.terminate()).isEqualTo(1);
                assertThat(node.log()).contains("auto-restore canceled");

                node.flags(List.of(
                        "-auto-restore",
                        Rqlited.settings(home, "'timeout': '300ms', 'continue_on_failure': true, " + place)));
                cluster.restart(node);

                node.execute("CREATE TABLE t(x)");
                assertThat(node.log())
                        .contains("not done within the timeout of 300ms, continuing with node startup anyway");
            }
        }
    }

    @Test
    void aFollowerNeedsNoUserToLearnThatTheClusterBeginsEmpty() throws IOException {
        var users = Files.writeString(
                home.resolve("users"), Rqlited.json("[{'username': '*', 'perms': ['join', 'ready', 'status']}]"));
        var file = Rqlited.settings(home, "'continue_on_failure': true, " + Rqlited.inFile(home.resolve("none")));
        try (var cluster = Rqlited.launch(2, "-auth", users.toString(), "-auto-restore", file)) {
            cluster.awaitReady();

            assertThat(cluster.nodes())
                    .extracting(node -> Rqlited.status(node, "auto_restore", "state"))
                    .contains("failed")
                    .isSubsetOf("failed", "skipped");
        }
    }

    @Test
    void verifyFailsForWhatIsDamagedOrEmpty() throws Exception {
        var file = LoadFile.make(home.resolve("db"), "t", 1).file();
        var damaged = Files.readAllBytes(file);
        Arrays.fill(damaged, 4096, 8192, (byte) 1);
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = database.createStatement()) {
            statement.execute("DELETE FROM t");
        }

        assertEnds(1, "holds no rows", file.toString());
        assertEnds(1, "invalid SQLite data", "file://" + Files.write(file, damaged));
        assertEnds(1, "give a path, s3://", "ftp://127.0.0.1/db");
        assertEnds(2, "usage: rqlited backup verify", "-config");
    }

    @Test
    void verifyFetchesFromTheWebWithTheSumBeside() throws Exception {
        var bytes = Files.readAllBytes(LoadFile.make(home.resolve("db"), "t", 1).file());
        var sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        var web = Http.serve(exchange -> Http.answer(
                exchange,
                exchange.getRequestHeaders().containsKey("Authorization") ? 200 : 403,
                exchange.getRequestURI().getPath().equals("/db") ? bytes : sum.getBytes(UTF_8)));
        try {
            var place = "127.0.0.1:" + web.getAddress().getPort() + "/db";

            assertEnds(0, "ok, " + sum, "http://me:hunter2@" + place);
            assertEnds(1, "answers with status 403", "http://" + place + "?signature=hunter2");
        } finally {
            web.stop(0);
        }
    }

    @Test
    void verifyGoesOnWithAWebServerThatBreaksOffAndIgnoresRanges() throws Exception {
        var bytes = Files.readAllBytes(LoadFile.make(home.resolve("db"), "t", 1).file());
        var answers = new AtomicInteger();
        var web = Http.serve(exchange -> {
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            exchange.sendResponseHeaders(200, bytes.length);
            try (var out = exchange.getResponseBody()) {
                out.write(bytes, 0, Math.min(bytes.length, answers.incrementAndGet() * 400_000));
            }
        });
        try {
            assertEnds(0, "100  t", "http://127.0.0.1:" + web.getAddress().getPort() + "/db?signed");
        } finally {
            web.stop(0);
        }
    }

    private static void assertEnds(int status, String text, String argument) {
        var ended = Rqlited.verify(argument);
        assertThat(ended.said()).contains(text).doesNotContain("hunter2");
        assertThat(ended.status()).isEqualTo(status);
    }
}
