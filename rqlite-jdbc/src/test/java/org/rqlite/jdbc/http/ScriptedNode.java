// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// Answers calls as a test tells it, for what a real cluster does only rarely. It greets and shows signs of life.
final class ScriptedNode implements AutoCloseable {
    static final String HANG_UP = "";
    static final String SILENCE = "silence";

    /// The calls that have come, each with its head and body.
    final List<String> calls = new CopyOnWriteArrayList<>();
    final AtomicInteger stops = new AtomicInteger();
    final AtomicInteger greetings = new AtomicInteger();
    volatile String greeting = ok("[]");
    volatile boolean frozen;
    /// What it says to the request to stop with this number.
    volatile Function<Integer, String> onStop = number -> http(404, "");

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<String> script;
    private volatile Socket waiting;

    /// @param script the responses to the calls; the last is repeated
    ScriptedNode(String... script) throws IOException {
        this.script = List.of(script);
        start(() -> {
            while (true) {
                var socket = server.accept();
                sockets.add(socket);
                start(() -> serve(socket));
            }
        });
    }

    static String http(int status, String body) {
        return "HTTP/1.1 " + status + " X\r\nX-Rqlite-Version: v1\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body;
    }

    static String ok(String results) {
        return http(200, "{\"results\":" + results + ",\"index\":7}");
    }

    static String failure(int status, String code) {
        return http(status, "{\"error\":\"it is " + code + "\",\"code\":\"" + code + "\",\"index\":5}");
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    List<String> keys() {
        return calls.stream()
                .map(call -> call.replaceFirst("(?s).*Idempotency-Key: \\w+\\.(\\S+).*", "$1"))
                .toList();
    }

    /// Answers the call that has met with silence.
    void answer(String response) {
        try {
            waiting.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void start(Callable<?> work) {
        var thread = new Thread(new FutureTask<>(work));
        thread.setDaemon(true);
        thread.start();
    }

    private boolean serve(Socket socket) throws IOException {
        var in = new BufferedInputStream(socket.getInputStream());
        while (true) {
            var head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                var next = in.read();
                if (next < 0 || frozen) return false;
                head.append((char) next);
            }
            var length = Integer.parseInt(head.toString().replaceFirst("(?s).*Content-Length: (\\d+).*", "$1"));
            var response = respond(head + new String(in.readNBytes(length), StandardCharsets.UTF_8), socket);
            if (response.equals(SILENCE)) continue;
            socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
            if (response.isEmpty() || response.contains("Connection: close")) socket.close();
        }
    }

    private String respond(String request, Socket socket) {
        if (request.startsWith("OPTIONS")) return http(200, "");
        if (request.startsWith("DELETE")) return onStop.apply(stops.incrementAndGet());
        if (request.endsWith("[]}")) {
            greetings.incrementAndGet();
            return greeting;
        }
        waiting = socket;
        calls.add(request);
        return script.get(Math.min(calls.size(), script.size()) - 1);
    }

    void closeConnections() throws IOException {
        for (var socket : sockets) socket.close();
    }

    @Override
    public void close() throws IOException {
        server.close();
        closeConnections();
    }
}
