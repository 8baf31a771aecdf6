// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.ListenAddress;
import org.rqlite.server.node.ListenPorts;
import org.rqlite.store.inspect.FolderState;

/// Whether the ports to listen on are free.
///
/// @param line the flags
record PortCheck(CommandLine line) implements Check {
    @Override
    public String name() {
        return "ports";
    }

    @Override
    public List<Finding> look() throws IOException {
        var http = ListenAddress.parse(line.word("http-addr"));
        var raft = ListenAddress.parse(line.word("raft-addr"));
        if (http.isEmpty() || raft.isEmpty()) return List.of(); // said elsewhere
        var closed = new ListenPorts(http.get(), raft.get()).closed();
        if (closed.isEmpty()) return List.of(Finding.ok(name(), "both are free"));
        if (runs()) return List.of(Finding.ok(name(), "in use, and the node of this data directory is running"));
        return closed.stream()
                .map(port -> Finding.error(name(), port.obstacle()))
                .toList();
    }

    private boolean runs() throws IOException {
        var folder = Path.of(line.dataFolder());
        return Files.isDirectory(folder) && FolderState.read(folder).holder().isPresent();
    }
}
