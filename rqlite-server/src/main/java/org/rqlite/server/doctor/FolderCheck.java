// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rqlite.security.PeerSecurity;
import org.rqlite.server.flags.Addresses;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.node.DataDirectory;
import org.rqlite.server.node.PeersFile;
import org.rqlite.store.StoreException;
import org.rqlite.store.inspect.Checkup;
import org.rqlite.store.inspect.FolderState;
import org.rqlite.store.recovery.Startup;

/// The data directory: whether it can be written, who uses it, whose it is, how much room there is, and whether a node
/// would start on it and get a leader.
///
/// @param line the flags
/// @param security with which the node would call the other members
record FolderCheck(CommandLine line, PeerSecurity security) implements Check {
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
        state.node().ifPresent(node -> {
            var wanted = line.word("node-id");
            if (!wanted.isEmpty() && !wanted.equals(node.nodeId())) {
                findings.add(Finding.error(
                        name(),
                        "it belongs to node " + node.nodeId() + ", but -node-id is " + wanted,
                        "start with -node-id " + node.nodeId()
                                + ", or give a new node a directory of its own and keep this one"));
            }
        });
        start(folder, state, findings);
    }

    private void start(Path folder, FolderState state, List<Finding> findings) throws IOException {
        var address = Addresses.raftAdvertised(line);
        var id = line.word("node-id");
        var checkup = new Checkup(folder, id.isEmpty() ? address : id, address, security);
        var problems = state.holder().isEmpty() ? checkup.start(line.toggle("fk")) : List.<Checkup.Problem>of();
        problems.forEach(problem -> findings.add(finding(name(), problem)));
        if (problems.isEmpty()) checkup.majority().ifPresent(problem -> findings.add(finding("majority", problem)));
        try {
            if (PeersFile.read(folder).isEmpty()) return;
            findings.add(Finding.warning(
                    name(),
                    "the next start recovers the cluster from the nodes in " + Startup.peersFile(folder),
                    "delete that file unless the other nodes are gone for good"));
        } catch (StoreException e) {
            findings.add(Finding.error(name(), String.valueOf(e.getMessage()), ""));
        }
    }

    private static Finding finding(String check, Checkup.Problem problem) {
        return new Finding(
                check, problem.isFatal() ? Severity.ERROR : Severity.WARNING, problem.fault(), problem.cure());
    }
}
