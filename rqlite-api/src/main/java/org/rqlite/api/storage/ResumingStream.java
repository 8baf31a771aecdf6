// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.storage;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// The bytes of one version of an object, which go on at the same byte after a connection has broken. For one thread.
///
/// It gives up after eight attempts in a row that bring no byte, with 13 seconds of pauses between them, or when its
/// thread is interrupted.
public final class ResumingStream extends InputStream {
    private static final int ATTEMPTS_MAX = 8;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    private final long size;
    private final Source source;
    private final Progress progress = new Progress();

    private static final class Progress {
        InputStream rest = InputStream.nullInputStream();
        boolean broken;
        long position;
    }

    /// Opens the object again.
    @FunctionalInterface
    public interface Source {
        /// Asks for the rest of the version that was read so far.
        ///
        /// @param offset of the first byte that is wanted
        /// @return the bytes from there on; empty if the object was replaced or deleted
        /// @throws IOException if another attempt may succeed
        Optional<InputStream> from(long offset) throws IOException;
    }

    /// Takes over a download that has begun.
    ///
    /// @param first the object from its first byte on; closed by this stream
    /// @param size of the object in bytes; negative if it is not known
    /// @param source asked after each break
    public ResumingStream(InputStream first, long size, Source source) {
        progress.rest = first;
        this.size = size;
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) return 0;
        if (progress.position == size) return -1;
        for (var attempt = 0; ; attempt++) {
            try {
                if (progress.broken && !reopen()) break;
                var read = progress.rest.read(into, offset, length);
                if (read < 0 && progress.position < size) throw new EOFException("the connection was closed");
                progress.position += Math.max(0, read);
                return read;
            } catch (IOException e) {
                progress.broken = true;
                if (attempt == ATTEMPTS_MAX) {
                    throw new IOException(
                            "the download broke off at byte " + progress.position + " and could not be resumed, " + e,
                            e);
                }
                LockSupport.parkNanos(FIRST_PAUSE.toNanos() << attempt);
                if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
            }
        }
        throw new IOException("the object was replaced while it was being read: try again");
    }

    private boolean reopen() throws IOException {
        var old = progress.rest;
        progress.rest = InputStream.nullInputStream();
        old.close();
        var rest = source.from(progress.position);
        if (rest.isEmpty()) return false;
        progress.rest = rest.get();
        progress.broken = false;
        return true;
    }

    /// The rest of an object in the answer to an HTTP request for a range. A server may ignore the range.
    ///
    /// @param body of the answer; closed if this fails
    /// @param contentRange the answer's header of that name; empty if it has none
    /// @param offset of the first byte that was asked for
    /// @return `body`, at that byte
    /// @throws IOException if it breaks off before, or is another range
    public static InputStream at(InputStream body, Optional<String> contentRange, long offset) throws IOException {
        try {
            if (contentRange.isEmpty()) body.skipNBytes(offset);
            else if (!contentRange.get().startsWith("bytes " + offset + "-"))
                throw new IOException("the server sent another range than the one from byte " + offset);
            return body;
        } catch (IOException e) {
            body.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        progress.rest.close();
    }
}
