// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.PeerLimits;
import org.rqlite.store.peer.Question;

/// A node as it presents itself at its node-to-node port to whoever looks for what is wrong.
///
/// @param nodeId fixed with its data folder
/// @param incarnation made with its data folder
/// @param clusterId its cluster; empty if it is in none
/// @param apiUrl where clients reach it
public record NodeDescription(String nodeId, UUID incarnation, Optional<UUID> clusterId, String apiUrl) {
    /// Asks a node, in the name of nobody: it changes nothing there.
    ///
    /// @param address `host:port`
    /// @param timeout longest wait; positive
    /// @param security how to get in
    /// @throws ProtocolException if what is there is no node, or the handshake of TLS fails; it says why
    /// @throws IOException if nobody answers, or a node of another release
    public static NodeDescription ask(String address, Duration timeout, PeerSecurity security) throws IOException {
        try (var client = PeerClient.open(Greeting::stranger, PeerLimits.DEFAULT, UnaryOperator.identity(), security)) {
            var from = client.ask(address, new Question.Meta(), timeout).from();
            var member = from.member();
            return new NodeDescription(member.id(), member.incarnation(), from.cluster(), member.apiUrl());
        } catch (PeerException e) {
            throw e.kind() == PeerException.Kind.NOT_A_NODE ? new ProtocolException(e.getMessage()) : e;
        }
    }
}
