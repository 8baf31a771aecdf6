// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Blob;
import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A copy of a blob. Changing it does not change the database.
final class MemoryBlob implements Blob {
    private byte @Nullable [] buffer; // null once it is freed
    private int size;

    MemoryBlob(byte[] bytes) {
        buffer = bytes;
        size = bytes.length;
    }

    private byte[] buffer() throws SQLException {
        if (buffer == null) throw Errors.misuse("the blob was freed");
        return buffer;
    }

    /// The index of a position that counts from 1, and may be just after the end.
    static int index(long position, long length) throws SQLException {
        if (position < 1 || position > length + 1) {
            throw Errors.invalid("the position must be between 1 and " + (length + 1) + ": " + position);
        }
        return (int) position - 1;
    }

    /// Checks that a part lies within the whole.
    static void checkPart(long index, long length, long whole) throws SQLException {
        if (index < 0 || length < 0 || length > whole - index) {
            throw Errors.invalid("a part of length " + length + " at offset " + index + " does not fit into " + whole);
        }
    }

    @Override
    public long length() throws SQLException {
        buffer();
        return size;
    }

    @Override
    public byte[] getBytes(long position, int length) throws SQLException {
        Errors.notNegative("the length", length);
        int from = index(position, length());
        return Arrays.copyOfRange(buffer(), from, from + Math.min(length, size - from));
    }

    @Override
    public InputStream getBinaryStream() throws SQLException {
        return new ByteArrayInputStream(buffer(), 0, size);
    }

    @Override
    public InputStream getBinaryStream(long position, long length) throws SQLException {
        checkPart(position - 1, length, length());
        return new ByteArrayInputStream(buffer(), (int) position - 1, (int) length);
    }

    @Override
    public long position(byte[] pattern, long start) throws SQLException {
        byte[] bytes = buffer();
        for (int at = index(start, size); at <= size - pattern.length; at++) {
            if (Arrays.equals(bytes, at, at + pattern.length, pattern, 0, pattern.length)) return at + 1L;
        }
        return -1;
    }

    @Override
    public long position(Blob pattern, long start) throws SQLException {
        return position(Arguments.read(pattern.getBinaryStream()), start);
    }

    @Override
    public int setBytes(long position, byte[] bytes) throws SQLException {
        return setBytes(position, bytes, 0, bytes.length);
    }

    @Override
    public int setBytes(long position, byte[] bytes, int offset, int length) throws SQLException {
        checkPart(offset, length, bytes.length);
        int at = index(position, length());
        if (at + length > buffer().length) buffer = Arrays.copyOf(buffer(), Math.max(at + length, 2 * size));
        System.arraycopy(bytes, offset, buffer(), at, length);
        size = Math.max(size, at + length);
        return length;
    }

    @Override
    public OutputStream setBinaryStream(long position) throws SQLException {
        int start = index(position, length());
        return new OutputStream() {
            private long next = start + 1L;

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    next += setBytes(next, bytes, offset, length);
                } catch (SQLException e) {
                    throw new IOException(e);
                }
            }
        };
    }

    @Override
    public void truncate(long length) throws SQLException {
        checkPart(0, length, length());
        size = (int) length;
    }

    @Override
    public void free() {
        buffer = null;
    }
}
