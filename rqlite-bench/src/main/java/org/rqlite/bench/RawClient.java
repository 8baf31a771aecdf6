// SPDX-License-Identifier: Apache-2.0
package org.rqlite.bench;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// The least that a client of `/db/statements` can do: it writes a request to a kept socket and reads the answer's
/// bytes, without parsing them.
final class RawClient implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;
    private final String name = UUID.randomUUID().toString().replace("-", "");
    private final boolean keyed;
    private long number;
    private String since = "0";

    RawClient(int port, boolean keyed) throws IOException {
        this.socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port);
        this.in = new BufferedInputStream(socket.getInputStream());
        this.keyed = keyed;
        socket.setTcpNoDelay(true);
        since = post("", "{\"statements\":[]}").replaceFirst("(?s).*\"index\":(\\d+).*", "$1");
    }

    /// The body of the answer, which must be a success.
    String post(String query, String body) throws IOException {
        var key = keyed ? "Idempotency-Key: " + name + "." + ++number + "." + since + "\r\n" : "";
        var request =
                "POST /db/statements" + query + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
                        + key + "Content-Length: " + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
        var status = line();
        var length = 0;
        for (var line = line(); !line.isEmpty(); line = line()) {
            if (line.regionMatches(true, 0, "Content-Length: ", 0, 16)) length = Integer.parseInt(line.substring(16));
        }
        var answer = new String(in.readNBytes(length), StandardCharsets.UTF_8);
        if (!status.contains(" 200") || length == 0 || answer.contains("\"error\""))
            throw new IOException(status + " " + answer);
        return answer;
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (var next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) throw new EOFException();
            if (next != '\r') line.append((char) next);
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
