// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.rqlite.api.Backup;
import org.rqlite.api.Backups;
import org.rqlite.api.SinkClosedException;
import org.rqlite.api.storage.Storage;
import org.rqlite.store.wiring.Holdings;

/// Writes a copy of this node's database into a file. While it is read the node takes no snapshot, so a slow storage
/// must not set the pace.
///
/// @param backups copies it
/// @param holdings knows the room
/// @param settings of the copy
record Spool(Backups backups, Holdings holdings, BackupSettings.Uploads settings) {
    private static final Duration BEGIN_MAX = Duration.ofSeconds(10);
    private static final int BUFFER_BYTES = 64 << 10;
    private static final long MARGIN_BYTES = 16 << 20; // before the reserve, at which clients would be refused

    /// @param file the caller deletes it, also after an exception
    /// @param calledOff as for an [StorageCall]
    Storage.Copy write(Path file, Supplier<Optional<String>> calledOff) throws IOException {
        var index = holdings.index(); // before: the copy may hold more, never less
        var digest = Sha256.digest();
        try (var stored = new DigestOutputStream(Files.newOutputStream(file), digest);
                var out = settings.compress() ? new FastGzip(stored) : stored) {
            backups.backUp(new Backup(settings.form(), List.of(), false, BEGIN_MAX), (bytes, offset, length) -> {
                var why = calledOff.get();
                if (why.isPresent()) throw new SinkClosedException(why.get());
                if (holdings.spareBytes() < MARGIN_BYTES)
                    throw new SinkClosedException("not enough disk space for the copy in " + holdings.scratch()
                            + ": free some space on that disk");
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    throw new SinkClosedException("cannot write " + file + ": " + StorageCall.reason(e));
                }
            });
        }
        return new Storage.Copy(file, Sha256.text(digest), index);
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
