// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.Distribution;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// The shell behind pipes, at a node with users and mutual TLS.
@Timeout(300)
class ShellScriptIT {
    private static Rqlite.Locked locked;
    private static Rqlite admin;

    @TempDir
    static Path folder;

    @BeforeAll
    static void startNode() throws IOException {
        locked = Rqlite.Locked.start(folder);
        admin = locked.as("admin");
    }

    @AfterAll
    static void stopNode() {
        locked.node().close();
    }

    private static String piped(String input) {
        var out = admin.pipe(input).out().replace(locked.node().api(), "");
        var banner =
                "Welcome to the rqlite CLI.\nEnter \".help\" for usage hints.\nConnected to https:// running version ";
        assertThat(out).startsWith(banner);
        return out.substring(out.indexOf('\n', banner.length()) + 1);
    }

    @Test
    void pipedLinesPrintWhatRqlitesShellPrints() throws IOException {
        admin.ok("CREATE TABLE foo (name TEXT, b BLOB, ok BOOLEAN)");
        Files.writeString(folder.resolve("lines.sql"), "-- remark\n\nnonsense\nSELECT name, ok FROM foo\n");

        assertThat(piped("""
                .changes on
                INSERT INTO foo VALUES ('a,<', x'00ff', 1), (NULL, NULL, 0)
                  SELECT * FROM foo;
                .MODE csv
                SELECT * FROM foo
                .mode json
                SELECT name, b FROM foo LIMIT 1
                SELECT 1 WHERE 0
                .mode line
                .output the result.txt
                .read lines.sql
                .show
                .output
                .blobarray on
                SELECT b FROM foo LIMIT 1
                .timer maybe
                .unknown
                .backup
                Quit
                DROP TABLE foo
                """)).isEqualTo("""
                > > 2 rows affected
                last insert ID: 2
                > +-------+-------+-------+
                | name  | b     | ok    |
                +-------+-------+-------+
                | a,<   | AP8=  | true  |
                +-------+-------+-------+
                | <nil> | <nil> | false |
                +-------+-------+-------+
                > > name,b,ok
                "a,<",AP8=,true
                NULL,NULL,false
                > > [
                  {
                    "b": "AP8=",
                    "name": "a,\\u003c"
                  }
                ]
                > []
                > > > >   blobarray: off
                  changes: on
                  consistency: weak
                  forcewrites: off
                  mode: line
                  output: the result.txt
                  timer: off
                > > > b = [0 255]
                > ERR! invalid option 'maybe'. Use 'on' or 'off' (default)
                > Error: near ".": syntax error
                > ERR! please specify an output file for the backup
                > bye~
                """);
        assertThat(folder.resolve("the result.txt"))
                .hasContent(
                        "Error: near \"nonsense\": syntax error\nname = a,<\n  ok = true\n\nname = NULL\n  ok = false");
    }

    @Test
    void theCommandsOfRqlitesShellReachTheNode() {
        admin.ok("CREATE TABLE saved AS SELECT 5 AS a; CREATE INDEX by_a ON saved (a)");

        var out = piped("""
                .backup saved.db
                .dump saved.sql saved, none
                DROP TABLE saved
                .restore saved.sql
                .indexes
                DROP TABLE saved
                .boot saved.sql
                .boot saved.db
                .timer on
                .forcewrites on
                UPDATE saved SET a = 6
                .snapshot
                .reap
                .extensions
                .leader
                .nodes all
                .status store.raft.state
                .expvar http
                .sysdump system.txt
                """);

        assertThat(out)
                .containsOnlyOnce("ERR!")
                .containsSubsequence(
                        "backup file written successfully\n",
                        "SQL text file written successfully\n",
                        "rows affected: 1\nDatabase restored successfully.\n",
                        "| CREATE INDEX by_a ON saved (a)",
                        "ERR! saved.sql is not a valid SQLite file\n",
                        "Node booted successfully.\n",
                        "1 row affected (",
                        "snapshots reaped: 0, WALs checkpointed: 0\n",
                        "\n  leader: true\n",
                        "\n  leader: true\n",
                        "store.raft.state: Leader\n",
                        "http:\n");
        assertThat(admin.run(".dump a.sql saved", ".dump b.sql saved,none").err())
                .startsWith("SQL text file written successfully\nERR! no such table: none");
        assertThat(folder.resolve("system.txt")).content().contains("/readyz\nStatus: 200 OK\n\n[+]node ok");
    }

