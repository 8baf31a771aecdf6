// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.common.buffers.DataReader;
import java.io.ByteArrayOutputStream;
import java.util.function.Supplier;

/// The heads of the requests on one connection of HTTP/1, piece by piece as Helidon pulls them: a request line in the
/// form that it takes whole, see [RequestLine], then all headers. The connection's own thread only.
///
/// No byte of a body is among them: bodies are read past Helidon, and what follows one is the next request line.
final class RequestHeads implements Supplier<byte[]> {
    private static final int LINE_MAX = 64 * 1024; // longer than any that Helidon takes: it refuses the beginning
    private static final int LINE_END = 2;

    private final DataReader socket;
    private final Runnable beforeRequest;
    private boolean lineDue = true;
    private boolean old;

    /// @param beforeRequest returns when no other thread reads from `socket`
    RequestHeads(DataReader socket, Runnable beforeRequest) {
        this.socket = socket;
        this.beforeRequest = beforeRequest;
    }

    /// Whether the present request is one of HTTP/1.0.
    boolean isOld() {
        return old;
    }

    @Override
    public byte[] get() {
        return lineDue ? requestLine() : headers();
    }

    private byte[] requestLine() {
        beforeRequest.run();
        var size = socket.findNewLine(LINE_MAX);
        if (size >= LINE_MAX) return socket.readBytes(size);
        var line = RequestLine.of(socket.readBytes(size));
        old = line.old();
        lineDue = false;
        var bytes = new ByteArrayOutputStream(line.bytes().length + LINE_END);
        bytes.writeBytes(line.bytes());
        bytes.writeBytes(socket.readBytes(LINE_END));
        return bytes.toByteArray();
    }

    private byte[] headers() {
        var headers = new ByteArrayOutputStream(512);
        while (headers.size() < LINE_MAX) {
            var size = socket.findNewLine(LINE_MAX);
            if (size >= LINE_MAX) {
                headers.writeBytes(socket.readBytes(size));
                break;
            }
            headers.writeBytes(socket.readBytes(size + LINE_END));
            if (size > 0) continue;
            lineDue = true;
            break;
        }
        return headers.toByteArray();
    }
}
