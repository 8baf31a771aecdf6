// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.socket.SocketWriter;
import io.helidon.common.socket.TlsSocket;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ServerConnectionException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.rqlite.security.Tls;

/// Puts TLS on an accepted connection, on its own thread and within the deadline of its first head (H3).
///
/// Helidon's own TLS asks DNS for the name of each client, and tells nobody why a handshake fails.
final class TlsHandshake {
    private TlsHandshake() {}

    /// Shakes hands.
    ///
    /// @return the connection as it is within TLS
    /// @throws CloseConnectionException if the client is not let in
    static ConnectionContext accept(Tls tls, ConnectionContext plain, ClientConnection connection) {
        var raw = connection.channel().socket();
        try {
            var first = raw.getInputStream().read();
            if (first < 0) throw new CloseConnectionException("the client went away before its handshake");
            if (first != Tls.HANDSHAKE) throw connection.refuse("Client sent an HTTP request to an HTTPS server.");
            var begin = new ByteArrayInputStream(new byte[] {Tls.HANDSHAKE});
            var socket = (SSLSocket) tls.context().getSocketFactory().createSocket(raw, begin, false);
            socket.setSSLParameters(tls.accepting("h2", "http/1.1", "http/1.0"));
            socket.startHandshake();
            connection.secured(socket);
            var secure = TlsSocket.server(socket, plain.childSocketId(), plain.socketId());
            var writer = SocketWriter.create(plain.executor(), secure, 0, false);
            return new GuardedContext(
                    plain, Optional.empty(), DataReader.create(() -> read(secure)), writer, plain.executor());
        } catch (IOException e) {
            var hungUp = !(e instanceof SSLException) || e.getCause() instanceof IOException;
            if (!hungUp)
                tls.refused(
                        raw.getRemoteSocketAddress(),
                        String.valueOf(
                                Objects.requireNonNullElse(e.getCause(), e).getMessage()));
            connection.drain();
            throw new CloseConnectionException("no handshake", e);
        }
    }

    private static byte[] read(TlsSocket socket) {
        try {
            return socket.get();
        } catch (UncheckedIOException e) {
            throw new ServerConnectionException("the client went away", e);
        }
    }
}