    @Test
    void aFileStopsAtItsFirstErrorAndCommitsNothingOfItsTransaction() throws IOException {
        Files.writeString(folder.resolve("setup.sql"), """
                CREATE TABLE once (a UNIQUE);\r
                BEGIN;\r
                INSERT INTO once VALUES (1);\r
                INSERT INTO once\r
                  VALUES (1);\r
                COMMIT;\r
                """, StandardCharsets.UTF_16);

        assertThat(admin.run("-f", "setup.sql")).isEqualTo(new Rqlite.Ended(1, "", """
                1 row affected
                setup.sql:4: Error: UNIQUE constraint failed: once.a
                The open transaction was rolled back.
                """));
        assertThat(admin.pipe(
                                "BEGIN; INSERT INTO once VALUES (2)\nROLLBACK\nBEGIN\nINSERT INTO once VALUES (3); END\n.bail on\nwrong\nDELETE FROM once\n")
                        .status())
                .isOne();
        assertThat(admin.run("-m", "csv", ".bail off", "wrong", "SELECT * FROM once"))
                .isEqualTo(new Rqlite.Ended(1, "a\n3\n", "Error: near \"wrong\": syntax error\n"));
    }

    @Test
    void aLiteralKeepsItsLineEndsAndABadByteStopsTheScript() throws IOException {
        Files.writeString(folder.resolve("latin.sql"), "SELECT hex('\r.\r\n') AS a;\nSELECT 'é';", ISO_8859_1);

        var ended = admin.run("-m", "csv", "-f", "latin.sql");

        assertThat(ended.out()).isEqualTo("a\n0D2E0D0A\n");
        assertThat(ended.err()).startsWith("ERR! line 3 is neither UTF-8 nor UTF-16");
    }

    @Test
    void exitCodesTellWhatWentWrong() {
        var closed = "127.0.0.1:" + Ports.free();
        var stranger = Rqlite.at(folder, "https://" + locked.node().api());

        assertThat(stranger.run("--mode", "fancy").status()).isEqualTo(2);
        assertThat(Rqlite.at(folder, closed).pipe(""))
                .isEqualTo(new Rqlite.Ended(
                        3, "ERR! Unable to connect to rqlited at http://" + closed + " - is it running?\n", ""));
        assertThat(stranger.run("SELECT 1").err()).contains("is not trusted", "with -c");
        assertThat(Rqlite.at(folder, locked.node().api()).run("SELECT 1").err()).contains("add -s https");
        assertThat(locked.anonymous().run("-u", "admin:wrong", "SELECT 1").err())
                .startsWith("ERR! unauthorized\n");
        assertThat(locked.as("query")
                        .ok("-H", "https://" + closed, "-a", locked.node().api(), "SELECT 1 AS a"))
                .isEqualTo("a\n1\n");
    }

    @Test
    void anImportThatFailsTellsWhereToGoOn() throws IOException {
        var rows = IntStream.rangeClosed(1, 3000).mapToObj(i -> i + ";" + "x".repeat(500) + "\r\n");
        Files.writeString(folder.resolve("many rows.csv"), "ID;Note\r\n" + rows.collect(Collectors.joining()));

        var failed = admin.run(
                "-m",
                "csv",
                ".bail off",
                "CREATE TABLE notes (id INTEGER PRIMARY KEY, note); INSERT INTO notes VALUES (2900, NULL)",
                "BEGIN",
                ".import 'many rows.csv' notes",
                "ROLLBACK",
                ".import 'many rows.csv' notes",
                "SELECT count(note) AS n FROM notes");

        int count = Integer.parseInt(failed.out().substring(2).strip());
        assertThat(failed.err()).endsWith("""
                ERR! line 2901 is rejected: UNIQUE constraint failed: notes.id
                Imported %d rows, up to the one in line %d, and no later row. To import the rest, add --from-line %d.
                """.formatted(count, count + 1, count + 2));
        assertThat(admin.ok(
                        "DELETE FROM notes WHERE id = 2900",
                        ".import 'many rows.csv' notes --from-line " + (count + 2),
                        "SELECT count(note) AS n FROM notes"))
                .isEqualTo("n\n3000\n");
    }

