// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.util.Optional;
import java.util.function.Supplier;

/// What guards the node-to-node port, and how this node gets into those of others.
///
/// @param authorizer judges what other nodes ask for
/// @param joinAs who this node is when it joins or leaves; does not block
/// @param tls of the port
/// @param mode counts only with TLS
public record PeerSecurity(Authorizer authorizer, Supplier<Credentials> joinAs, Optional<Tls> tls, TlsMode mode) {
    /// Neither users nor TLS.
    public static PeerSecurity none() {
        return new PeerSecurity(Authorizer.open(), () -> Credentials.ANONYMOUS, Optional.empty(), TlsMode.REQUIRE);
    }

    /// The TLS with which other nodes are dialed.
    public Optional<Tls> dialing() {
        return tls.filter(_ -> mode != TlsMode.ALLOW);
    }
}
