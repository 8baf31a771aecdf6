// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.rqlite.api.disco.HostPort;
import org.rqlite.security.CertificateText;
import org.rqlite.security.Tls;

/// Tries TLS out, as a node would speak it.
final class Handshake {
    private static final int MILLIS = 5000;
    private static final int BUFFER_BYTES = 128 * 1024;
    private static final int STEPS = 32; // each moves a record both ways; a handshake has under ten

    private Handshake() {}

    /// With another node.
    ///
    /// @return what it presents
    static CertificateText with(Tls tls, HostPort address) throws IOException {
        try (var raw = connect(address.sockets());
                var socket = (SSLSocket) tls.context()
                        .getSocketFactory()
                        .createSocket(
                                raw, tls.serverName(address.host().replaceFirst("%.*", "")), raw.getPort(), true)) {
            socket.setSoTimeout(MILLIS);
            socket.setSSLParameters(tls.dialing("h2"));
            socket.startHandshake();
            return new CertificateText((X509Certificate) socket.getSession().getPeerCertificates()[0]);
        }
    }

    private static Socket connect(List<InetSocketAddress> sockets) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(sockets.getFirst(), MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            if (sockets.size() == 1) throw e;
            return connect(sockets.subList(1, sockets.size()));
        }
    }

    /// In memory, as if a node with the same files dialed this one.
    ///
    /// @throws SSLException if either side refuses
    static void withItself(Tls tls, String host) throws SSLException {
        var client = tls.context().createSSLEngine(tls.serverName(host), 0);
        client.setUseClientMode(true);
        client.setSSLParameters(tls.dialing());
        var server = tls.context().createSSLEngine();
        server.setUseClientMode(false);
        server.setSSLParameters(tls.accepting());
        var toServer = ByteBuffer.allocate(BUFFER_BYTES);
        var toClient = ByteBuffer.allocate(BUFFER_BYTES);
        for (var step = 0; step < STEPS; step++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
        }
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.unwrap(in.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        in.compact();
        for (var task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) task.run();
        engine.wrap(ByteBuffer.allocate(0), out);
    }
}
