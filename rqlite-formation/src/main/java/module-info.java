// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Automatic clustering: gets a node into its cluster by a list of addresses, by DNS or by a registry. It only asks and
/// retries; the store keeps founding and joining safe, behind [org.rqlite.api.Formation].
@NullMarked
module org.rqlite.formation {
    requires transitive org.rqlite.api;
    requires transitive org.rqlite.security;
    // reads JSON
    requires org.rqlite.disco.config;
    requires static org.jspecify;

    exports org.rqlite.formation;
    exports org.rqlite.formation.discovery;
    exports org.rqlite.formation.join;
    exports org.rqlite.formation.registry;
}
