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

    /// @param file the caller deletes it, also after an exception
    /// @param calledOff as for an [StorageCall]
    Storage.Copy write(Path file, Supplier<Optional<String>> calledOff) throws IOException {
        var index = holdings.index(); // before: the copy may hold more, never less
        var digest = Sha256.digest();
        try (var stored = new DigestOutputStream(Files.newOutputStream(file), digest);
                var out = settings.compress() ? new FastGzip(stored) : stored) {
            backups.backUp(new Backup(settings.form(), List.of(), false, BEGIN_MAX), (bytes, offset, length) -> {
                var why = calledOff.get().or(() -> holdings.shortage(0));
                if (why.isPresent()) throw new SinkClosedException(why.get());
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    throw new SinkClosedException("cannot write " + file + ": " + StorageCall.reason(e));
                }
            });
        }
        return new Storage.Copy(file, Sha256.text(digest), index);
    }

    /// Ends the storing of a copy that would take the room of writes. A directory on another device may still share its
    /// space with the data directory, as in a ZFS pool, so the data disk is looked at in any case.
    void requireRoom(Path directory, long bytes) throws IOException {
        var shared = device(directory).equals(device(holdings.scratch()));
        var why = holdings.shortage(shared ? bytes : 0);
        if (why.isPresent())
            throw new IOException(why.get() + (shared ? "; " + directory + " is on the same disk" : ""));
    }

    private static Object device(Path directory) throws IOException {
        return Files.getAttribute(directory, "unix:dev");
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
