// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.rqlite.testkit.Eventually;

/// A proxy that lets a number of bytes through, in both directions together, and holds all that comes then.
final class Dam implements AutoCloseable {
    private final ServerSocket door = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicLong left = new AtomicLong(Long.MAX_VALUE);
    private volatile long cut = Long.MAX_VALUE;

    Dam(int target) throws IOException {
        Thread.ofVirtual().start(() -> accept(target));
    }

    String endpoint() {
        return "http://127.0.0.1:" + door.getLocalPort();
    }

    void holdAfter(long bytes) {
        left.set(bytes);
    }

    /// Breaks each connection once it has brought so many bytes from the server.
    void cutEvery(long bytes) {
        cut = bytes;
    }

    void awaitHolding() {
        Eventually.await(Duration.ofSeconds(60), () -> left + " more bytes", () -> left.get() < 0);
    }

    void open() {
        left.set(Long.MAX_VALUE);
    }

    private void accept(int target) {
        try {
            while (true) {
                var client = door.accept();
                var server = new Socket(door.getInetAddress(), target);
                sockets.addAll(List.of(client, server));
                Thread.ofVirtual().start(() -> pass(client, server, Long.MAX_VALUE));
                Thread.ofVirtual().start(() -> pass(server, client, cut));
            }
        } catch (IOException _) { // closed
        }
    }

    private void pass(Socket from, Socket to, long bytesMax) {
        try (from;
                to) {
            var piece = new byte[64 << 10];
            var passed = 0L;
            for (var read = from.getInputStream().read(piece);
                    read > 0;
                    read = from.getInputStream().read(piece)) {
                left.addAndGet(-read);
                if (!Eventually.within(Duration.ofMinutes(5), () -> left.get() >= 0)) return;
                to.getOutputStream().write(piece, 0, read);
                passed += read;
                if (passed >= bytesMax) return;
            }
        } catch (IOException _) { // one side has gone
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
        for (var socket : sockets) socket.close();
        open();
    }
}
