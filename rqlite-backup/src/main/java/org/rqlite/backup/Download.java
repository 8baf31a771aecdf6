// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.security.DigestInputStream;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.rqlite.api.BackupSink;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.storage.Storage;

/// A backup that is being read.
///
/// @param location for people
/// @param bytes as stored
/// @param sum that is stored for them; empty if there is none
record Download(String location, InputStream bytes, Optional<Sum> sum) {
    private static final System.Logger LOG = System.getLogger(Download.class.getName());
    private static final int PIECE_BYTES = 64 << 10;

    /// A stored checksum.
    ///
    /// @param sha256 in lower-case hex
    /// @param binding false if the backup may have been replaced since: then a difference is no sign of damage
    record Sum(String sha256, boolean binding) {}

    /// What was read.
    ///
    /// @param location for people
    /// @param storedBytes before unpacking
    /// @param sha256 that they have, if it was stored
    record Done(String location, long storedBytes, Optional<String> sha256) {}

    /// Hands the database over, unpacked if it is packed, and closes the stream.
    ///
    /// @throws IOException if not all of it came
    /// @throws InvalidDatabaseException if what came is damaged
    Done unpack(BackupSink sink) throws IOException {
        try (var stored = new Summed(bytes)) {
            var in = new BufferedInputStream(stored, PIECE_BYTES);
            in.mark(2);
            var packed = in.read() == 0x1f && in.read() == 0x8b;
            in.reset();
            try (var plain = packed ? new GZIPInputStream(in, PIECE_BYTES) : in) {
                var piece = new byte[PIECE_BYTES];
                for (var read = plain.read(piece); read >= 0; read = plain.read(piece)) sink.piece(piece, 0, read);
                in.transferTo(OutputStream.nullOutputStream());
            } catch (ZipException | EOFException e) {
                throw new InvalidDatabaseException("its gzip is damaged or cut off, " + StorageCall.reason(e));
            }
            return new Done(location, stored.size, confirmed(Sha256.text(stored.getMessageDigest()), packed));
        }
    }

    /// @param packed whether the bytes have passed the CRC of gzip, which damaged ones do not
    private Optional<String> confirmed(String actual, boolean packed) {
        if (sum.isEmpty() || sum.get().sha256().equals(actual)) return sum.map(Sum::sha256);
        if (sum.get().binding() && !packed) {
            throw new InvalidDatabaseException(
                    "it fails its checksum, expected=" + sum.get().sha256() + " actual=" + actual
                            + " (if you replaced the backup yourself, delete its " + Storage.SUM_SUFFIX + " file)");
        }
        LOG.log(
                Level.WARNING,
                "ignoring the stored checksum of " + location + ", which was made for a backup that has been replaced");
        return Optional.empty();
    }

    private static final class Summed extends DigestInputStream {
        private long size;

        Summed(InputStream in) {
            super(in, Sha256.digest());
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
            try {
                var read = super.read(into, offset, length);
                size += Math.max(0, read);
                return read;
            } catch (EOFException e) { // of the connection, which says nothing against the backup
                throw new IOException("the connection broke off", e);
            }
        }
    }
}
