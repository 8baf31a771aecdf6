// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.net.InetAddress;
import java.util.Optional;
import org.rqlite.api.disco.HostPort;

/// The value of `-http-addr` or `-raft-addr`. Unlike a [HostPort], it may leave the host or the port open.
///
/// @param host a name or a literal without brackets; empty for all addresses of this machine
/// @param port 0..65535; 0 lets the system choose one
public record ListenAddress(String host, int port) {
    /// Reads `host:port` or `:port`, with IPv6 literals in brackets.
    ///
    /// @return empty if the text has another form
    public static Optional<ListenAddress> parse(String text) {
        var colon = text.lastIndexOf(':');
        var digits = text.substring(colon + 1);
        if (colon < 0 || !digits.matches("[0-9]{1,5}") || Integer.parseInt(digits) > 65_535) return Optional.empty();
        return hostOf(text).map(host -> new ListenAddress(host, Integer.parseInt(digits)));
    }

    /// The host of an address, whatever follows the colon.
    ///
    /// @return empty if there is no colon, or no valid host before it
    public static Optional<String> hostOf(String text) {
        var colon = text.lastIndexOf(':');
        if (colon == 0) return Optional.of("");
        return HostPort.parse(text.substring(0, colon + 1) + 1).map(HostPort::host);
    }

    /// Whether the host is an IP literal that means every address. As in rqlite, the empty host is not.
    public boolean isUnspecified() {
        try {
            return !host.isEmpty() && InetAddress.ofLiteral(host).isAnyLocalAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// The address as other machines are told it: the zone of a link-local address has a meaning on this one only.
    public ListenAddress withoutZone() {
        return new ListenAddress(host.replaceFirst("%.*", ""), port);
    }

    /// `host:port`, with IPv6 literals in brackets.
    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
