// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Automatic backup and restore, and the commands on backups. The kinds of storage are handed in.
@NullMarked
module org.rqlite.backup {
    requires transitive org.rqlite.api;
    requires transitive org.rqlite.store;
    // reads the settings
    requires org.rqlite.disco.config;
    requires static org.jspecify;

    exports org.rqlite.backup;
}
