// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.settings.Address;

/// One connection to a node, which carries one request at a time. Only [#close] is for other threads.
final class Link implements AutoCloseable {
    // A blocked read notices nothing else, so it is cut into slices.
    private static final int SLICE_MILLIS = 100;
    // The send buffer of an idle socket takes this much at once.
    private static final int UNBLOCKED_BYTES_MAX = 16_000;
    private static final Map<String, Integer> KEEP_ALIVE =
            Map.of("TCP_KEEPIDLE", 10, "TCP_KEEPINTERVAL", 5, "TCP_KEEPCOUNT", 3);

    private final Address node;
    private final InetAddress ip;
    private final Consumer<Link> onClose;
    private final Socket tcp = new Socket();
    private final Response.Input input = new Response.Input(new Arriving());
    private InputStream in = InputStream.nullInputStream();
    private OutputStream out = OutputStream.nullOutputStream();
    private Patience patience = silentNanos -> {};
    private @Nullable Response response;
    private boolean used;
    private volatile boolean sending;
    private long usedAt = System.nanoTime();

    /// Decides how long an answer is waited for.
    interface Patience {
        /// Called before each read from the socket, and ten times a second while nothing comes.
        ///
        /// @param silentNanos how long this read has waited; zero before it
        /// @throws IOException to give up
        void check(long silentNanos) throws IOException;
    }

    Link(Address node, InetAddress ip, Consumer<Link> onClose) {
        this.node = node;
        this.ip = ip;
        this.onClose = onClose;
    }

    /// Connects within the limit, and with TLS verifies the name of the host.
    void connect(@Nullable SSLSocketFactory tls, long limitNanos) throws IOException {
        var millis = (int) Math.min(Integer.MAX_VALUE, Math.max(1, limitNanos / 1_000_000 + 1));
        tcp.connect(new InetSocketAddress(ip, node.port()), millis);
        tcp.setTcpNoDelay(true);
        keepAlive();
        var socket = tcp;
        if (tls != null) {
            var secure = (SSLSocket) tls.createSocket(tcp, node.host(), node.port(), true);
            var parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secure.setSSLParameters(parameters);
            secure.setSoTimeout(millis);
            secure.startHandshake();
            socket = secure;
        }
        socket.setSoTimeout(SLICE_MILLIS);
        in = socket.getInputStream();
        out = socket.getOutputStream();
    }

    /// Finds a connection that a firewall has dropped while its node is well. The options are looked up by name,
    /// because their constants are in the module `jdk.net`.
    @SuppressWarnings("unchecked") // these options are integers
    private void keepAlive() throws IOException {
        tcp.setKeepAlive(true);
        for (var option : tcp.supportedOptions()) {
            var value = KEEP_ALIVE.get(option.name());
            if (value != null) tcp.setOption((SocketOption<Integer>) option, value);
        }
    }

    /// Sends a request and reads the head of its response.
    ///
    /// @param target the method and the path
    /// @param headers lines that each end with CR LF
    /// @param patience also holds for the body of the response
    Response send(String target, String headers, byte[] body, Patience patience) throws IOException {
        this.patience = patience;
        response = null;
        used = true;
        var head = (target + " HTTP/1.1\r\nHost: " + node + "\r\n" + headers + "Content-Length: " + body.length
                        + "\r\n\r\n")
                .getBytes(StandardCharsets.ISO_8859_1);
        if (body.length == 0 || head.length + body.length <= UNBLOCKED_BYTES_MAX) {
            var whole = Arrays.copyOf(head, head.length + body.length);
            System.arraycopy(body, 0, whole, head.length, body.length);
            out.write(whole);
        } else {
            sendAside(head, body);
        }
        var answered = Response.read(input);
        response = answered;
        return answered;
    }

    /// A write has no timeout, and a node may refuse a request before it has read it. So the caller goes on to read.
    private void sendAside(byte[] head, byte[] body) {
        sending = true;
        var sender = new Thread(
                () -> {
                    try {
                        out.write(head);
                        out.write(body, 0, body.length - 1);
                        sending = false; // before the answer can come
                        out.write(body, body.length - 1, 1);
                    } catch (IOException e) {
                        // the reader meets the same end, or the answer that explains it
                    }
                },
                "rqlite-jdbc-send");
        sender.setDaemon(true);
        sender.start();
    }

    Address node() {
        return node;
    }

    InetAddress ip() {
        return ip;
    }

    /// Whether it can take another request.
    boolean isReady() {
        return (!used || (response != null && response.leavesConnectionReady())) && !sending && !tcp.isClosed();
    }

    /// How long ago the last bytes came.
    long idleNanos() {
        return System.nanoTime() - usedAt;
    }

    /// Never blocks, since it closes the socket below TLS.
    @Override
    public void close() {
        try {
            tcp.close();
        } catch (IOException e) {
            // it is closed all the same
        }
        onClose.accept(this);
    }

    private final class Arriving extends InputStream {
        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            patience.check(0);
            var start = System.nanoTime();
            while (true) {
                try {
                    var count = in.read(target, offset, length);
                    usedAt = System.nanoTime();
                    return count;
                } catch (SocketTimeoutException e) {
                    patience.check(System.nanoTime() - start);
                }
            }
        }
    }
}
