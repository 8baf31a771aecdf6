// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.rqlite.it.cluster.Json;
import org.rqlite.testkit.Eventually;

/// The endpoint of a webhook, on loopback.
final class Receiver implements AutoCloseable {
    final List<String> bodies = new CopyOnWriteArrayList<>(); // that were confirmed
    final AtomicInteger refused = new AtomicInteger();
    volatile IntSupplier status = () -> 200; // 0 for no answer at all
    volatile String authorization;
    private final HttpServer server;

    Receiver() throws IOException {
        this(HttpServer.create());
    }

    Receiver(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    private void receive(HttpExchange exchange) throws IOException {
        var body = exchange.getRequestBody()
                .readNBytes(Integer.parseInt(exchange.getRequestHeaders().getFirst("Content-Length")));
        authorization = exchange.getRequestHeaders().getFirst("Authorization");
        var answer = status.getAsInt();
        if (answer == 200 || answer == 202) bodies.add(new String(body, UTF_8));
        else refused.incrementAndGet();
        if (answer == 0) return;
        exchange.sendResponseHeaders(answer, -1);
        exchange.close();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /// A settings file for this endpoint, with short pauses.
    ///
    /// @param more members, each with a comma before it
    String settings(Path folder, String beforeAddress, String more) throws IOException {
        var json = """
                {"endpoint": "%s%s/", "max_batch_delay": "20ms", "transmit_min_backoff": "50ms"%s}""".formatted(beforeAddress, address(), more);
        return Files.writeString(folder.resolve("cdc.json"), json).toString();
    }

    void await(String text) {
        Eventually.await(
                Duration.ofSeconds(60),
                "the webhook gets " + text,
                () -> bodies.stream().anyMatch(body -> body.contains(text)));
    }

    /// The entries as a consumer has them that drops repeats by their index.
    List<Json> entries() {
        var entries = new TreeMap<Long, Json>();
        for (var body : bodies) {
            for (var entry : Json.parse(body).at("payload").list()) {
                var index = entry.at("index").number();
                if (entries.isEmpty() || index > entries.lastKey()) entries.put(index, entry);
                else assertThat(entry).as("a repeat").isEqualTo(entries.get(index));
            }
        }
        return List.copyOf(entries.values());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
