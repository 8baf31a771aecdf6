// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.testkit.Authority;

/// Passes each connection to one port on loopback, whatever host was asked for: as a proxy, or as the end of TLS.
final class Gateway implements AutoCloseable {
    /// As it stands in a URL.
    static final String LOGIN = "me:p%40ss";

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final String AUTHORIZED =
            "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString("me:p@ss".getBytes(ISO_8859_1));

    /// The first line of each connection that the proxy has let through.
    final List<String> passed = new CopyOnWriteArrayList<>();

    private final ServerSocket door;

    private Gateway(ServerSocketFactory sockets, int target, boolean proxy) throws IOException {
        door = sockets.createServerSocket(0, 50, LOOPBACK);
        Thread.ofVirtual().start(() -> accept(target, proxy));
    }

    /// An HTTP proxy that demands [#LOGIN].
    static Gateway proxy(int target) throws IOException {
        return new Gateway(ServerSocketFactory.getDefault(), target, true);
    }

    static Gateway tls(Authority.Issued own, int target) throws IOException {
        var none = new TlsConfig.Verify(false, "");
        var pair = new TlsConfig.Pair(own.certificate(), own.key());
        var config = new TlsConfig(Optional.of(pair), Optional.of(own.certificate()), none, none);
        return new Gateway(Tls.read("http", config).context().getServerSocketFactory(), target, false);
    }

    int port() {
        return door.getLocalPort();
    }

    private void accept(int target, boolean proxy) {
        try {
            while (true) {
                var client = door.accept();
                Thread.ofVirtual().start(() -> serve(client, target, proxy));
            }
        } catch (IOException _) { // closed
        }
    }

    private void serve(Socket client, int target, boolean proxy) {
        try (client;
                var server = new Socket(LOOPBACK, target)) {
            if (proxy && !admit(client, server)) return;
            Thread.ofVirtual().start(() -> pass(server, client));
            pass(client, server);
        } catch (IOException _) { // one side has gone
        }
    }

    private boolean admit(Socket client, Socket server) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            var next = client.getInputStream().read();
            if (next < 0) return false;
            head.append((char) next);
        }
        if (head.toString().lines().noneMatch(AUTHORIZED::equalsIgnoreCase)) {
            write(client, "HTTP/1.1 407 Who\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\nConnection: close\r\n\r\n");
            return false;
        }
        passed.add(head.substring(0, head.indexOf("\r")));
        if (head.indexOf("CONNECT ") == 0) write(client, "HTTP/1.1 200 OK\r\n\r\n");
        else write(server, head.toString());
        return true;
    }

    private static void write(Socket to, String text) throws IOException {
        to.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) { // one side has gone
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
