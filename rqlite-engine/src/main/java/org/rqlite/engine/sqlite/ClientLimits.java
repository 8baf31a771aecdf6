// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

/// What no client's SQL may do on any connection, whatever the gate let pass.
final class ClientLimits {
    private ClientLimits() {}

    /// Lifts the driver's own limits of a statement's length (1 MB) and a function's arguments (100) to
    /// those of SQLite.
    static void allowWhatSqliteDoes(SqliteConnection connection) {
        connection.limit(SqliteConnection.Limit.SQL_LENGTH, Integer.MAX_VALUE); // as much as it was built for
        connection.limit(SqliteConnection.Limit.FUNCTION_ARGUMENTS, Integer.MAX_VALUE);
    }

    /// Goes back to the driver's limits, under which the entries of feature level 1 have run (S5).
    static void allowWhatTheDriverDoes(SqliteConnection connection) {
        connection.limit(SqliteConnection.Limit.SQL_LENGTH, 1_000_000);
        connection.limit(SqliteConnection.Limit.FUNCTION_ARGUMENTS, 100);
    }

    static void set(SqliteConnection connection, EngineConfig config) {
        connection.limit(SqliteConnection.Limit.ATTACHED, 0);
        connection.limit(SqliteConnection.Limit.LENGTH, config.valueSizeMax());
        // with a bound parameter it hands out the address of a tokenizer, and takes any address for one
        for (var arguments = 1; arguments <= 2; arguments++) {
            connection.define("fts3_tokenizer", arguments, false, _ -> {
                throw new SqliteException(1, "not authorized");
            });
        }
    }
}
