// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.rqlite.server.flags.ListenAddress;

/// Whether this machine lets a node listen at its two addresses. A start asks before anything listens, since what its
/// libraries say of a port that they do not get is long and names no flag.
///
/// @param http of the HTTP API
/// @param raft between nodes
public record ListenPorts(ListenAddress http, ListenAddress raft) {

    /// An address at which a node cannot listen.
    ///
    /// @param flag that named it, without a dash
    /// @param obstacle fault and cure
    public record Closed(String flag, Obstacle obstacle) {}

    /// Listens at both for a moment.
    ///
    /// @return none if all is well
    public List<Closed> closed() {
        var closed = new ArrayList<Closed>();
        try (var api = new ServerSocket();
                var node = new ServerSocket()) {
            open(api, "http-addr", http, closed);
            open(node, "raft-addr", raft, closed);
        } catch (IOException e) {
            closed.add(new Closed("http-addr", new Obstacle("cannot try the ports: " + e.getMessage(), "")));
        }
        return closed;
    }

    private void open(ServerSocket socket, String flag, ListenAddress address, List<Closed> closed) {
        var port = address.port();
        var at = address.host().isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(address.host(), port);
        try {
            if (at.isUnresolved()) throw new IOException("the name does not resolve");
            socket.setReuseAddress(true);
            socket.bind(at);
        } catch (IOException e) {
            var text = "cannot listen on %s, the address of -%s: ".formatted(address, flag);
            closed.add(new Closed(flag, obstacle(text, String.valueOf(e.getMessage()), flag, port)));
        }
    }

    /// @param reason the kernel's, or ours
    private Obstacle obstacle(String text, String reason, String flag, int port) {
        if (reason.contains("in use")) {
            var cure = http.port() == raft.port()
                    ? "give -http-addr and -raft-addr different ports"
                    : "stop the program that listens there (ss -ltnp sport = :%d), or choose another port"
                            .formatted(port);
            return new Obstacle(text + "the port is in use", cure);
        }
        if (reason.contains("assign")) {
            var cure = "listen on 0.0.0.0 or an address of this machine, and set the address that others use with -"
                    + flag.replace("-", "-adv-");
            return new Obstacle(text + "this machine has no such address", cure);
        }
        if (reason.contains("denied")) {
            return new Obstacle(text + "this user is not allowed to listen on that port", "choose a port above 1023");
        }
        return new Obstacle(text + reason, "check the name and this machine's DNS");
    }
}
