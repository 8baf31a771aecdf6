// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;

/// Writes each piece of an answer with one system call. Helidon's own writer makes one for each 8 kB.
record PieceWriter(Socket socket) implements DataWriter {
    @Override
    public void write(BufferData... buffers) {
        writeNow(buffers);
    }

    @Override
    public void write(BufferData buffer) {
        writeNow(buffer);
    }

    @Override
    public void writeNow(BufferData... buffers) {
        for (var buffer : buffers) writeNow(buffer);
    }

    @Override
    public void writeNow(BufferData buffer) {
        try {
            buffer.writeTo(socket.getOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
