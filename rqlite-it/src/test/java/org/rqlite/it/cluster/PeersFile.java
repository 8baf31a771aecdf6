// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import org.rqlite.it.TestNode;

/// What an operator does to recover a cluster with `raft/peers.json`.
public final class PeersFile {
    private PeersFile() {}

    /// Gives stopped nodes the file that lists them, starts them with the flags that they have, and waits for them.
    public static void recover(List<TestNode> nodes) throws IOException {
        var json = nodes.stream()
                .map(node -> "{\"id\":\"%s\",\"address\":\"%s\"}"
                        .formatted(node.id(), node.place().advertised()))
                .collect(Collectors.joining(",", "[", "]"));
        for (var node : nodes) {
            Files.writeString(
                    Files.createDirectories(node.data().resolve("raft")).resolve("peers.json"), json);
            node.launch();
        }
        nodes.forEach(TestNode::awaitReady);
        for (var node : nodes)
            assertThat(node.data().resolve("raft/peers.json")).doesNotExist();
    }
}
