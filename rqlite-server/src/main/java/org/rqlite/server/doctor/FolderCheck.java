// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.node.DataDirectory;
import org.rqlite.store.inspect.FolderState;

/// The data folder: whether it can be written, who uses it, whose it is, how much room there is.
///
/// @param line the flags
record FolderCheck(CommandLine line) implements Check {
    private static final long ROOM_LEAST = 100L << 20;
    private static final long ROOM_GOOD = 1L << 30;

    @Override
    public String name() {
        return "data-folder";
    }

    @Override
    public List<Finding> look() throws IOException {
        if (line.dataFolder().isEmpty()) return List.of();
        var folder = Path.of(line.dataFolder()).toAbsolutePath();
        var obstacle = DataDirectory.obstacle(folder);
        if (obstacle.isPresent()) return List.of(Finding.error(name(), obstacle.get()));
        var findings = new ArrayList<Finding>();
        room(DataDirectory.existing(folder).toFile().getUsableSpace(), folder, findings);
        if (Files.isDirectory(folder)) state(folder, findings);
        if (findings.isEmpty()) findings.add(Finding.ok(name(), folder + " can be written"));
        return findings;
    }

    private void room(long room, Path folder, List<Finding> findings) {
        var text = "%d MB free for %s".formatted(room >> 20, folder);
        var cure = "free some disk space: a node stops when its disk is full";
        if (room < ROOM_LEAST) findings.add(Finding.error(name(), text, cure));
        else if (room < ROOM_GOOD) findings.add(Finding.warning(name(), text, cure));
    }

    private void state(Path folder, List<Finding> findings) throws IOException {
        var user = System.getProperty("user.name");
        var owner = Files.getOwner(folder).getName();
        if (!owner.equals(user)) {
            findings.add(Finding.warning(
                    name(),
                    folder + " belongs to user " + owner + ", but this command runs as " + user,
                    "run the node as " + owner + ", or change the owner of the directory with chown -R"));
        }
        var state = FolderState.read(folder);
        state.holder()
                .ifPresent(holder -> findings.add(Finding.warning(
                        name(),
                        folder + " is in use by process " + holder,
                        "a second node cannot start on it; if that process is this node, no action is needed")));
        state.damage()
                .ifPresent(damage -> findings.add(Finding.error(name(), damage, "follow the advice in the message")));
        state.node().ifPresent(node -> {
            var wanted = line.word("node-id");
            if (!wanted.isEmpty() && !wanted.equals(node.nodeId())) {
                findings.add(Finding.error(
                        name(),
                        "it belongs to node " + node.nodeId() + ", but -node-id is " + wanted,
                        "start with -node-id " + node.nodeId() + ", or give the new node an empty data directory"));
            }
        });
    }
}
