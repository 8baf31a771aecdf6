// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.common.buffers.DataReader;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/// Hands the frames of HTTP/2 to Helidon, and notes which stream each belongs to. The connection's own thread only.
///
/// Helidon tells an exchange nothing when its client resets the stream (H8). It gets the head and the payload of a
/// frame only as it asks for them, so the last head seen here is that of the frame on which it works.
final class FrameReader implements Supplier<byte[]> {
    // RFC 9113: 3.4, 4.1, 6.4
    private static final int PREFACE_SIZE = 24;
    private static final int HEAD_SIZE = 9;
    private static final int TYPE_AT = 3;
    private static final int STREAM_AT = 5;
    private static final int RST_STREAM = 3;

    private final DataReader socket;
    private final IntConsumer resets;
    private int left = PREFACE_SIZE; // bytes before the next head
    private int streamId;

    /// @param resets told the id of each stream that the client resets
    FrameReader(DataReader socket, IntConsumer resets) {
        this.socket = socket;
        this.resets = resets;
    }

    /// The stream of the frame on which Helidon works.
    int streamId() {
        return streamId;
    }

    @Override
    public byte[] get() {
        if (left == 0) return head();
        socket.ensureAvailable();
        var piece = socket.readBytes(Math.min(left, socket.available()));
        left -= piece.length;
        return piece;
    }

    private byte[] head() {
        var bytes = socket.readBytes(HEAD_SIZE);
        var head = ByteBuffer.wrap(bytes);
        left = head.getInt(0) >>> Byte.SIZE;
        streamId = head.getInt(STREAM_AT) & Integer.MAX_VALUE;
        if (bytes[TYPE_AT] == RST_STREAM) resets.accept(streamId);
        return bytes;
    }
}
