// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The head of one record in a change file. Its content follows it. Head and content have a CRC-32C each.
///
/// A frame without content is a *mark*: it says that the file has all changes up to its index.
///
/// @param more whether another frame of this entry follows
/// @param size of the content
/// @param checksum of the content
record Frame(long index, long timeMillis, boolean more, int size, int checksum) {
    static final int HEAD_BYTES = 29;

    /// The bytes of a mark.
    static byte[] mark(long index, long timeMillis) {
        return head(index, timeMillis, false, new byte[0]);
    }

    static byte[] head(long index, long timeMillis, boolean more, byte[] content) {
        var head = ByteBuffer.allocate(HEAD_BYTES)
                .putLong(index)
                .putLong(timeMillis)
                .put((byte) (more ? 1 : 0))
                .putInt(content.length)
                .putInt(sum(content, content.length));
        return head.putInt(sum(head.array(), head.position())).array();
    }

    /// @throws IOException if the head is cut short or damaged
    static Frame read(DataInputStream in) throws IOException {
        var head = ByteBuffer.allocate(HEAD_BYTES);
        in.readFully(head.array());
        var frame = new Frame(head.getLong(), head.getLong(), head.get() != 0, head.getInt(), head.getInt());
        if (sum(head.array(), head.position()) != head.getInt() || frame.size < 0)
            throw new IOException("the head of a frame fails its checksum");
        return frame;
    }

    /// Reads the content that follows this head.
    ///
    /// @throws IOException if it is cut short or damaged
    byte[] content(DataInputStream in) throws IOException {
        var content = in.readNBytes(size);
        if (content.length != size || sum(content, size) != checksum)
            throw new IOException("the changes of entry " + index + " fail their checksum");
        return content;
    }

    private static int sum(byte[] bytes, int length) {
        var crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
