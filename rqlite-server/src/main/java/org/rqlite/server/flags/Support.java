// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.util.Set;

/// How far this program supports a flag (A20).
sealed interface Support {
    /// The flag works as its help text says.
    record Built() implements Support {}

    /// The flag is an older name of another flag.
    ///
    /// @param name the flag that it sets
    record Renamed(String name) implements Support {}

    /// The flag is known, but its feature is not built yet. A value that asks for the feature prevents the node from
    /// starting, because ignoring the request could cost data.
    ///
    /// @param part the missing feature, as a noun phrase
    /// @param harmless values besides the default that do not ask for the feature
    record NotBuilt(String part, Set<FlagValue> harmless) implements Support {
        public NotBuilt {
            harmless = Set.copyOf(harmless);
        }
    }

    /// The flag has no meaning in this implementation. It is accepted with a warning, so that existing manifests work.
    ///
    /// @param reason why the flag has no effect, as a clause
    record NoMeaning(String reason) implements Support {}
}
