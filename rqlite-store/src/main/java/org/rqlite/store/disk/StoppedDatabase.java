// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rqlite.store.disk.Marker.Kind;
import org.rqlite.store.disk.MarkerFiles.Found;

/// The database files of a node that is not running.
///
/// @param folder `DATA/db`
public record StoppedDatabase(Path folder) {
    private static final List<String> WAL_FILES = List.of("db.sqlite-wal", "db.sqlite-shm");
    private static final long READ_BYTES_MAX = 4L << 30; // a few seconds

    /// The last entry that the next start will find in the snapshot, counted from 0; -1 if there is none.
    public long snapshotIndex() throws IOException {
        var index = -1L;
        for (var kind : Kind.values()) {
            if (new MarkerFiles(folder).read(kind) instanceof Found.Present(Marker marker))
                index = Math.max(index, marker.at().index());
        }
        return index;
    }

    /// Whether the node has never taken a snapshot, or has lost all of it.
    public boolean isEmpty() throws IOException {
        return snapshotIndex() < 0 && MainFile.pages(folder.resolve("db.sqlite")) <= 1;
    }

    /// Why the next start cannot get a database from this directory alone (S11). Changes nothing.
    ///
    /// @return empty if the database is usable, or if the log rebuilds it
    public Optional<String> loss(LogFolder log) throws IOException {
        if (new DifferingDatabase(folder).source().isPresent())
            return Optional.of("the database in " + folder + " differs from those of the majority");
        if (log.holdsEverything(MainFile.pages(folder.resolve("db.sqlite")))) return Optional.empty();
        return fault().map(why -> lost(folder, why));
    }

    static String lost(Path folder, String why) {
        return "no usable database in %s (%s), and the log no longer holds all writes".formatted(folder, why);
    }

    private Optional<String> fault() throws IOException {
        var markers = new MarkerFiles(folder);
        for (var kind : Kind.values()) {
            if (markers.read(kind) instanceof Found.Damaged) return Optional.of("marker " + kind + " is damaged");
        }
        if (!(markers.read(Kind.CLEAN) instanceof Found.Present(Marker clean)))
            return snapshotIndex() < 0 ? Optional.of("there is no marker CLEAN") : Optional.empty();
        if (snapshotIndex() > clean.at().index()) return Optional.empty(); // a start finishes what was interrupted
        return Recovery.fault(clean, folder.resolve("db.sqlite"), clean.mainBytes() <= READ_BYTES_MAX);
    }

    /// Copies the files that a start would use into a new directory.
    public void copyTo(Path target) throws IOException {
        var needless = needless();
        Files.createDirectories(target);
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                var name = file.getFileName().toString();
                if (!needless.contains(name)) Files.copy(file, target.resolve(name));
            }
        }
    }

    /// Deletes the WAL if the next start would (A2). A write without an end may have filled the disk with it.
    public void discardWal(LogFolder log) throws IOException {
        var markers = new MarkerFiles(folder);
        var main = folder.resolve("db.sqlite");
        var isIntact = switch (markers.read(Kind.CLEAN)) {
            case Found.Present(Marker clean) ->
                Files.exists(main) && Files.size(main) == clean.mainBytes() && !markers.isMainFileDoubtful(main);
            case Found.Absent _ -> log.firstIndex().orElse(-1) == 0;
            case Found.Damaged _ -> false;
        };
        if (!isIntact) return; // `recover -from` may need it
        for (var name : needless()) ForcedFile.delete(folder.resolve(name));
    }

    /// Only an unfinished snapshot needs the WAL. Otherwise all that it holds is in the log.
    private List<String> needless() throws IOException {
        return new MarkerFiles(folder).read(Kind.INTENT) instanceof Found.Absent ? WAL_FILES : List.of();
    }
}
