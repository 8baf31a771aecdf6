// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.rqlite.security.PeerSecurity;

/// Opens clients without TLS, a user or a proxy.
public final class PlainClients {
    private PlainClients() {}

    public static PeerClient open(Supplier<Greeting> self, PeerLimits limits) {
        return PeerClient.open(self, limits, UnaryOperator.identity(), PeerSecurity.none());
    }
}
