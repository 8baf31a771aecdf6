// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.inspect.NodeDescription;
import org.rqlite.testkit.Ports;

/// Who is behind a node-to-node port.
class NodeDescriptionTest {
    private static final Duration WAIT = Duration.ofSeconds(5);

    @TempDir
    Path folder;

    @Test
    void aNodeTellsWhoItIsAndForgetsWhoAsked() throws IOException {
        try (var cluster = StoreCluster.formed(folder, 1)) {
            var node = cluster.node(1);

            var card = NodeDescription.ask(node.address(), WAIT, PeerSecurity.none());

            assertThat(card.nodeId()).isEqualTo("n1");
            assertThat(card.clusterId()).isEqualTo(node.cluster()).isPresent();
            assertThat(card.incarnation()).isNotEqualTo(new UUID(0, 0));
            assertThat(NodeDescription.ask(node.address(), WAIT, PeerSecurity.none()))
                    .isEqualTo(card);
            assertThat(StoreCluster.memberIds(node)).containsExactly("n1");
        }
    }

    @Test
    void nobodyAndAStrangerTellNothing() throws IOException {
        try (var stranger = new NotANode()) {
            assertThatThrownBy(() -> NodeDescription.ask(stranger.address(), WAIT, PeerSecurity.none()))
                    .isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> NodeDescription.ask("127.0.0.1:" + Ports.free(), WAIT, PeerSecurity.none()))
                .isInstanceOf(IOException.class);
    }
}
