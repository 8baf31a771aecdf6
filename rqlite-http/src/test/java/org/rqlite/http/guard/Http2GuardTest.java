// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.rqlite.api.Column;
import org.rqlite.api.Served;
import org.rqlite.http.Deadline;
import org.rqlite.http.RawHttp2;
import org.rqlite.http.TestNode;
import org.rqlite.http.result.Cells;
import org.rqlite.testkit.Elapsed;
import org.rqlite.testkit.Eventually;

/// What `GuardTest` claims of HTTP/1.1, of HTTP/2.
@Execution(ExecutionMode.CONCURRENT)
class Http2GuardTest {
    private static final byte[] NOTHING = new byte[0];
    private static final Duration STEP = Duration.ofMillis(150);
    private static final Duration PATIENCE = Duration.ofSeconds(5); // for steps that are a tenth of it
    private static final Duration HURRY = Duration.ofSeconds(5);

    @Test
    void closesAConnectionOnWhichNothingIsAsked() throws IOException {
        try (var node = Deadline.HEAD.alone()) {
            assertThat(closing(node, _ -> {})).isGreaterThan(Deadline.SHORT.dividedBy(2));
        }
    }

    @Test
    void closesAConnectionWhoseHeadDoesNotEnd() throws IOException {
        try (var node = Deadline.HEAD.alone()) {
            assertThat(closing(node, client -> {
                        // Acknowledging these in the middle of a head would be an error that ends the connection at
                        // once.
                        client.payloadOfNext(RawHttp2.SETTINGS);
                        client.frame(RawHttp2.HEADERS, 0, 1, new byte[] {0, 1, 'a', 1, 'b'});
                    }))
                    .isGreaterThan(Deadline.SHORT.dividedBy(2));
        }
    }

    @Test
    void closesAConnectionOneOfWhoseBodiesStalls() throws IOException {
        try (var node = Deadline.STALL.alone()) {
            assertThat(closing(node, client -> {
                        var stream = client.begin("POST", "/db/execute", 0, Map.of());
                        client.data(stream, json("[\"a"), false);
                    }))
                    .isGreaterThan(Deadline.SHORT.dividedBy(2));
            assertThat(node.requests).isEmpty();
        }
    }

    @Test
    void letsASlowBodyComeThatMoves() throws IOException {
        try (var node = Deadline.STALL.of(PATIENCE);
                var client = new RawHttp2(node.address())) {
            var stream = client.begin("POST", "/db/execute", 0, Map.of());
            var body = "[\"INSERT\"  ]";
            for (var i = 0; i < body.length(); i++) {
                Eventually.pause(PATIENCE.dividedBy(10));
                client.data(stream, json(body.substring(i, i + 1)), false);
            }
            client.data(stream, NOTHING, true);

            assertThat(client.answer(stream).status()).isEqualTo(200);
        }
    }

