// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import org.rqlite.server.security.Security;
import org.rqlite.store.inspect.FolderState;

/// The steps of a start before anything listens.
final class Preparation {
    private static final System.Logger LOG = System.getLogger(Preparation.class.getName());

    private Preparation() {}

    /// Makes the data directory, and warns of an open node-to-node port.
    ///
    /// @throws StartException if there is an [Obstacle]; nothing was changed
    static void run(ServerConfig config, Security security) {
        var folder = config.dataFolder();
        refuseObstacles(config);
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new StartException("failed to create data directory " + folder, e);
        }
        var fresh = !Files.exists(folder.resolve("node.json"));
        LOG.log(
                Level.INFO,
                fresh
                        ? "no preexisting node state detected in " + folder + ", node may be bootstrapping"
                        : "preexisting node state detected in " + folder);
        // a node that was once started there, and has a database of its own since
        DataDirectory.ofRqlite(folder).ifPresent(found -> LOG.log(Level.WARNING, found.message()));
        if (config.addresses().isAlone()) return;
        var loopback = config.addresses().raftBindsLoopback();
        if (loopback && security.files().isEmpty()) return; // somebody tries it out
        security.gap()
                .ifPresent(gap -> LOG.log(
                        Level.WARNING,
                        "the node-to-node port %s is open to %s and %s; %s"
                                .formatted(
                                        config.addresses().raftBind(),
                                        loopback ? "all users of this machine" : "other machines",
                                        gap.fault(),
                                        gap.cure())));
    }

    /// Before anything is changed: what a person can mend is told in one line.
    private static void refuseObstacles(ServerConfig config) {
        var folder = config.dataFolder();
        try {
            var obstacle = DataDirectory.obstacle(folder);
            if (obstacle.isPresent()) {
                var failed = Files.isDirectory(folder) ? "open store" : "create data directory " + folder;
                throw refused(failed, obstacle.get());
            }
            var closed = new ListenPorts(
                            config.addresses().httpBind(), config.addresses().raftBind())
                    .closed();
            if (closed.isEmpty()) return;
            FolderState.read(folder).holder().ifPresent(process -> {
                throw new StartException("the node that uses " + folder + " is already running as process " + process);
            });
            var first = closed.getFirst();
            throw refused(first.flag().equals("http-addr") ? "start HTTP server" : "open store", first.obstacle());
        } catch (IOException e) {
            throw new StartException("failed to inspect data directory " + folder, e);
        }
    }

    private static StartException refused(String what, Obstacle obstacle) {
        return new StartException("failed to " + what + ": " + obstacle.message());
    }
}
