// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rqlite.it.TestNode;

/// Stands before a node's HTTP API, and hangs up in place of some answers to requests that have a word in them.
public final class LossyProxy implements AutoCloseable {
    private static final Pattern TRANSACTION = Pattern.compile("[A-Z]+ /db/tx[^ &]*");

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger updates = new AtomicInteger();
    private final AtomicInteger dropped = new AtomicInteger();
    private final TestNode node;
    private final int every;
    private final AtomicReference<@Nullable Loss> next = new AtomicReference<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private volatile boolean hidesKeys;

    private record Loss(String word, boolean arrives, Runnable meanwhile) {}

    /// @param every which answers to requests with `UPDATE` are dropped, such as each fifth
    LossyProxy(TestNode node, int every) throws IOException {
        this.node = node;
        this.every = every;
        Thread.ofVirtual().start(this::accept);
    }

    /// One that drops only what it is told to.
    public LossyProxy(TestNode node) throws IOException {
        this(node, Integer.MAX_VALUE);
    }

    /// Drops the answer to the next request that has the word, and acts before the client notices.
    public void dropAnswer(String word, Runnable meanwhile) {
        next.set(new Loss(word, true, meanwhile));
    }

    /// Drops the next request that has the word, and acts before the client notices.
    void dropRequest(String word, Runnable meanwhile) {
        next.set(new Loss(word, false, meanwhile));
    }

    /// The method and the target of each request to `/db/tx` so far, with `ID` for the transaction.
    List<String> transactionRequests() {
        return List.copyOf(requests);
    }

    private boolean passes(String request, AtomicReference<@Nullable Runnable> drop) {
        var line = TRANSACTION.matcher(request);
        if (line.lookingAt()) requests.add(line.group().replaceFirst("tx/\\w+", "tx/ID"));
        if (request.contains("UPDATE")) drop.set(updates.incrementAndGet() % every == 0 ? () -> {} : null);
        var loss = next.get();
        if (loss == null || !request.contains(loss.word()) || !next.compareAndSet(loss, null)) return true;
        if (loss.arrives()) drop.set(loss.meanwhile());
        else lose(loss.meanwhile());
        return loss.arrives();
    }

    private void lose(Runnable meanwhile) {
        dropped.incrementAndGet();
        meanwhile.run();
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    public int dropped() {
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
            var drop = new AtomicReference<@Nullable Runnable>();
            Thread.ofVirtual()
                    .start(() -> pump(client, upstream, request -> {
                        if (!passes(request, drop)) return Optional.empty();
                        return Optional.of(hidesKeys ? request.replace("Idempotency-Key", "Hidden-Key") : request);
                    }));
            pump(upstream, client, answer -> {
                var meanwhile = drop.get();
                if (meanwhile == null) return Optional.of(answer);
                lose(meanwhile);
                return Optional.empty();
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
        hangUp();
    }

    /// Closes the connections that are open now.
    void hangUp() {
        try {
            for (var socket : sockets) socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
