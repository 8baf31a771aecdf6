// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.json;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads JSON (RFC 8259) piece by piece, as its caller asks for it.
///
/// It holds one value at a time. Each method throws [MalformedJsonException] if the input is anything else than what
/// it reads, which includes an input that ends too early.
public final class JsonReader {
    static final int DEPTH_MAX = 64;
    static final int NUMBER_LENGTH_MAX = 400;
    // SQLite's largest blob in Base64
    private static final int STRING_BYTES_MAX = 1_400_000_000;
    private static final int BUFFER_BYTES = 2048;
    private static final int DIGITS_THAT_FIT = 18;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;
    private byte[] token = new byte[64];
    private int tokenLength;
    private boolean first; // nothing has been read of the innermost object or array

    /// Reads UTF-8 from `in`, which it does not close.
    public JsonReader(InputStream in) {
        this.in = in;
    }

    /// Enters an object.
    public void beginObject() throws IOException {
        expect('{');
        first = true;
    }

    /// Whether the object has another member, whose [#name] comes next. Otherwise it leaves the object.
    public boolean hasMember() throws IOException {
        return hasMore('}');
    }

    /// The name of a member, whose value comes next.
    public String name() throws IOException {
        var name = string();
        expect(':');
        return name;
    }

    /// Enters an array.
    public void beginArray() throws IOException {
        expect('[');
        first = true;
    }

    /// Whether the array has another item. Otherwise it leaves the array.
    public boolean hasItem() throws IOException {
        return hasMore(']');
    }

    private boolean hasMore(char close) throws IOException {
        var wasFirst = first;
        first = false;
        if (peek() == close) {
            position++;
            return false;
        }
        if (!wasFirst) expect(',');
        return true;
    }

    /// Whether the next value is an object.
    public boolean atObject() throws IOException {
        return peek() == '{';
    }

    /// A `String`, a `Boolean`, null, a `Double` if the number has a point or an exponent, or else a `Long`.
    public @Nullable Object scalar() throws IOException {
        return switch (peek()) {
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    /// A number without a point and an exponent.
    public long integer() throws IOException {
        if (scalar() instanceof Long value) return value;
        throw new MalformedJsonException("an integer");
    }

    /// `true` or `false`.
    public boolean bool() throws IOException {
        if (scalar() instanceof Boolean value) return value;
        throw new MalformedJsonException("true or false");
    }

    /// A string. Bytes that are not UTF-8 become U+FFFD.
    public String string() throws IOException {
        expect('"');
        tokenLength = 0;
        StringBuilder before = null; // of the last escape that is not ASCII, which may be half of a pair
        while (true) {
            var start = position;
            while (position < limit && isPlain(buffer[position])) position++;
            keep(start, position - start);
            var next = read();
            if (next == '"')
                return before == null ? token() : before.append(token()).toString();
            if (next < ' ') throw new MalformedJsonException("the end of a string");
            var character = next == '\\' ? escaped() : next;
            if (next != '\\' || character < 0x80) {
                keep(character);
                continue;
            }
            if (before == null) before = new StringBuilder();
            if (before.length() > STRING_BYTES_MAX / 2 - tokenLength)
                throw new MalformedJsonException("a shorter text");
            before.append(token()).append((char) character);
            tokenLength = 0;
        }
    }

    private static boolean isPlain(byte b) {
        return b < 0 || (b >= ' ' && b != '"' && b != '\\');
    }

    private int escaped() throws IOException {
        var letter = read();
        var simple = "\"\\/bfnrt".indexOf(letter);
        if (simple >= 0) return "\"\\/\b\f\n\r\t".charAt(simple);
        if (letter != 'u') throw new MalformedJsonException("an escape");
        var character = 0;
        for (var i = 0; i < 4; i++) {
            var digit = Character.digit(read(), 16);
            if (digit < 0) throw new MalformedJsonException("a hexadecimal digit");
            character = character * 16 + digit;
        }
        return character;
    }

    private @Nullable Object word(String word, @Nullable Object value) throws IOException {
        for (var i = 0; i < word.length(); i++) {
            if (read() != word.charAt(i)) throw new MalformedJsonException(word);
        }
        return value;
    }

    private Object number() throws IOException {
        tokenLength = 0;
        var onlyDigits = true;
        var real = false;
        long value = 0;
        while (position < limit || fill()) {
            var next = buffer[position];
            if (next >= '0' && next <= '9') value = value * 10 + (next - '0');
            else if (next == '-' || next == '+') onlyDigits = false;
            else if (next == '.' || next == 'e' || next == 'E') real = true;
            else break;
            if (tokenLength == NUMBER_LENGTH_MAX) throw new MalformedJsonException("a shorter number");
            keep(buffer[position++]);
        }
        if (tokenLength == 0) throw new MalformedJsonException("a value");
        if (onlyDigits && !real && tokenLength <= DIGITS_THAT_FIT && token[0] != '0') return value;
        var text = token();
        if (!NUMBER.matcher(text).matches()) throw new MalformedJsonException("a number");
        if (real) return Double.valueOf(text);
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw new MalformedJsonException("an integer of 64 bits");
        }
    }

    /// Passes over a value of any kind.
    public void skip() throws IOException {
        skip(0);
    }

    private void skip(int depth) throws IOException {
        if (depth > DEPTH_MAX) throw new MalformedJsonException("at most " + DEPTH_MAX + " levels");
        if (atObject()) {
            beginObject();
            while (hasMember()) {
                name();
                skip(depth + 1);
            }
        } else if (peek() == '[') {
            beginArray();
            while (hasItem()) skip(depth + 1);
        } else {
            scalar();
        }
    }

    /// Reads to the end of the input, which may have only white space left.
    public void end() throws IOException {
        if (peek() >= 0) throw new MalformedJsonException("the end");
    }

    private void expect(char wanted) throws IOException {
        if (peek() != wanted) throw new MalformedJsonException("'" + wanted + "'");
        position++;
    }

    /// The next byte that is not white space, or -1 at the end.
    private int peek() throws IOException {
        while (position < limit || fill()) {
            var next = buffer[position] & 0xff;
            if (next != ' ' && next != '\n' && next != '\r' && next != '\t') return next;
            position++;
        }
        return -1;
    }

    private int read() throws IOException {
        return position < limit || fill() ? buffer[position++] & 0xff : -1;
    }

    private boolean fill() throws IOException {
        limit = Math.max(0, in.read(buffer, 0, buffer.length));
        position = 0;
        return limit > 0;
    }

    private void keep(int oneByte) throws IOException {
        makeRoom(1);
        token[tokenLength++] = (byte) oneByte;
    }

    private void keep(int start, int length) throws IOException {
        makeRoom(length);
        System.arraycopy(buffer, start, token, tokenLength, length);
        tokenLength += length;
    }

    private void makeRoom(int more) throws IOException {
        var needed = tokenLength + more;
        if (needed <= token.length) return;
        if (needed > STRING_BYTES_MAX) throw new MalformedJsonException("a shorter text");
        token = Arrays.copyOf(token, (int) Math.min(STRING_BYTES_MAX, 2L * needed));
    }

    private String token() {
        return new String(token, 0, tokenLength, StandardCharsets.UTF_8);
    }
}
