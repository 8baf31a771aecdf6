// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import org.rqlite.api.disco.HostPort;

/// What listens at an address, by its first bytes.
public enum PortKind {
    /// HTTP/2 without TLS and nothing else, as the node-to-node port speaks.
    NODE,
    /// HTTP/1.1, maybe with HTTP/2 besides.
    HTTP,
    /// An API that says that it wants TLS.
    HTTPS,
    /// TLS and nothing else, as the node-to-node port speaks if it requires it.
    TLS,
    OTHER,
    /// Nobody, or nobody who speaks.
    SILENT;

    private static final int MILLIS = 2000;
    private static final int SETTINGS = 4; // the type of a server's first frame (RFC 9113)
    private static final int ALERT = 21; // of TLS, to what is no handshake

    /// At the first address of the host where somebody speaks.
    public static PortKind at(HostPort address) {
        try {
            return address.sockets().stream()
                    .map(PortKind::at)
                    .filter(kind -> kind != SILENT)
                    .findFirst()
                    .orElse(SILENT);
        } catch (UnknownHostException _) {
            return SILENT;
        }
    }

    private static PortKind at(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, MILLIS);
            socket.setSoTimeout(MILLIS);
            var out = socket.getOutputStream();
            // who speaks HTTP/2 alone says so before it has read this
            out.write(
                    "HEAD / HTTP/1.1\r\nHost: doctor\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            out.flush();
            var in = socket.getInputStream();
            var kind = of(in.readNBytes(5));
            return kind == HTTP && new String(in.readNBytes(7), StandardCharsets.US_ASCII).equals("1.0 400")
                    ? HTTPS
                    : kind;
        } catch (SocketTimeoutException _) {
            return SILENT;
        } catch (IOException _) { // refused, or closed at once
            return SILENT;
        }
    }

    private static PortKind of(byte[] first) {
        if (first.length < 5) return OTHER;
        if (new String(first, StandardCharsets.US_ASCII).equals("HTTP/")) return HTTP;
        if (first[0] == ALERT && first[1] == 3) return TLS;
        return first[0] == 0 && first[3] == SETTINGS ? NODE : OTHER;
    }
}
