// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;

/// The shell's connection to a cluster. It greets each node before it uses it, to learn what the node can do.
public final class Client {
    private static final Duration GREETING_MAX = Duration.ofSeconds(15);
    private static final Duration ASIDE_MAX = Duration.ofSeconds(5);
    private static final long LEARN_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    final Http http;
    final Nodes nodes;
    final Interrupt interrupt;
    final Duration timeout;
    private Consumer<String> notices = _ -> {};
    private @Nullable Response greeting; // of the current node
    private String keyName = "";
    private long keyNumber;
    private long index;
    private long exactFrom = System.nanoTime();
    private long learnAt = System.nanoTime() + 500_000_000; // a short script needs no other nodes

    /// @param timeout how long an answer may stay away; zero for as long as the node shows signs of life
    public Client(Http http, Nodes nodes, Interrupt interrupt, Duration timeout) {
        this.http = http;
        this.nodes = nodes;
        this.interrupt = interrupt;
        this.timeout = timeout;
    }

    /// Names who is told of each change of the node.
    public void onNotice(Consumer<String> listener) {
        notices = listener;
    }

    public Nodes nodes() {
        return nodes;
    }

    /// Sends a request, to other nodes too if that is safe. The caller closes the answer, which may have any status.
    public Response send(Request request) {
        var response = new Tries(this, request).run();
        if (System.nanoTime() - learnAt > 0) learnNodes();
        return response;
    }

    /// Sends a request to one node, once, and waits only briefly. The user cannot cancel it.
    ///
    /// @param url as a node advertises it
    public Response sendTo(String url, Request request) throws IOException {
        if (Http.dropsTls(nodes.url(), url)) throw new IOException("the node has no TLS");
        return http.send(url + "/", request, "", Http.atMost(ASIDE_MAX));
    }

    /// The same to the current node. Any thread.
    public Response sendAside(Request request) throws IOException {
        return http.send(nodes.base(), request, "", Http.atMost(ASIDE_MAX));
    }

    /// Asks for the other nodes in the background.
    public void learnNodes() {
        learnAt = System.nanoTime() + LEARN_INTERVAL_NANOS;
        Thread.startVirtualThread(() -> {
            try (var response = sendAside(Request.get("nodes?nonvoters&timeout=1s"))) {
                nodes.learn(response.peek());
            } catch (IOException | ShellException _) {
                // the known nodes remain
            }
        });
    }

    public String version() {
        var version = connect().version();
        return version.isEmpty() ? "unknown" : version;
    }

    /// Whether the node has `/db/statements`, `/db/tx` and idempotency keys, which rqlite lacks.
    public boolean isExact() {
        var response = connect();
        return System.nanoTime() - exactFrom >= 0
                && response.status() == 200
                && !response.peek().member("index").isNull();
    }

    /// Treats the cluster like one of rqlite for a while.
    void awaitUpgrade() {
        exactFrom = System.nanoTime() + LEARN_INTERVAL_NANOS;
    }

    public boolean refusesUser() {
        return connect().status() == 401;
    }

    private Response connect() {
        for (int tries = 1; ; tries++) {
            try {
                var response = greet();
                if (response.status() < 500 || tries >= nodes.count()) return response;
            } catch (IOException e) {
                if (tries >= nodes.count()) throw unreachable(e);
            }
            moveOn();
        }
    }

    Response greet() throws Http.NotSentException {
        if (greeting != null) return greeting;
        var limit = Http.atMost(timeout.isZero() ? GREETING_MAX : timeout);
        Patience patience = silentNanos -> {
            interrupt.check();
            limit.check(silentNanos);
        };
        var hello = Request.post(Request.Kind.READ, "db/statements", "{\"statements\":[]}");
        try (var response = http.send(nodes.base(), hello, "", patience)) {
            if (response.status() == 400 && response.message().contains("HTTPS"))
                throw new IOException("the node speaks HTTPS; add -s https");
            told(response.peek().member("index").whole());
            // a node that is starting or throttles has not told what it can do
            if (response.status() < 429) greeting = response;
            return response;
        } catch (IOException e) {
            throw e instanceof Http.NotSentException known ? known : new Http.NotSentException(e);
        }
    }

    void moveOn() {
        if (nodes.count() > 1)
            notices.accept("host '" + nodes.current() + "' is unavailable, retrying with the next available host");
        advance();
    }

    void advance() {
        greeting = null;
        nodes.advance();
    }

    ShellException unreachable(IOException last) {
        var detail = nodes.url() + ": " + ShellException.reason(last);
        if (nodes.count() > 1)
            return new ShellException(
                    Failure.UNREACHABLE, "no host available to perform the request", "The last was " + detail);
        var opening = "Unable to connect to rqlited at ";
        if (last.getCause() instanceof ConnectException)
            return new ShellException(Failure.UNREACHABLE, opening + nodes.url() + " - is it running?");
        var hint = nodes.url().startsWith("https:")
                ? "Name the node's certificate authority with -c. If the node wants a certificate, add -d and -k."
                : "Check the host, the port of the HTTP API, and the scheme (-H, -p, -s).";
        return new ShellException(Failure.UNREACHABLE, opening + detail, hint);
    }

    /// Notes an index of the log, for the next idempotency key.
    public void told(long newIndex) {
        if (newIndex > 0) index = newIndex;
    }

    String nextKey() {
        if (keyName.isEmpty()) keyName = UUID.randomUUID().toString();
        keyNumber++;
        return keyName + "." + keyNumber + "." + index;
    }
}
