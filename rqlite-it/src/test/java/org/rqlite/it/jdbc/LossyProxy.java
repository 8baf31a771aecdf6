// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.rqlite.it.TestNode;

/// Stands before a node's HTTP API, and hangs up in place of some answers to requests that have `UPDATE` in them.
final class LossyProxy implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger updates = new AtomicInteger();
    private final AtomicInteger dropped = new AtomicInteger();
    private final TestNode node;
    private final int every;
    private volatile boolean hidesKeys;

    /// @param every which of these answers are dropped, such as each fifth
    LossyProxy(TestNode node, int every) throws IOException {
        this.node = node;
        this.every = every;
        Thread.ofVirtual().start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    int dropped() {
        return dropped.get();
    }

    /// From now on the node sees no idempotency keys.
    void hideKeys() {
        hidesKeys = true;
    }

    private void accept() {
        try {
            while (true) {
                var client = server.accept();
                sockets.add(client);
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException _) {
            // closed
        }
    }

    private void serve(Socket client) {
        try (client;
                var upstream = new Socket(server.getInetAddress(), node.httpPort())) {
            var drop = new AtomicBoolean();
            Thread.ofVirtual()
                    .start(() -> pump(client, upstream, request -> {
                        if (request.contains("UPDATE")) drop.set(updates.incrementAndGet() % every == 0);
                        return Optional.of(hidesKeys ? request.replace("Idempotency-Key", "Hidden-Key") : request);
                    }));
            pump(upstream, client, answer -> {
                if (drop.get()) dropped.incrementAndGet();
                return drop.get() ? Optional.empty() : Optional.of(answer);
            });
        } catch (IOException _) {
            // the node is down, and the client sees its connection closed
        } finally {
            sockets.remove(client);
        }
    }

    private static void pump(Socket from, Socket to, Function<String, Optional<String>> filter) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var buffer = new byte[65_536];
            for (var count = from.getInputStream().read(buffer);
                    count > 0;
                    count = from.getInputStream().read(buffer)) {
                var passed = filter.apply(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                if (passed.isEmpty()) return;
                to.getOutputStream().write(passed.get().getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException _) {
            // one side has gone
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (var socket : sockets) socket.close();
    }
}
