// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalLong;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/// One accepted connection that speaks HTTP/1.1, or has not yet said what it speaks.
///
/// The connection's own thread serves it; the guard's thread looks at it.
public final class ClientConnection implements Client, Watched {
    private static final int LINGER_BYTES_MAX = 64 * 1024 * 1024;
    private static final Duration LINGER = Duration.ofSeconds(1);

    private final SocketChannel channel;
    private final Deadlines deadlines;
    private final Countdown countdown;
    private volatile Awaited awaited = Awaited.HEAD;
    private volatile long sinceNanos = System.nanoTime(); // it is awaited
    private volatile long bodyBytes; // that came meanwhile
    private long came; // the same, the connection's own thread only
    private volatile @Nullable ClientWatch watch; // of the present request, until the next is read
    private @Nullable ConnectionContext context; // set by the connection's own thread, before any watch
    private @Nullable SSLSocket tls; // the connection's own thread only
    private Framing framing = new Framing.None(); // likewise
    private boolean old; // likewise: whether the request is one of HTTP/1.0

    /// What the node waits for, if it is the client's turn.
    private enum Awaited {
        /// Nothing: the node is at work, or the client takes its answer.
        NOTHING,
        /// The rest of a head.
        HEAD,
        /// The rest of a body.
        BODY,
        /// Another request.
        REQUEST
    }

    ClientConnection(SocketChannel channel, Deadlines deadlines) {
        this.channel = channel;
        this.deadlines = deadlines;
        this.countdown = new Countdown(deadlines);
        countdown.until(deadlines.head());
    }

    void secured(SSLSocket socket) {
        tls = socket;
    }

    /// Answers a client that speaks with TLS where there is none, or the other way round, as Go's servers do.
    ///
    /// @return for the caller to throw
    CloseConnectionException refuse(String text) {
        try {
            channel.write(StandardCharsets.US_ASCII.encode("HTTP/1.0 400 Bad Request\r\n\r\n" + text + "\n"));
            drain();
            return new CloseConnectionException(text);
        } catch (IOException e) {
            return new CloseConnectionException(text, e);
        }
    }

    /// Ends the connection so that the client can still read what it was told.
    void drain() {
        countdown.until(LINGER);
        try {
            if (tls != null) tls.shutdownOutput();
            channel.shutdownOutput();
            channel.socket().getInputStream().skipNBytes(LINGER_BYTES_MAX);
        } catch (IOException _) { // the client is gone, which is what we wait for
        }
        cut();
    }

    void headBegins(GuardedContext guarded) {
        context = guarded.helidon();
        old = guarded.heads().map(RequestHeads::isOld).orElse(false);
        countdown.until(deadlines.head());
        awaits(Awaited.HEAD);
    }

    void headEnds(Framing framing) {
        this.framing = framing;
        countdown.unbounded();
        awaited = Awaited.NOTHING;
    }

    SocketChannel channel() {
        return channel;
    }

    @Override
    public Framing framing() {
        return framing;
    }

    /// Helidon's side of the connection, where bodies are read and answers are written, from the first request line on.
    ConnectionContext context() {
        if (context == null) throw new IllegalStateException("no request was read on this connection yet");
        return context;
    }

    @Override
    public void bodyBegins() {
        framing = new Framing.Begun();
        countdown.bodyBegins();
        awaits(Awaited.BODY);
    }

    @Override
    public void bodyMoves() {
        countdown.bodyMoves();
    }

    @Override
    public void bodyCame(int count) {
        came += count;
        bodyBytes = came;
    }

    @Override
    public void bodyEarns(int bytes) {
        countdown.bodyEarns(bytes);
    }

    @Override
    public void bodyEnds() {
        framing = new Framing.None();
        countdown.unbounded();
        awaited = Awaited.NOTHING;
    }

    @Override
    public void writeBegins() {
        countdown.until(deadlines.write());
    }

    @Override
    public void writeEnds() {
        countdown.unbounded();
    }

    @Override
    public void answered() {
        countdown.until(deadlines.idle());
        awaits(Awaited.REQUEST);
    }

    @Override
    public void watchBegins(ClientWatch.Work work) {
        watch = new ClientWatch(work);
    }

    @Override
    public boolean watchEnds() {
        var ended = watch;
        return ended != null && ended.end();
    }

    /// Waits until the watch of the last request no longer reads from the connection. The idle deadline bounds that.
    void awaitWatch() {
        var ended = watch;
        if (ended == null) return;
        watch = null;
        var reader = ended.reader();
        try {
            if (reader.isPresent()) reader.get().join();
        } catch (InterruptedException e) { // the server stops
            Thread.currentThread().interrupt();
            throw new CloseConnectionException("interrupted while waiting for the next request", e);
        }
    }

    @Override
    public boolean isReset() {
        return false;
    }

    @Override
    public boolean isShared() {
        return false;
    }

    @Override
    public void look(long nowNanos) {
        var running = watch;
        if (running != null) running.look(nowNanos, context().dataReader());
    }

    @Override
    public boolean isOld() {
        return old;
    }

    @Override
    public void answerIsOpen() {
        linger(0); // closed so, a socket sends a reset
    }

    private void linger(int seconds) {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, seconds);
        } catch (IOException e) {
            throw new CloseConnectionException("the client went away before its answer was sent", e);
        }
    }

    @Override
    public boolean end() {
        if (old && channel.isOpen()) linger(-1);
        drain();
        return true;
    }

    @Override
    public void cut() {
        try {
            channel.close();
        } catch (IOException _) { // closed is closed
        }
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public boolean isOverdue(long nowNanos) {
        return countdown.isOver(nowNanos);
    }

    @Override
    public OptionalLong idleness(long nowNanos) {
        var owedNanos =
                nowNanos - sinceNanos - Countdown.SECOND - bodyBytes * (Countdown.SECOND / Countdown.BYTES_PER_SECOND);
        if (owedNanos <= 0) return OptionalLong.empty();
        return switch (awaited) {
            case NOTHING -> OptionalLong.empty();
            case REQUEST -> OptionalLong.of(IDLE + owedNanos);
            case HEAD, BODY -> OptionalLong.of(owedNanos);
        };
    }

    private void awaits(Awaited next) {
        sinceNanos = System.nanoTime();
        came = 0;
        bodyBytes = 0;
        awaited = next;
    }
}
