// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// A copy of a text. Changing it does not change the database.
final class MemoryClob implements NClob {
    private @Nullable StringBuilder text; // null once it is freed

    MemoryClob(String text) {
        this.text = new StringBuilder(text);
    }

    private StringBuilder text() throws SQLException {
        if (text == null) throw Errors.misuse("the clob was freed");
        return text;
    }

    @Override
    public long length() throws SQLException {
        return text().length();
    }

    @Override
    public String getSubString(long position, int length) throws SQLException {
        Errors.notNegative("the length", length);
        int from = MemoryBlob.index(position, length());
        return text().substring(from, from + Math.min(length, text().length() - from));
    }

    @Override
    public Reader getCharacterStream() throws SQLException {
        return new StringReader(text().toString());
    }

    @Override
    public Reader getCharacterStream(long position, long length) throws SQLException {
        MemoryBlob.checkPart(position - 1, length, length());
        return new StringReader(getSubString(position, (int) length));
    }

    @Override
    public InputStream getAsciiStream() throws SQLException {
        return new ByteArrayInputStream(Values.bytes(text().toString()));
    }

    @Override
    public long position(String pattern, long start) throws SQLException {
        int found = text().indexOf(pattern, MemoryBlob.index(start, length()));
        return found < 0 ? -1 : found + 1;
    }

    @Override
    public long position(Clob pattern, long start) throws SQLException {
        return position(Arguments.readExactly(pattern.getCharacterStream(), pattern.length()), start);
    }

    @Override
    public int setString(long position, String part) throws SQLException {
        int at = MemoryBlob.index(position, length());
        text().replace(at, at + part.length(), part);
        return part.length();
    }

    @Override
    public int setString(long position, String part, int offset, int length) throws SQLException {
        MemoryBlob.checkPart(offset, length, part.length());
        return setString(position, part.substring(offset, offset + length));
    }

    @Override
    public OutputStream setAsciiStream(long position) throws SQLException {
        Writer writer = setCharacterStream(position);
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                writer.write(value & 0xFF);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                writer.write(new String(bytes, offset, length, StandardCharsets.ISO_8859_1));
            }
        };
    }

    @Override
    public Writer setCharacterStream(long position) throws SQLException {
        int start = MemoryBlob.index(position, length());
        return new Writer() {
            private long next = start + 1L;

            @Override
            public void write(char[] characters, int offset, int length) throws IOException {
                try {
                    next += setString(next, new String(characters, offset, length));
                } catch (SQLException e) {
                    throw new IOException(e);
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
    }

    @Override
    public void truncate(long length) throws SQLException {
        MemoryBlob.checkPart(0, length, length());
        text().setLength((int) length);
    }

    @Override
    public void free() {
        text = null;
    }
}
