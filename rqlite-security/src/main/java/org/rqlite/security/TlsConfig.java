// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.nio.file.Path;
import java.util.Optional;

/// The flags of TLS for one port: that of HTTP, or that between nodes.
///
/// @param own what this node presents; without it, it can only dial
/// @param authorities whose certificates are trusted; empty for those that the JDK trusts
/// @param clients what is asked of who connects
/// @param servers what is asked of whom this node dials
public record TlsConfig(Optional<Pair> own, Optional<Path> authorities, Verify clients, Verify servers) {
    /// Two PEM files, which may be one.
    ///
    /// @param certificate the node's own first, then those of intermediate authorities
    /// @param key of the first certificate
    public record Pair(Path certificate, Path key) {}

    /// What is asked of the other side.
    ///
    /// @param certificate whether it needs one that is trusted
    /// @param name of a client its common name, or empty for any; of a server its name, or empty for the dialed
    ///     host
    public record Verify(boolean certificate, String name) {}
}
