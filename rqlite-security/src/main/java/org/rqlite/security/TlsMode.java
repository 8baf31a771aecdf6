// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How much a node with a certificate insists on TLS with other nodes. Nodes of neighbouring modes understand each
/// other, and the first understands nodes without TLS: so a cluster is switched while it runs.
public enum TlsMode {
    /// Accepts both, dials without TLS.
    ALLOW,
    /// Accepts both, dials with TLS.
    PREFER,
    /// TLS alone.
    REQUIRE;

    /// As the flag has it.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Reads a [#word()].
    public static Optional<TlsMode> of(String word) {
        return Stream.of(values()).filter(mode -> mode.word().equals(word)).findFirst();
    }
}
