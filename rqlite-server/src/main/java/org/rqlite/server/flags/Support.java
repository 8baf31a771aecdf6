// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

/// How far this program supports a flag (A20).
sealed interface Support {
    /// The flag works as its help text says.
    record Built() implements Support {}

    /// The flag is an older name of another flag.
    ///
    /// @param name the flag that it sets
    record Renamed(String name) implements Support {}

    /// The flag has no meaning in this implementation. It is accepted with a warning, so that existing manifests work.
    ///
    /// @param reason why the flag has no effect, as a clause
    record NoMeaning(String reason) implements Support {}
}
