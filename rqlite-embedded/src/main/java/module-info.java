// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// A node inside an application. Discovery modes and kinds of storage for backups are separate modules, which the
/// application adds if it wants them.
@NullMarked
module org.rqlite.embedded {
    requires transitive java.sql;
    requires java.management;
    requires org.rqlite.api;
    requires org.rqlite.formation;
    requires org.rqlite.jdbc;
    requires org.rqlite.security;
    requires org.rqlite.server;
    requires org.rqlite.store;
    requires static org.jspecify;

    exports org.rqlite.embedded;
}
