// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// One response of HTTP/1.1 (RFC 9112). As a stream it is the body, which ends with an error if it is incomplete.
final class Response extends InputStream {
    static final int HEAD_BYTES_MAX = 64 * 1024;
    private static final int UNKNOWN = -1;

    private final Input in;
    private int headBytes;
    private int status;
    private String version = "";
    private long length = UNKNOWN;
    private boolean chunked;
    private boolean closes;
    private long remaining; // of the body or of the chunk
    private boolean inChunks;
    private boolean ended;

    /// The bytes of a connection, buffered.
    static final class Input {
        private final InputStream source;
        private final byte[] buffer = new byte[16 * 1024];
        private int position;
        private int limit;

        Input(InputStream source) {
            this.source = source;
        }

        private boolean hasByte() throws IOException {
            if (position < limit) return true;
            limit = Math.max(0, source.read(buffer, 0, buffer.length));
            position = 0;
            return limit > 0;
        }
    }

    private Response(Input in) {
        this.in = in;
    }

    /// Reads the head of the next final response.
    static Response read(Input in) throws IOException {
        var response = new Response(in);
        do response.readHead();
        while (response.status < 200);
        if (response.status == 204 || response.status == 304) {
            response.length = 0;
            response.chunked = false;
        }
        if (response.chunked) response.length = UNKNOWN;
        else if (response.length == UNKNOWN) response.closes = true;
        response.remaining = response.chunked ? 0 : response.length == UNKNOWN ? Long.MAX_VALUE : response.length;
        response.ended = response.length == 0;
        return response;
    }

    private void readHead() throws IOException {
        var first = line();
        if (!first.startsWith("HTTP/1.") || first.length() < 12) throw new ProtocolException("the answer is not HTTP");
        status = (int) number(first.substring(9, 12), 10);
        closes = first.startsWith("HTTP/1.0");
        for (var line = line(); !line.isEmpty(); line = line()) {
            if (is(line, "content-length:")) length = number(value(line), 10);
            else if (is(line, "transfer-encoding:")) chunked = value(line).equalsIgnoreCase("chunked");
            else if (is(line, "connection:"))
                closes |= value(line).toLowerCase(Locale.ROOT).contains("close");
            else if (is(line, "x-rqlite-version:")) version = value(line);
        }
    }

    private static boolean is(String line, String name) {
        return line.regionMatches(true, 0, name, 0, name.length());
    }

    private static String value(String line) {
        return line.substring(line.indexOf(':') + 1).strip();
    }

    private static long number(String digits, int radix) throws ProtocolException {
        try {
            var number = Long.parseLong(digits, radix);
            if (number >= 0) return number;
        } catch (NumberFormatException e) {
            // as for a negative one
        }
        throw new ProtocolException("the answer is not HTTP: a number is malformed");
    }

    private String line() throws IOException {
        var line = "";
        while (true) {
            if (!in.hasByte()) throw closedEarly();
            var start = in.position;
            var end = start;
            while (end < in.limit && in.buffer[end] != '\n') end++;
            var complete = end < in.limit;
            in.position = complete ? end + 1 : end;
            headBytes += in.position - start;
            if (headBytes > HEAD_BYTES_MAX) throw new ProtocolException("the answer's headers are too long");
            var piece = new String(in.buffer, start, end - start, StandardCharsets.ISO_8859_1);
            line = line.isEmpty() ? piece : line + piece;
            if (complete) return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
        }
    }

    int status() {
        return status;
    }

    /// The version of the node; empty if something else has answered.
    String version() {
        return version;
    }

    /// Whether the body is known to have at most so many bytes.
    boolean isWithin(long bytes) {
        return length != UNKNOWN && length <= bytes;
    }

    /// Whether the connection can take another request.
    boolean leavesConnectionReady() {
        return ended && !closes && in.position == in.limit;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int wanted) throws IOException {
        if (wanted == 0) return 0;
        if (!ended && remaining == 0) nextChunk();
        if (ended) return -1;
        if (!in.hasByte()) {
            if (chunked || length != UNKNOWN) throw closedEarly();
            ended = true;
            return -1;
        }
        var count = (int) Math.min(remaining, Math.min(wanted, in.limit - in.position));
        System.arraycopy(in.buffer, in.position, target, offset, count);
        in.position += count;
        remaining -= count;
        ended = remaining == 0 && !chunked;
        return count;
    }

    private void nextChunk() throws IOException {
        headBytes = 0;
        if (inChunks && !line().isEmpty()) throw new ProtocolException("a chunk of the answer is longer than it says");
        inChunks = true;
        var size = line();
        var extension = size.indexOf(';');
        remaining = number((extension < 0 ? size : size.substring(0, extension)).strip(), 16);
        while (remaining == 0 && !ended) ended = line().isEmpty(); // trailers
    }

    private static EOFException closedEarly() {
        return new EOFException("the connection was closed before the answer was complete");
    }
}
