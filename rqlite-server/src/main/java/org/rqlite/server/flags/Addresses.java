// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.util.List;
import java.util.stream.Stream;

/// The advertised addresses, which are the bind addresses unless told otherwise. They have no zone: that is this
/// machine's own matter.
public final class Addresses {
    private Addresses() {}

    /// The address of the HTTP API for others.
    ///
    /// @param line the flags
    /// @return `host:port` if valid
    public static String httpAdvertised(CommandLine line) {
        var advertised = line.word("http-adv-addr");
        return told(advertised.isEmpty() ? line.word("http-addr") : advertised);
    }

    /// All of this node's addresses, bound and advertised, of both ports.
    ///
    /// @param line the flags
    /// @return each once
    public static List<String> own(CommandLine line) {
        return Stream.of(
                        plain(line.word("raft-addr")),
                        raftAdvertised(line),
                        plain(line.word("http-addr")),
                        httpAdvertised(line))
                .distinct()
                .toList();
    }

    /// The node-to-node address for others.
    ///
    /// @param line the flags
    /// @return `host:port` if valid
    public static String raftAdvertised(CommandLine line) {
        var advertised = line.word("raft-adv-addr");
        return told(advertised.isEmpty() ? line.word("raft-addr") : advertised);
    }

    /// An address in its one form, so that no two texts mean the same.
    ///
    /// @param address as it was given
    /// @return as it was given if it has not the form of one
    static String plain(String address) {
        return ListenAddress.parse(address).map(ListenAddress::toString).orElse(address);
    }

    private static String told(String address) {
        return ListenAddress.parse(address)
                .map(ListenAddress::withoutZone)
                .map(ListenAddress::toString)
                .orElse(address);
    }
}
