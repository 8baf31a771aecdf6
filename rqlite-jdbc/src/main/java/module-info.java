// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// The JDBC driver. It runs on Java 17 and needs no other library.
@NullMarked
module org.rqlite.jdbc {
    requires transitive java.sql;
    requires static org.jspecify;

    exports org.rqlite.jdbc;

    provides java.sql.Driver with
            org.rqlite.jdbc.RqliteDriver;
}
