// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// `DATA/db/DIFFERS`: the database was found to differ from those of the majority. Once another one is there, it is
/// kept as `DATA/differing.sqlite`, the last one alone, if the disk has room for it.
final class DifferingDatabase {
    private static final System.Logger LOG = System.getLogger(DifferingDatabase.class.getName());

    private final Path mark;
    private final Path evidence;

    /// @param folder of the database
    DifferingDatabase(Path folder) {
        this.mark = folder.resolve("DIFFERS");
        this.evidence = folder.resolveSibling("differing.sqlite");
    }

    void write(String source) throws IOException {
        ForcedFile.write(mark, source.getBytes(StandardCharsets.UTF_8));
    }

    /// Whom to fetch another database from; nothing if this one does not differ.
    Optional<String> source() throws IOException {
        return Files.exists(mark) ? Optional.of(Files.readString(mark)) : Optional.empty();
    }

    /// Moves the file away, or deletes it if as much again would not fit on the disk.
    void setAside(Path file) throws IOException {
        if (!Files.exists(mark) || !Files.exists(file)) return;
        ForcedFile.delete(evidence);
        if (FreeSpace.of(file) < Files.size(file)) {
            LOG.log(Level.WARNING, "not enough disk space to keep the database that differs, so it is deleted");
            ForcedFile.delete(file);
            return;
        }
        ForcedFile.rename(file, evidence);
        LOG.log(Level.WARNING, () -> "the database that differs is kept for inspection file=" + evidence);
    }

    void settled() throws IOException {
        ForcedFile.delete(mark);
    }
}
