// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.Database;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.http.RawClient;
import org.rqlite.http.RawHttp2;
import org.rqlite.http.TestNode;
import org.rqlite.testkit.Eventually;

/// A client that hangs up while its request runs (H8).
class ClientWatchTest {
    private final CountDownLatch running = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private TestNode node;

    @BeforeEach
    void start() {
        node = TestNode.start();
        node.database.set(lasting());
    }

    @AfterEach
    void stop() {
        mayEnd.countDown();
        node.close();
    }

    @Test
    void aReadWhoseClientHangsUpIsEndedH8() throws Exception {
        try (var client = new RawClient(node.address())) {
            client.send(RawClient.post("/db/query", "[\"SELECT\"]"));
            assertThat(running.await(10, TimeUnit.SECONDS)).isTrue();
        }

        assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(RawClient.exchange(node.address(), RawClient.get("/readyz")).status())
                .isEqualTo(200);
        assertThat(node.halts).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/db/execute", "/db/request", "/db/load"})
    void aLongWriteWhoseClientHangsUpIsInterrupted(String path) throws Exception {
        try (var client = new RawClient(node.address())) {
            client.send(RawClient.post(path, "[\"INSERT\"]"));
            assertThat(running.await(10, TimeUnit.SECONDS)).isTrue();
        }

        assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aTextThatIsLoadedInPartsIsInterruptedToo() throws Exception {
        node.load.set(() -> {
            running.countDown();
            while (!Thread.interrupted()) LockSupport.park();
            interrupted.countDown();
            return Served.LOCALLY;
        });
        try (var client = new RawClient(node.address())) {
            client.send(RawClient.post("/db/load", "SELECT 1;".repeat(150_000)));
            assertThat(running.await(10, TimeUnit.SECONDS)).isTrue();
        }

        assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Tag("alone")
    @Test
    void aShortWriteIsAnsweredAfterItsClientHasHalfClosed() throws IOException {
        mayEnd.countDown();
        try (var socket = new Socket(node.address().getAddress(), node.address().getPort())) {
            socket.getOutputStream()
                    .write(RawClient.post("/db/execute", "[\"INSERT\"]").getBytes(UTF_8));
            socket.shutdownOutput();

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWatchedConnectionServesTheNextRequest(boolean pipelined) throws IOException {
        node.database.set((request, sink) -> {
            // the watch begins meanwhile, unless the machine is busy
            if (request.kind() == Request.Kind.EXECUTE) Eventually.pause(Duration.ofMillis(1500));
            return answered(sink);
        });
        var next = RawClient.post("/db/query", "[\"SELECT\"]");

        try (var client = new RawClient(node.address())) {
            client.send(RawClient.post("/db/execute", "[\"INSERT\"]") + (pipelined ? next : ""));
            assertThat(client.answer().headers()).doesNotContainKey("connection");
            if (!pipelined) client.send(next);

            assertThat(client.answer().status()).isEqualTo(200);
        }
        assertThat(node.requests).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/db/query", "/db/execute"})
    void aResetStreamIsInterruptedAndItsConnectionGoesOn(String path) throws Exception {
        try (var client = new RawHttp2(node.address())) {
            var stream = client.request("POST", path, "[\"S\"]".getBytes(UTF_8));
            assertThat(running.await(10, TimeUnit.SECONDS)).isTrue();
            var other = client.request("POST", "/db/query", "[\"T\"]".getBytes(UTF_8));
            Eventually.await(() -> node.requests.size() == 2);

            client.frame(RawHttp2.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});

            assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
            Eventually.pause(Duration.ofMillis(100)); // in which the interrupted exchange ends
            mayEnd.countDown();
            assertThat(client.answer(other).body()).isEqualTo("{\"results\":[{}]}");
        }
    }

    @Tag("full")
    @Test
    void aStreamThatIsResetWithinALongAnswerLeavesItsConnectionOpen() throws Exception {
        node.database.set((request, sink) -> {
            try {
                sink.failed(1, "x".repeat(1100 * 1024)); // more than is held back
                return lasting().run(request, sink);
            } finally {
                interrupted.countDown();
            }
        });
        try (var client = new RawHttp2(node.address())) {
            // a window for the connection, so that only the stream stands still
            client.frame(8, 0, 0, new byte[] {0, 64, 0, 0});
            client.grantNothing();
            var stream = client.request("POST", "/db/query", "[\"S\"]".getBytes(UTF_8));
            client.payloadOfNext(RawHttp2.DATA);

            client.frame(RawHttp2.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});

            assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
            Eventually.pause(Duration.ofMillis(100)); // in which the interrupted exchange ends
            client.request("GET", "/nothing", new byte[0]);
            assertThat(client.payloadOfNext(RawHttp2.HEADERS).hasRemaining()).isTrue();
        }
    }

    @Tag("alone")
    @Test
    void shortReadsShareAConnection() throws IOException {
        mayEnd.countDown();
        try (var client = new RawClient(node.address())) {
            for (var n = 0; n < 20; n++) {
                client.send(RawClient.post("/db/query", "[\"SELECT\"]"));
                assertThat(client.answer().headers()).doesNotContainKey("connection");
            }
        }
        assertThat(node.requests).hasSize(20);
    }

    /// Runs until it may end, or is interrupted.
    private Database lasting() {
        return (_, sink) -> {
            running.countDown();
            try {
                assertThat(mayEnd.await(20, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException _) {
                interrupted.countDown();
                Thread.currentThread().interrupt();
                throw new CommitUnknownException("interrupted");
            }
            return answered(sink);
        };
    }

    private static Served answered(ResultSink sink) {
        sink.executed(0, 0, 0);
        return Served.LOCALLY;
    }
}
