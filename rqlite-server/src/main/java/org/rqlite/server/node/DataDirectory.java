// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What keeps any node from starting on a data folder. A start asks before it changes anything, and so does the doctor.
public final class DataDirectory {
    // others may lie there too, such as the lost+found of a volume
    private static final List<String> OURS =
            List.of("lock", "pid", "node.json", "db", "db/db.sqlite", "db/db.sqlite-wal", "raft", "tmp");

    private DataDirectory() {}

    /// Looks for it.
    ///
    /// @param folder absolute; need not exist
    /// @return the first obstacle
    /// @throws IOException if the folder cannot be looked at
    public static Optional<Obstacle> obstacle(Path folder) throws IOException {
        if (folder.toString().indexOf('?') >= 0) { // SQLite's driver takes what follows it for settings
            return Optional.of(new Obstacle(folder + " has a '?' in its path", "choose another name"));
        }
        var there = existing(folder);
        if (!Files.isDirectory(there)) {
            return Optional.of(new Obstacle(there + " cannot be written to: it is a file", "choose another path"));
        }
        var closed = Stream.concat(Stream.of(there), OURS.stream().map(folder::resolve))
                .filter(Files::exists)
                .filter(path -> !isOpen(path))
                .findFirst();
        if (closed.isPresent()) return Optional.of(closed(closed.get(), folder));
        return Files.exists(folder.resolve("node.json")) ? Optional.empty() : ofRqlite(folder);
    }

    /// Whether the folder holds what rqlite left, which means nothing to a node of this program.
    ///
    /// @param folder absolute; need not exist
    /// @return what to do about it
    public static Optional<Obstacle> ofRqlite(Path folder) {
        if (!Files.exists(folder.resolve("raft.db"))) return Optional.empty();
        var database = folder.resolve("db.sqlite");
        var cure = Files.exists(database)
                ? "to import its database, stop rqlite and run: rqlited recover -from %s %s".formatted(database, folder)
                : "start rqlite on it once more, take a backup, and load it into a node with an empty data directory";
        return Optional.of(
                new Obstacle(folder + " is a data directory of rqlite, which this program cannot use directly", cure));
    }

    private static boolean isOpen(Path path) {
        return Files.isReadable(path)
                && Files.isWritable(path)
                && (!Files.isDirectory(path) || Files.isExecutable(path));
    }

    private static Obstacle closed(Path path, Path folder) throws IOException {
        var self = Path.of("/proc/self");
        var user = Files.getOwner(self).getName(); // a number if it has no name
        var number = Files.getAttribute(self, "unix:uid"); // a container's user has another name outside of it, or none
        var owner = Files.getOwner(path).getName();
        var fault = "%s cannot be written by user %s".formatted(path, user);
        if (Files.getFileStore(path).isReadOnly()) {
            return new Obstacle(fault + ": its file system is read-only", "choose another data directory");
        }
        if (!owner.equals(user)) fault += ": it belongs to " + owner;
        if (!Files.exists(folder)) {
            return new Obstacle(fault, "run as root: install -d -o %s %s".formatted(number, folder));
        }
        var cure = owner.equals(user) ? "run: chmod -R u+rwX " : "run as root: chown -R " + number + " ";
        return new Obstacle(fault, cure + folder);
    }

    /// The folder, or the nearest one above it that exists.
    public static Path existing(Path folder) {
        var at = folder;
        while (!Files.exists(at) && at.getParent() != null) at = at.getParent();
        return at;
    }
}
