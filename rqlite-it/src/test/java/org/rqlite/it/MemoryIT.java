// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Eventually;

/// Large answers and hostile bodies on a small heap (I10).
@Tag("full")
class MemoryIT {
    private static final int LARGE = 200 << 20;

    private static final int LEAST_MEGABYTES = 512;

    @TempDir
    Path temp;

    @Test
    void streamsAnAnswerOf200MegabytesOnAHeapOf160() throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx160m")) {
            var sql = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2100)"
                    + " SELECT i, hex(zeroblob(50000)) FROM n";

            long read = 0;
            var buffer = new byte[1 << 16];
            var last = 0;
            try (var answer = node.client().stream(sql)) {
                for (int count; (count = answer.read(buffer)) > 0; read += count) last = buffer[count - 1];
            }

            assertThat(read).isGreaterThan(LARGE);
            assertThat((char) last).isIn('}', '\n');
            assertServes(node);
        }
    }

    @Test
    void refusesAChunkOf200MegabytesOnAHeapOf160I10() throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx160m")) {
            sendOneChunk(node, "/db/execute");

            assertServes(node);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/db/execute", "/db/query", "/db/request", "/status", "/no/such/route"})
    void survivesAChunkOf200MegabytesOnAHeapOf96I10(String path) throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx96m")) {
            for (var times = 0; times < 2; times++) sendOneChunk(node, path);

            assertServes(node);
        }
    }

    /// SQLite's memory is none of the heap: what counts is the process's.
    @Test
    void aLargeDistinctIsSortedOnTheDisk() throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx96m")) {
            assertServes(node);
            var before = mostMemoryMegabytes(node);

            var rows = node.client()
                    .query("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 400000)"
                            + " SELECT count(*) FROM (SELECT DISTINCT hex(zeroblob(500)) || i FROM n)");

            assertThat(rows).isEqualTo(List.of(List.of("400000")));
            assertThat(mostMemoryMegabytes(node) - before).isLessThan(100); // of 400
        }
    }

    @Test
    void anAggregateWithoutAnEndIsStoppedAndItsMemoryGoesBack() throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx96m")) {
            assertServes(node);
            var before = memoryMegabytes(node, "VmRSS:");
            // three, because SQLite itself drops a text that outgrows 2 GB
            var sql = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
                    + " SELECT json_group_array(v), json_group_array(v || 1), json_group_array(v || 2)"
                    + " FROM (SELECT hex(zeroblob(50000)) AS v FROM n)";

            for (var times = 0; times < 2; times++) {
                assertThat(node.client().send("/db/query", "[\"" + sql + "\"]").body())
                        .contains("stopped: the statement needs more than");
            }

            assertThat(mostMemoryMegabytes(node) - before).isLessThan(2048 + 256);
            assertThat(memoryMegabytes(node, "VmRSS:") - before).isLessThan(128);
            assertServes(node);
        }
    }

    @Test
    void aValueLargerThanTheHeapFailsItsRead() {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx96m")) {
            assertThat(node.client()
                            .send("/db/query", "[\"SELECT zeroblob(120000000)\"]")
                            .body())
                    .contains("string or blob too big: this node reads values of up to");

            assertServes(node);
        }
    }

    /// The euro sign doubles the size of a text in Java.
    @ParameterizedTest
    @ValueSource(strings = {"x", "€"})
    void theSmallestNodeRefusesToLoadAStatementWithoutAnEndI10(String character) throws Exception {
        var packed = new ByteArrayOutputStream();
        try (var text = new OutputStreamWriter(new GZIPOutputStream(packed), UTF_8)) {
            text.write("SELECT '");
            for (var i = 0; i < 70_000; i++) text.write(character + "x".repeat(1023));
        }
        try (var node = new TestNode(temp.resolve("data")).start("-XX:MaxRAM=" + LEAST_MEGABYTES + "m");
                var http = HttpClient.newHttpClient()) {
            var load = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + "/db/load"))
                    .POST(BodyPublishers.ofByteArray(packed.toByteArray()));

            assertThat(http.send(load.build(), BodyHandlers.ofString()).body())
                    .contains("line 1 has more than 12 MB: load the database as a file, or give all nodes more memory");
            assertServes(node);
        }
    }

    /// Entries live long enough to reach the old generation, which has room for all of these.
    @Test
    void deadLogEntriesDoNotFillALargeHeap() throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx2g")) {
            node.execute("CREATE TABLE t (k PRIMARY KEY, v)");
            var before = mostMemoryMegabytes(node);
            var write = "[[\"REPLACE INTO t VALUES (1, length(?))\", \"" + "x".repeat(500_000) + "\"]]";

            for (var times = 0; times < 1000; times++) {
                assertThat(node.client().send("/db/execute", write).body()).contains("rows_affected");
            }

            assertThat(mostMemoryMegabytes(node) - before).isLessThan(250); // of 500
        }
    }

    @Test
    void memoryIsGivenBackAfterTheLargestRequest() {
        try (var node = new TestNode(temp.resolve("data")).start("-Xmx2g")) {
            node.execute("CREATE TABLE t (a)");
            var row = "[\"INSERT INTO t VALUES (length(?))\", \"" + "x".repeat(1000) + "\"]";
            var body = "[" + String.join(",", Collections.nCopies(60_000, row)) + "]";

            assertThat(node.client().send("/db/execute", body).body()).contains("\"last_insert_id\":60000");

            Eventually.await(
                    Duration.ofMinutes(1), "memory is given back", () -> memoryMegabytes(node, "VmRSS:") < 400);
        }
    }

    /// What `docs/operating/container.md` calls the least.
    @Test
    void halfAGigabyteIsEnoughToServeBackUpAndLoad() throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-XX:MaxRAM=" + LEAST_MEGABYTES + "m");
                var http = HttpClient.newHttpClient()) {
            node.execute("CREATE TABLE big(x)");
            node.client()
                    .execute("INSERT INTO big WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
                            + " WHERE i < 60000) SELECT hex(randomblob(500)) FROM n");
            var api = "http://127.0.0.1:" + node.httpPort() + "/db/";
            for (var form : new String[] {"sql", "binary"}) {
                var file = temp.resolve(form);
                var backup = HttpRequest.newBuilder(URI.create(api + "backup?fmt=" + form));
                assertThat(http.send(backup.build(), BodyHandlers.ofFile(file)).statusCode())
                        .isEqualTo(200);
                node.execute("DROP TABLE big");

                var load = HttpRequest.newBuilder(URI.create(api + "load")).POST(BodyPublishers.ofFile(file));
                assertThat(http.send(load.build(), BodyHandlers.ofString()).body())
                        .doesNotContain("error")
                        .contains("results");
                assertThat(node.client().query("SELECT count(*) FROM big")).isEqualTo(List.of(List.of("60000")));
            }
            var most = mostMemoryMegabytes(node);
            System.out.println("smallest node: peak_megabytes=" + most);
            assertThat(most).isLessThan(LEAST_MEGABYTES);
        }
    }

    private static long mostMemoryMegabytes(TestNode node) {
        return memoryMegabytes(node, "VmHWM:");
    }

    private static long memoryMegabytes(TestNode node, String key) {
        try (var lines = Files.lines(Path.of("/proc/" + node.pid() + "/status"))) {
            var most = lines.filter(line -> line.startsWith(key)).findFirst().orElseThrow();
            return Long.parseLong(most.replaceAll("\\D", "")) / 1024;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertServes(TestNode node) {
        assertThat(node.alive()).isTrue();
        assertThat(node.client().query("SELECT 1")).isEqualTo(List.of(List.of("1")));
        node.execute("CREATE TABLE IF NOT EXISTS after (a)");
    }

    /// Sends until the node hangs up; whatever it answers, it must not be a success.
    private static void sendOneChunk(TestNode node, String path) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort())) {
            socket.setSoTimeout((int) Duration.ofSeconds(30).toMillis());
            var head = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                    + "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(LARGE) + "\r\n";
            var out = socket.getOutputStream();
            var spaces = new byte[1 << 16];
            Arrays.fill(spaces, (byte) ' ');
            try {
                out.write(head.getBytes(US_ASCII));
                for (var sent = 0; sent < LARGE; sent += spaces.length) out.write(spaces);
                out.write("\r\n0\r\n\r\n".getBytes(US_ASCII));
            } catch (IOException _) {
                // hung up before the end: that is a refusal
            }
            assertThat(statusLine(socket)).doesNotStartWith("HTTP/1.1 2");
        }
    }

    private static String statusLine(Socket socket) {
        try {
            var bytes = socket.getInputStream().readNBytes(12);
            return new String(bytes, US_ASCII);
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the node neither answers nor hangs up", e);
        } catch (IOException _) {
            return "reset";
        }
    }
}