    @Test
    void valuesSurviveAnExportAndAnImport() {
        var script = new ArrayList<>(List.of("""
                CREATE TABLE source (i INTEGER, r REAL, "a ""t" TEXT, b BLOB);
                INSERT INTO source VALUES (9007199254740993, 0.1 + 0.2, '007', x'00ff'), (-1, 1e300, 'x''00''', x''),
                  (0, 9e999, char(13, 10, 0, 34), NULL), (1, NULL, '', NULL), (2, 3.0, NULL, NULL)"""));
        for (var format : List.of("csv", "tsv", "jsonl")) {
            script.addAll(List.of(".export rows." + format + " source", ".import rows." + format + " " + format));
            script.add("SELECT count(*) AS n FROM (SELECT * FROM source INTERSECT SELECT * FROM " + format + ")");
        }
        script.add(".export --spreadsheet --format csv /dev/stdout SELECT '=1+1' AS f");

        assertThat(admin.ok(script.toArray(String[]::new)))
                .isEqualTo("n\n5\n".repeat(3) + Character.toString(0xfeff) + "f\r\n'=1+1\r\n");
        assertThat(admin.with(".import /dev/stdin piped").pipe("a\n1\n").err())
                .endsWith("Imported 1 row into piped.\n");
    }

    @Test
    void operatorsGetTablesAndTrees() {
        var out = admin.ok(".nodes", ".verify", ".mode box", "EXPLAIN QUERY PLAN SELECT 1 UNION ALL SELECT 2");

        assertThat(out)
                .startsWith("id,role,reachable,lag,api,version\n")
                .contains(",leader,yes,0,https://")
                .endsWith("""
                All nodes have the same data.
                QUERY PLAN
                └─ COMPOUND QUERY
                   ├─ LEFT-MOST SUBQUERY
                   │  └─ SCAN CONSTANT ROW
                   └─ UNION ALL
                      └─ SCAN CONSTANT ROW
                """);
    }

    @Test
    void startsFromBothDistributionsAndWithItsCache() throws IOException {
        var command = new ArrayList<>(admin.command());
        var launcher = Distribution.server().launcher().resolveSibling("rqlite");
        command.set(
                0, Files.createSymbolicLink(folder.resolve("link"), launcher).toString());

        assertThat(new Rqlite(folder, command, admin.variables()).run("-m", "line", "SELECT 1"))
                .isEqualTo(new Rqlite.Ended(0, "1 = 1\n", ""));
        assertThat(admin.withVariable("RQLITE_JAVA_OPTS", "-XX:AOTMode=on").ok("-v"))
                .matches("Version \\S+, commit \\w+, built on \\S+\n");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"box", "column", "json"})
    void aResultMayBeLargerThanTheHeap(String mode) {
        var small = admin.withVariable("RQLITE_JAVA_OPTS", "-Xms24m -Xmn8m -Xmx24m")
                .under("sh", "-c", "\"$@\" | grep -c 'row '", "sh");

        assertThat(small.run("-m", mode, Rqlite.numbers(1_500_000))).isEqualTo(new Rqlite.Ended(0, "1500000\n", ""));
    }

    @Tag("full")
    @Test
    void endsWhenItsOutputIsClosedOrFull() {
        var endless = admin.with("-m", "csv", Rqlite.numbers(-1));

        assertThat(endless.under("bash", "-o", "pipefail", "-c", "\"$@\" | head -n 1", "bash")
                        .run())
                .isEqualTo(new Rqlite.Ended(141, "x,y\n", ""));
        assertThat(endless.under("sh", "-c", "\"$@\" > /dev/full", "sh").run())
                .isEqualTo(new Rqlite.Ended(1, "", "ERR! cannot write the output: No space left on device\n"));
    }

    @Tag("full")
    @Test
    void aSignalOrATimeoutLeavesNothingBehind() throws Exception {
        var exports = Files.createDirectory(folder.resolve("exports"));
        var process = admin.with("BEGIN", ".export exports/all.csv " + Rqlite.ENDLESS)
                .builder()
                .start();
        Eventually.passes(() -> assertThat(admin.ok(".running")).contains("count(*) FROM c"));

        process.toHandle().destroy();

        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(exports).isEmptyDirectory();
        assertThat(admin.with("-t", "8s")
                        .pipe("CREATE TABLE never AS " + Rqlite.ENDLESS)
                        .out())
                .contains("nothing was written");
        Eventually.passes(() -> assertThat(admin.ok(".running")).hasLineCount(1));
    }

    @Tag("full")
    @Test
    void aLargeLoadThatIsRefusedTellsWhy() throws IOException {
        try (var file =
                FileChannel.open(folder.resolve("large.db"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap("SQLite format 3\0".getBytes(UTF_8)));
            file.write(ByteBuffer.allocate(1), 65L << 30); // sparse, and beyond the limit of a load
        }

        assertThat(locked.as("query").run(".restore large.db").err()).startsWith("ERR! unauthorized\n");
        assertThat(admin.run(".restore large.db").err())
                .startsWith("ERR! the upload was cut off, and nothing was loaded");
    }
}
