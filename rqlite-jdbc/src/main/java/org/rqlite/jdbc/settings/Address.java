// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.settings;

import java.util.Optional;
import java.util.regex.Pattern;

/// Where a node has its HTTP API.
///
/// @param host a name or an IP address, without brackets
/// @param port 1 to 65535
public record Address(String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(?:\\[([0-9a-fA-F.]*:[0-9a-fA-F:.]*(?:%[\\w.-]+)?)]|([\\w.-]{1,253}))(?::([0-9]{1,5}))?");

    /// Reads `host`, `host:port` or `[IPv6]:port`.
    ///
    /// @return empty if it is none of these
    public static Optional<Address> parse(String text, int defaultPort) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) return Optional.empty();
        var host = parts.group(1) == null ? parts.group(2) : parts.group(1);
        var port = parts.group(3) == null ? defaultPort : Integer.parseInt(parts.group(3));
        return port < 1 || port > 65_535 ? Optional.empty() : Optional.of(new Address(host, port));
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