    @Test
    void boundsAMovingBodyInAll() throws IOException {
        try (var node = Deadline.BODY.alone();
                var client = new RawHttp2(node.address())) {
            var stream = client.begin("POST", "/db/execute", 0, Map.of());
            var end = System.nanoTime() + Deadline.STRUCK_MAX.toNanos();
            assertThatThrownBy(() -> {
                        while (System.nanoTime() - end < 0) {
                            Eventually.pause(STEP);
                            client.data(stream, json("x"), false);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void neverTellsAClientThatAWriteMayBeSentAgainH14() throws IOException {
        try (var node = Deadline.none();
                var client = new RawHttp2(node.address())) {
            var stream = client.request("POST", "/db/execute", json("[\"INSERT\"]"));
            assertThat(client.answer(stream).status()).isEqualTo(200);

            client.frame(RawHttp2.DATA, 0, 2, NOTHING); // of no exchange

            assertThat(client.payloadOfNext(RawHttp2.GO_AWAY).getInt()).isGreaterThanOrEqualTo(stream);
        }
    }

    @Test
    void bearsMoreExchangesThanItAnnouncesH14() throws IOException {
        try (var node = Deadline.none();
                var client = new RawHttp2(node.address())) {
            var settings = client.payloadOfNext(RawHttp2.SETTINGS);
            while (settings.getShort() != 3) settings.getInt();
            assertThat(settings.getInt()).isEqualTo(100);

            for (var open = 0; open < 100; open++) client.begin("POST", "/db/execute", 0, Map.of());

            assertThat(client.answer(client.request("GET", "/readyz", NOTHING)).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void closesAnIdleConnection() throws IOException {
        try (var node = Deadline.IDLE.alone()) {
            assertThat(closing(node, client -> client.answer(client.request("GET", "/readyz", NOTHING))))
                    .isGreaterThan(Deadline.SHORT.dividedBy(2));
        }
    }

    @Test
    void aBodyThatNobodyReadsMayGoOnForASecond() throws IOException {
        try (var node = Deadline.none()) {
            assertThat(closing(node, client -> {
                        var stream = client.begin("POST", "/nonsense", 0, Map.of());
                        client.data(stream, json("x"), false);
                        assertThat(client.answer(stream).status()).isEqualTo(404);
                    }))
                    .isGreaterThan(Duration.ofMillis(500));
        }
    }

    @Test
    void doesNotHurryTheServerOnceTheBodyIsThere() throws IOException {
        try (var node = Deadline.HEAD.spared(HURRY)) {
            node.database.set((_, sink) -> {
                Eventually.pause(HURRY.multipliedBy(2));
                sink.executed(1, 1, 0);
                return Served.LOCALLY;
            });
            try (var client = new RawHttp2(node.address())) {
                assertThat(client.answer(client.request("POST", "/db/execute", json("[\"slow\"]")))
                                .status())
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void givesUpAClientThatTakesNothing() throws Exception {
        try (var node = Deadline.WRITE.alone()) {
            var ended = new CompletableFuture<Boolean>();
            node.database.set((_, sink) -> {
                try {
                    sink.columns(List.of(new Column("c", "text")));
                    while (true) sink.row(Cells.of("x".repeat(10_000)));
                } finally {
                    ended.complete(true);
                }
            });
            try (var client = new RawHttp2(node.address())) {
                client.grantNothing();
                client.request("POST", "/db/query", json("[\"S\"]"));

                assertThat(ended.get(30, TimeUnit.SECONDS)).isTrue();
            }
        }
    }

    @Test
    void aReadWhoseClientHangsUpEnds() throws Exception {
        try (var node = Deadline.none()) {
            var begun = new CountDownLatch(1);
            var ended = new CompletableFuture<String>();
            node.database.set((_, _) -> {
                begun.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException _) {
                    ended.complete("interrupted");
                }
                return Served.LOCALLY;
            });
            try (var client = new RawHttp2(node.address())) {
                client.request("POST", "/db/query", json("[\"S\"]"));
                assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
            }

            assertThat(ended.get(20, TimeUnit.SECONDS)).isEqualTo("interrupted");
        }
    }

    @Test
    void aWriteWhoseClientHangsUpGoesOnForASecond() throws Exception {
        try (var node = Deadline.none()) {
            var begun = new CountDownLatch(1);
            var ended = new CompletableFuture<Long>();
            node.database.set((_, _) -> {
                begun.countDown();
                while (!Thread.interrupted()) LockSupport.park();
                ended.complete(System.nanoTime());
                return Served.LOCALLY;
            });
            var sent = System.nanoTime();
            try (var client = new RawHttp2(node.address())) {
                client.request("POST", "/db/execute", json("[\"INSERT\"]"));
                assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
            }

            // a lower bound, which a busy machine cannot break
            assertThat(ended.get(20, TimeUnit.SECONDS) - sent).isGreaterThan(TimeUnit.SECONDS.toNanos(1));
        }
    }

    /// A body that breaks off is never taken for a whole one, however it does.
    @Test
    void aBodyThatBreaksOffIsNotCarriedOut() throws IOException {
        try (var node = Deadline.none()) {
            try (var client = new RawHttp2(node.address())) {
                var stream = client.begin("POST", "/db/execute", 0, Map.of());
                client.data(stream, json("\"INSERT\""), false); // is JSON as far as it goes
            }
            try (var client = new RawHttp2(node.address())) {
                var stream = client.begin("POST", "/db/execute", 0, Map.of());
                client.data(stream, json("[\"INSERT\"]"), false);
                client.frame(RawHttp2.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});
                var shorter = client.begin("POST", "/db/execute", 0, Map.of("content-length", "20"));
                client.data(shorter, json("[\"INSERT\"]"), true);

                assertThatThrownBy(() -> client.answer(shorter)).isInstanceOf(EOFException.class);
                assertThat(client.answer(client.request("GET", "/readyz", NOTHING))
                                .status())
                        .isEqualTo(200);
            }

            assertThat(node.requests).isEmpty();
        }
    }

    @Tag("alone")
    @Test
    void stopsAtOnceWithIdleConnections() throws IOException {
        var node = Deadline.none();
        try (var idle = new RawHttp2(node.address());
                var used = new RawHttp2(node.address())) {
            used.answer(used.request("GET", "/readyz", NOTHING));

            assertThat(Elapsed.of(node::close)).isLessThan(Deadline.STRUCK_MAX);
            idle.awaitClose();
            used.awaitClose();
        }
    }

    private interface Ask {
        void of(RawHttp2 client) throws IOException;
    }

    /// How long the server bears a client that asks something and then nothing.
    private static Duration closing(TestNode node, Ask ask) throws IOException {
        return Elapsed.of(() -> {
            try (var client = new RawHttp2(node.address())) {
                ask.of(client);
                client.awaitClose();
            }
        });
    }

    private static byte[] json(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
