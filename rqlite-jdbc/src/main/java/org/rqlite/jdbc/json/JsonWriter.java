// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.json;

import java.nio.BufferOverflowException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Builds a JSON text in UTF-8. Its caller supplies the punctuation.
///
/// Beyond 1 GB, which no node accepts, it throws [BufferOverflowException].
public final class JsonWriter {
    private static final int BYTES_MAX = 1 << 30;

    private byte[] bytes = new byte[256];
    private int length;

    /// Appends ASCII as it is.
    public JsonWriter raw(String ascii) {
        makeRoom(ascii.length());
        for (var i = 0; i < ascii.length(); i++) bytes[length++] = (byte) ascii.charAt(i);
        return this;
    }

    /// Appends a string. Half of a surrogate pair becomes `?`, as everywhere in Java.
    public JsonWriter string(String text) {
        var utf8 = text.getBytes(StandardCharsets.UTF_8);
        raw("\"");
        var start = 0;
        for (var i = 0; i < utf8.length; i++) {
            var next = utf8[i];
            if (next < 0 || (next >= ' ' && next != '"' && next != '\\')) continue;
            append(utf8, start, i);
            start = i + 1;
            switch (next) {
                case '"' -> raw("\\\"");
                case '\\' -> raw("\\\\");
                case '\n' -> raw("\\n");
                default -> raw(next < 16 ? "\\u000" : "\\u001").raw(Integer.toHexString(next & 15));
            }
        }
        append(utf8, start, utf8.length);
        return raw("\"");
    }

    /// Appends an integer.
    public JsonWriter integer(long value) {
        return raw(Long.toString(value));
    }

    /// Appends a number that has a point or an exponent. NaN becomes null, as it does in SQLite.
    public JsonWriter real(double value) {
        if (Double.isInfinite(value)) return raw(value > 0 ? "9e999" : "-9e999");
        return raw(Double.isNaN(value) ? "null" : Double.toString(value));
    }

    /// All that was appended.
    public byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    private void append(byte[] source, int from, int to) {
        makeRoom(to - from);
        System.arraycopy(source, from, bytes, length, to - from);
        length += to - from;
    }

    private void makeRoom(int more) {
        var needed = (long) length + more;
        if (needed <= bytes.length) return;
        if (needed > BYTES_MAX) throw new BufferOverflowException();
        bytes = Arrays.copyOf(bytes, (int) Math.min(BYTES_MAX, Math.max(needed + 64, 2L * bytes.length)));
    }
}
