// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// The shell `rqlite`. It knows a node only by its HTTP API.
@NullMarked
module org.rqlite.shell {
    requires de.siegmar.fastcsv;
    requires info.picocli;
    // JLine takes signals from it
    requires jdk.unsupported;
    requires org.jline.reader;
    requires org.jline.terminal.ffm;
    requires org.rqlite.api;
    // reads certificates and keys as a node does
    requires org.rqlite.security;
    requires tools.jackson.core;
    requires static org.jspecify;
}
