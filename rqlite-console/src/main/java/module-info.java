// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// The files of the web console. A node finds them as a service, and runs without them.
@NullMarked
module org.rqlite.console {
    requires org.rqlite.api;
    requires static org.jspecify;

    provides org.rqlite.api.ConsoleFiles with
            org.rqlite.console.BundledFiles;
}
