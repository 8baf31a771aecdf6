// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Puts another node in the place of the one in a data folder, and keeps the old one in `DATA/replaced-N`. Whatever
/// moment a crash hits, the folder holds the old node, or the next start finishes the exchange.
///
/// @param data the data folder, locked by this process
public record FolderExchange(Path data) {
    private static final String REPLACED = "replaced-";
    private static final String NODE_FILE = "node.json"; // comes first: with it the new node counts
    private static final List<String> OTHERS =
            List.of("db", "raft", "founding", "addresses", "changes", RejoinFile.NAME, CopyMark.NAME);
    // rqlite's own, of its versions 7 to 10: going back to it is then a matter of moving them back
    private static final List<String> OF_RQLITE = List.of(
            "raft.db",
            "db.sqlite",
            "db.sqlite-wal",
            "db.sqlite-shm",
            "clean_snapshot",
            "snapshots",
            "rsnapshots",
            "wsnapshots",
            "wal-staging",
            "extensions",
            "cdc");

    /// Where the new node is made: a data folder of its own.
    ///
    /// @return emptied
    /// @throws IOException if the disk refuses
    public Path begin() throws IOException {
        FolderTree.delete(unfinished());
        return Files.createDirectories(unfinished().resolve("node"));
    }

    /// For what is needed only until [#complete()].
    ///
    /// @return in the file system of the data folder
    /// @throws IOException if the disk refuses
    public Path scratch() throws IOException {
        return Files.createDirectories(unfinished().resolve("scratch"));
    }

    /// Exchanges the nodes.
    ///
    /// @return where the old one is now
    /// @throws IOException if the disk refuses; either nothing was changed, or the next start finishes it
    public Path complete() throws IOException {
        FolderTree.delete(scratch());
        var number = 1;
        while (Files.exists(data.resolve(REPLACED + number))) number++;
        var replaced = data.resolve(REPLACED + number);
        ForcedFile.rename(unfinished(), replaced); // from here on it is decided
        finish(replaced);
        return replaced;
    }

    /// Removes what was made since [#begin()]; nothing after [#complete()].
    ///
    /// @throws IOException if the disk refuses
    public void abandon() throws IOException {
        FolderTree.delete(unfinished());
    }

    /// Finishes an exchange that a crash interrupted, if there is one. Before anything else reads the folder.
    ///
    /// @throws IOException if the disk refuses
    public void finish() throws IOException {
        try (var all = Files.newDirectoryStream(data, REPLACED + "*")) {
            for (var replaced : all) finish(replaced);
        }
    }

    private void finish(Path replaced) throws IOException {
        var next = replaced.resolve("node");
        if (!Files.exists(next)) return;
        if (Files.exists(next.resolve(NODE_FILE))) {
            for (var name : OTHERS) move(data, replaced, name);
            for (var name : OF_RQLITE) move(data, replaced, name);
            move(data, replaced, NODE_FILE);
            move(next, data, NODE_FILE);
        }
        for (var name : OTHERS) move(next, data, name);
        FolderTree.delete(next);
    }

    private static void move(Path from, Path to, String name) throws IOException {
        if (!Files.exists(from.resolve(name))) return;
        ForcedFile.rename(from.resolve(name), to.resolve(name));
        ForcedFile.forceFolder(from);
    }

    private Path unfinished() {
        return data.resolve("recovering");
    }
}
