// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.Optional;

/// The files of the web console, found as a service. A node without a provider has no console. Any thread may call.
public interface ConsoleFiles {
    /// Reads one file.
    ///
    /// @param name the path below `/console/` as the client sent it, such as `index.html`
    /// @return empty if the console has no such file
    Optional<byte[]> read(String name);
}
