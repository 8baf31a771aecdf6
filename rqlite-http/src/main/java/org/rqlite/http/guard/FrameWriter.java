// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import java.nio.ByteBuffer;

/// Writes the frames of HTTP/2, which Helidon hands over one at a time, and corrects two of them (H14).
///
/// Helidon's GOAWAY says that no exchange was served, so a client sends its writes again. And it counts an exchange
/// until a moment after its answer, so a client that keeps to the limit is cut off: it is told of a lower one.
///
/// @param socket takes each frame whole: with TLS that is one record
record FrameWriter(DataWriter socket) implements DataWriter {
    private static final int EXCHANGES_TOLD = 100;
    // RFC 9113: 4.1, 6.5, 6.8
    private static final int TYPE_AT = 3;
    private static final int PAYLOAD_AT = 9;
    private static final int SETTINGS = 4;
    private static final int GO_AWAY = 7;
    private static final int SETTING_SIZE = 6;
    private static final int MAX_CONCURRENT_STREAMS = 3;

    @Override
    public void writeNow(BufferData buffer) {
        var bytes = buffer.readBytes();
        var frame = ByteBuffer.wrap(bytes);
        if (bytes[TYPE_AT] == GO_AWAY) frame.putInt(PAYLOAD_AT, Integer.MAX_VALUE); // any may have been served
        if (bytes[TYPE_AT] == SETTINGS) {
            for (var at = PAYLOAD_AT; at < bytes.length; at += SETTING_SIZE) {
                if (frame.getShort(at) == MAX_CONCURRENT_STREAMS) frame.putInt(at + Short.BYTES, EXCHANGES_TOLD);
            }
        }
        socket.writeNow(BufferData.create(bytes));
    }

    @Override
    public void writeNow(BufferData... buffers) {
        writeNow(BufferData.create(buffers));
    }

    @Override
    public void write(BufferData buffer) {
        writeNow(buffer);
    }

    @Override
    public void write(BufferData... buffers) {
        writeNow(buffers);
    }
}
