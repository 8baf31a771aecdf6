// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// The JDBC driver. It runs on Java 17 and needs no other library.
@NullMarked
@SuppressWarnings("module") // org.rqlite.embedded is built later
module org.rqlite.jdbc {
    requires transitive java.sql;
    requires static org.jspecify;

    exports org.rqlite.jdbc;
    exports org.rqlite.jdbc.change;
    // an embedded node has the same JDBC objects over a transport of its own
    exports org.rqlite.jdbc.settings to
            org.rqlite.embedded;
    exports org.rqlite.jdbc.sql to
            org.rqlite.embedded;
    exports org.rqlite.jdbc.transport to
            org.rqlite.embedded;

    provides java.sql.Driver with
            org.rqlite.jdbc.RqliteDriver;
}
