// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.rqlite.server.flags.Addresses;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.ListenAddress;
import org.rqlite.store.StoreConfig;

/// Where a node listens, and where others find it.
///
/// @param httpBind of the HTTP API
/// @param httpAdvertised `host:port` if one was given; empty for the address bound
/// @param raftBind between nodes
/// @param raftAdvertised `host:port`
public record AddressConfig(
        ListenAddress httpBind, String httpAdvertised, ListenAddress raftBind, String raftAdvertised) {
    static AddressConfig of(CommandLine line) {
        return new AddressConfig(
                split(line.word("http-addr")),
                line.word("http-adv-addr").isEmpty() ? "" : Addresses.httpAdvertised(line),
                split(line.word("raft-addr")),
                Addresses.raftAdvertised(line));
    }

    /// The address of the HTTP API for others.
    ///
    /// @param boundPort where it listens in fact
    ListenAddress httpForOthers(int boundPort) {
        return httpAdvertised.isEmpty()
                ? new ListenAddress(httpBind.host(), boundPort).withoutZone()
                : split(httpAdvertised);
    }

    /// Whether the node has no node-to-node port, as only an embedded one may.
    boolean isAlone() {
        return raftAdvertised.equals(StoreConfig.Addresses.NOWHERE);
    }

    /// Whether only this machine can reach the node-to-node port; a name that does not resolve counts as such, for
    /// nobody will listen there.
    boolean raftBindsLoopback() {
        try {
            return !raftBind.host().isEmpty()
                    && InetAddress.getByName(raftBind.host()).isLoopbackAddress();
        } catch (UnknownHostException _) {
            return true;
        }
    }

    private static ListenAddress split(String address) {
        return ListenAddress.parse(address).orElseThrow(() -> new IllegalArgumentException("no address: " + address));
    }
}
