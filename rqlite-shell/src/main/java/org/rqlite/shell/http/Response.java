// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.Objects;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.Value;

/// The answer of a node. As a stream it is the body, which throws [ShellException] if it breaks off.
///
/// The first piece of the body comes with the head, so a short answer is complete before anything of it is shown.
public final class Response extends InputStream {
    private static final int PIECE_BYTES = 256 << 10;
    private static final int FEED_PIECE_BYTES = 16 << 10;
    private static final int DOCUMENT_BYTES_MAX = 16 << 20;
    private static final int MESSAGE_BYTES_MAX = 2000;

    private final HttpURLConnection connection;
    private final Patience patience;
    private final int status;
    private final String reason;
    private final InputStream body;
    private final byte[] first;
    private ByteArrayInputStream piece;
    private long received;
    private boolean ended;

    Response(HttpURLConnection connection, Patience patience) throws IOException {
        this.connection = connection;
        this.patience = patience;
        status = connection.getResponseCode();
        if (status < 0) throw new ProtocolException("the answer is not HTTP");
        reason = Objects.requireNonNullElse(connection.getResponseMessage(), "");
        var stream = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        body = stream == null ? InputStream.nullInputStream() : stream;
        first = nextPiece();
        piece = new ByteArrayInputStream(first);
    }

    private byte[] nextPiece() throws IOException {
        var isFeed = header("Content-Type").startsWith("text/event-stream");
        var bytes = isFeed ? arrived() : body.readNBytes(PIECE_BYTES);
        received += bytes.length;
        ended = isFeed ? bytes.length == 0 : bytes.length < PIECE_BYTES;
        if (ended) body.close();
        if (ended && status == 200 && received < size()) throw new EOFException("the connection was closed");
        return bytes;
    }

    /// What has come so far, and one byte at least unless the body has ended.
    private byte[] arrived() throws IOException {
        var bytes = new byte[FEED_PIECE_BYTES];
        return Arrays.copyOf(bytes, Math.max(0, body.read(bytes)));
    }

    public int status() {
        return status;
    }

    /// Such as `404 Not Found`.
    public String statusLine() {
        return (status + " " + reason).strip();
    }

    /// Of the body in bytes; negative if unknown.
    public long size() {
        return connection.getContentLengthLong();
    }

    /// Empty if something other than a node has answered.
    String version() {
        return header("X-Rqlite-Version");
    }

    String header(String name) {
        return Objects.requireNonNullElse(connection.getHeaderField(name), "");
    }

    /// A short body as JSON, without consuming it; otherwise [Value#NULL].
    public Value peek() {
        return first.length < PIECE_BYTES ? Json.parse(first) : Value.NULL;
    }

    /// The error code of a request that has failed as a whole, or the empty text.
    public String code() {
        return fullCode().replaceFirst("/.*", "");
    }

    private String fullCode() {
        var told = header("X-Rqlite-Error");
        return told.isEmpty() ? EarlierErrors.of(this) : told;
    }

    /// Whether a write was carried out, and only its results are lost.
    boolean isCarriedOut() {
        return fullCode().equals("unknown/carried_out");
    }

    /// Whether nothing was done because other nodes of the cluster know neither keys nor the exact form.
    public boolean awaitsUpgrade() {
        return fullCode().equals("unavailable/upgrading");
    }

    /// The beginning of the body.
    public String message() {
        return new String(first, 0, Math.min(first.length, MESSAGE_BYTES_MAX), UTF_8).strip();
    }

    /// Returns this, or closes it and throws if the status tells a failure.
    public Response successful() {
        if (status / 100 == 2) return this;
        close();
        throw refusal();
    }

    public ShellException refusal() {
        if (status == 401) {
            var hint = "Check the user (-u), the password, and the user's permissions.";
            return new ShellException(Failure.COMMAND, "unauthorized", hint);
        }
        var error = peek().member("error").text();
        if (!code().isEmpty() && !error.isEmpty()) return new ShellException(error);
        return new ShellException(
                "server responded with " + statusLine() + (message().isEmpty() ? "" : ": ") + message());
    }

    /// Reads a successful answer as JSON, and closes it.
    public Value json() {
        try (var in = successful()) {
            var document = Json.parse(in.readNBytes(DOCUMENT_BYTES_MAX));
            if (document.isNull()) throw new ShellException("the answer is not JSON: " + message());
            return document;
        } catch (IOException e) {
            throw ShellException.cannot("read the answer", e);
        }
    }

    @Override
    public int read() {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        try {
            if (piece.available() == 0 && !ended) piece = new ByteArrayInputStream(patience.await(this::nextPiece));
            return piece.read(target, offset, length);
        } catch (IOException e) {
            throw new ShellException(Failure.UNREACHABLE, "the answer broke off: " + ShellException.reason(e));
        }
    }

    /// Closes the connection if the body has not ended, upon which the node stops the request.
    @Override
    public void close() {
        if (!ended) connection.disconnect();
    }
}
