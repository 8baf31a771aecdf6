// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rqlite.store.StoreException;
import org.rqlite.store.apply.SqliteDatabase;

/// A database file that a person has picked, with what is still in a journal beside it.
///
/// @param file only read; no program writes into it
public record PickedFile(Path file) implements Refounding.Origin {
    private static final List<String> JOURNALS = List.of("-wal", "-journal");

    /// The file itself if it is whole, else a copy with the journal folded in.
    @Override
    public Path file(Path scratch) throws IOException {
        if (!Files.isRegularFile(file)) throw new StoreException(file + " is no file");
        if (Files.size(file) == 0) throw new StoreException(file + " is empty");
        var journals = JOURNALS.stream().filter(this::holdsSomething).toList();
        if (journals.isEmpty()) return file;
        var copy = Files.copy(file, scratch.resolve("picked.sqlite"));
        for (var journal : journals) Files.copy(beside(journal), scratch.resolve("picked.sqlite" + journal));
        SqliteDatabase.finishCheckpoint(copy);
        return copy;
    }

    private boolean holdsSomething(String journal) {
        return beside(journal).toFile().length() > 0;
    }

    private Path beside(String journal) {
        return file.resolveSibling(file.getFileName() + journal);
    }
}
