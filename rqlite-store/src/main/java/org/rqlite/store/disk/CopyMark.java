// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// `DATA/copy`: this data directory was found to be a copy of a running member's, and the file says where that ran
/// (S23).
/// Without it, a supervisor would restart the copy until the member happens to be down, and the copy would take its
/// place.
///
/// @param dataFolder a node's data directory
public record CopyMark(Path dataFolder) {
    static final String NAME = "copy";

    /// Sets the mark, durably.
    ///
    /// @param original the node-to-node address of the member
    /// @throws IOException if the disk refuses
    public void set(String original) throws IOException {
        ForcedFile.write(file(), (original + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /// Why no node starts on the directory.
    ///
    /// @return fault and cure; empty if there is no mark
    /// @throws IOException if the disk refuses
    public Optional<String> refusal() throws IOException {
        if (!Files.isRegularFile(file())) return Optional.empty();
        var original = new String(Files.readAllBytes(file()), StandardCharsets.UTF_8).strip();
        return Optional.of(
                ("the data directory %1$s is a copy, and its node was found running at %2$s: to make a cluster"
                                + " of its own from the copy, run \"rqlited recover %1$s\" on one node, start that node with"
                                + " a -join list or -disco-key that does not lead to the original cluster, and let the others"
                                + " join it with empty data directories; to move the node here instead, stop it at %2$s first,"
                                + " then replace this directory with the one from there")
                        .formatted(dataFolder, original));
    }

    private Path file() {
        return dataFolder.resolve(NAME);
    }
}
