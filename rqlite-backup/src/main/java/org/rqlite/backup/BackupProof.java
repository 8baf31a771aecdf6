// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Loads;
import org.rqlite.api.SinkClosedException;
import org.rqlite.store.inspect.Inspection;

/// Fetches a backup and checks it as a restore would, then says what it holds.
///
/// @param source fetches it
/// @param timeout of the fetching
/// @param scratch a folder with room for the database
/// @param output takes a line for each check that was passed, and for each table
/// @param extensions paths of the SQLite extensions that the database needs
public record BackupProof(
        BackupSource source, Duration timeout, Path scratch, PrintStream output, List<Path> extensions) {
    /// Checks a backup and prints its tables.
    ///
    /// @throws BackupException if it is missing, damaged or empty
    public void verify(BackupPlace place) {
        use(place, (_, inspection) -> tell(inspection.rows()));
    }

    /// Checks a backup and hands it over.
    ///
    /// @param user takes the database file, which is deleted afterwards
    /// @throws BackupException if it is missing or damaged
    void use(BackupPlace place, BiConsumer<Path, Inspection> user) {
        try {
            var file = Files.createTempFile(scratch, "rqlite-verify-", ".sqlite");
            file.toFile().deleteOnExit(); // also after Ctrl-C
            try {
                var done = StorageCall.within(timeout).run(() -> fetch(place, file));
                output.println("backup       " + done.location());
                output.println("size         " + done.storedBytes() + " bytes, the database has " + Files.size(file));
                output.println("sha256       "
                        + done.sha256().map(sum -> "ok, " + sum).orElse("not checked, none is stored for this backup"));
                var inspection = Inspection.of(file, extensions);
                output.println("quick_check  ok");
                user.accept(file, inspection);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException | DatabaseException e) {
            throw new BackupException(StorageCall.reason(e));
        }
    }

    private Download.Done fetch(BackupPlace place, Path file) throws IOException {
        var size = new AtomicLong();
        try (var out = Files.newOutputStream(file)) {
            return source.read(place, (bytes, offset, length) -> {
                if (size.addAndGet(length) > Loads.BYTES_MAX)
                    throw new SinkClosedException("it is larger than the 64 GB that can be restored");
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    throw new SinkClosedException("cannot write " + file + ", " + StorageCall.reason(e)
                            + ": set TMPDIR to a directory with enough free space");
                }
            });
        }
    }

    private void tell(SortedMap<String, Long> tables) {
        var rows = tables.values().stream().mapToLong(Long::longValue).sum();
        output.println("tables       " + tables.size());
        output.println("rows         " + rows);
        tables.forEach((name, count) -> output.printf("%11s  %s%n", count, name.replaceAll("\\p{Cc}", "?")));
        if (rows == 0)
            throw new BackupException(
                    "the backup is intact, but holds no rows: check that it is from the right cluster");
    }
}
