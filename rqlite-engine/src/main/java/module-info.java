// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// SQLite as a state machine: the same entries in the same order make the same database on every node. Knows neither
/// the data folder nor the network.
@NullMarked
module org.rqlite.engine {
    requires transitive org.rqlite.api;
    requires java.sql;
    requires jdk.management; // the size of the heap and of the machine, for the memory limit of a statement
    requires org.xerial.sqlitejdbc;
    requires static org.jspecify;

    exports org.rqlite.engine.log;
    exports org.rqlite.engine.sql;
    exports org.rqlite.engine.sqlite;
}
