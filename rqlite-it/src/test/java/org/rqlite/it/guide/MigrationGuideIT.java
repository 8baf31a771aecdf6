// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.fault.Command;

/// The commands of `docs/operating/migration.md` and `backup.md`, as written; the first on what rqlite leaves and
/// answers.
@Tag("full")
class MigrationGuideIT {
    private static final List<List<String>> ROWS = List.of(List.of("fiona"), List.of("sinead"));

    @TempDir
    Path home;

    private TestNode node;

    @BeforeEach
    void place() {
        node = new TestNode("1", home);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aNodeLeavesTheDirectoryOfRqliteAsItIs() throws Exception {
        RqliteFolder.make(node.data());
        var before = names(node.data());

        assertThat(node.launch().awaitExit()).isEqualTo(1);

        assertThat(node.log())
                .contains("failed to open store: " + node.data() + " is a data directory of rqlite, ")
                .endsWith("run: rqlited recover -from " + node.data() + "/db.sqlite " + node.data() + "\n");
        assertThat(names(node.data())).isEqualTo(before);
    }

    @Test
    void aStoppedNodesDatabaseIsTakenOverInItsPlace() throws Exception {
        RqliteFolder.make(node.data());

        type("From a stopped node, in its place", Map.of("DATA", node.data().toString(), "ID", node.id()));

        node.start();
        assertThat(node.client().query("SELECT name FROM foo")).isEqualTo(ROWS);
        assertThat(names(node.data().resolve("replaced-1")))
                .contains("raft.db", "raft", "wsnapshots", "db.sqlite", "db.sqlite-wal");

        // as a node was that served an empty database there
        node.terminate();
        Files.copy(node.data().resolve("replaced-1/raft.db"), node.data().resolve("raft.db"));
        node.launch().awaitLog("[WARN] " + node.data() + " is a data directory of rqlite, ");
    }

    @Test
    void aRunningClustersDatabaseIsCopied() throws Exception {
        var rqlite = home.resolve("rqlite");
        RqliteFolder.make(rqlite);
        node.start();
        var old = serving(rqlite);
        try {
            var from = "127.0.0.1:" + old.getAddress().getPort();
            for (var time = 0; time < 2; time++) { // the rehearsal and the day itself
                type("From a running cluster, with little downtime", Map.of("OLD", from, "NEW", node.api()));
                assertThat(node.client().query("SELECT name FROM foo")).isEqualTo(ROWS);
            }
            node.awaitLog("[store] ").awaitLog("load done, bytes=8192 time=");
        } finally {
            old.stop(0);
        }
    }

    @Test
    void aBackupIsRestoredAndARefusalIsExplained() throws Exception {
        var client = node.start().client();
        client.execute("CREATE TABLE foo (id INTEGER PRIMARY KEY, name TEXT)");
        client.execute("INSERT INTO foo(name) VALUES('fiona'), ('sinead')");
        // where documents have a node
        var port = node.api().replaceFirst(".*:", "");
        Files.writeString(home.resolve(".curlrc"), "connect-to = \"localhost:4001:127.0.0.1:" + port + "\"\n");
        var blocks = Guide.blocks("operating/backup.md").stream()
                .filter(block -> Set.of("A copy by hand", "Restoring").contains(block.heading()))
                .toList();
        var environment = Map.of("CURL_HOME", home.toString());

        assertThat(typed(blocks.getFirst(), environment).status()).isZero();
        client.execute("DELETE FROM foo");
        assertThat(typed(blocks.get(1), environment)).isEqualTo(new Command.Ended(0, "{\"results\":[]}"));
        assertThat(client.query("SELECT name FROM foo")).isEqualTo(ROWS);

        var backup = home.resolve("backup.sqlite");
        Files.write(backup, Arrays.copyOf(Files.readAllBytes(backup), 5000));
        var refused = typed(blocks.get(1), environment);
        assertThat(refused.status()).isEqualTo(22);
        assertThat(refused.said()).contains("invalid SQLite data: ");
    }

    /// Answers as rqlite does: its main file, marked for a write-ahead log, which was folded in before.
    private static HttpServer serving(Path rqlite) throws IOException, SQLException {
        var whole = RqliteFolder.backup(rqlite);
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/db/backup", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/octet-stream");
            exchange.sendResponseHeaders(200, Files.size(whole));
            try (var body = exchange.getResponseBody()) {
                Files.copy(whole, body);
            }
        });
        server.start();
        return server;
    }

    private void type(String heading, Map<String, String> environment) {
        var block = Guide.blocks("operating/migration.md").stream()
                .filter(found -> found.heading().equals(heading))
                .findFirst()
                .orElseThrow();
        var ended = typed(block, environment);
        assertThat(ended.status()).as(ended.said()).isZero();
    }

    private Command.Ended typed(Guide.Block block, Map<String, String> environment) {
        var all = new TreeMap<>(environment);
        all.put("PATH", TestNode.launcher().getParent() + ":" + System.getenv("PATH"));
        // without the figures that curl shows while it works
        var script = "set -e; cd " + home + "\n" + block.text().replace("curl ", "curl -sS ");
        return Command.ended(Duration.ofSeconds(60), all, List.of("bash", "-c", script));
    }

    private static Set<String> names(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return new TreeSet<>(
                    files.map(file -> file.getFileName().toString()).toList());
        }
    }
}
