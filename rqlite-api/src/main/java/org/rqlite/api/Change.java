// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.List;

/// One committed change of the database.
public sealed interface Change {
    /// What happened to a row.
    enum Operation {
        /// The row is new.
        INSERT,
        /// The row has other values or another rowid.
        UPDATE,
        /// The row is gone.
        DELETE
    }

    /// A change of one row.
    ///
    /// @param operation what happened
    /// @param table as it is named in the schema
    /// @param oldRowId 0 for an insert, and in a table `WITHOUT ROWID`
    /// @param newRowId 0 for a delete, and in a table `WITHOUT ROWID`
    /// @param columns the stored columns, sorted by name; empty if the change carries no values
    /// @param before one value for each column; empty for an insert
    /// @param after one value for each column; empty for a delete
    /// @param error why the values are missing although they were asked for; usually empty
    record OfRow(
            Operation operation,
            String table,
            long oldRowId,
            long newRowId,
            List<String> columns,
            List<Value> before,
            List<Value> after,
            String error)
            implements Change {
        /// Copies the lists.
        public OfRow {
            columns = List.copyOf(columns);
            before = List.copyOf(before);
            after = List.copyOf(after);
        }

        /// The same change with its rowids alone.
        ///
        /// @return a changed copy
        public OfRow withoutValues() {
            return new OfRow(operation, table, oldRowId, newRowId, List.of(), List.of(), List.of(), "");
        }
    }

    /// A change of the schema.
    ///
    /// @param sql the statement that made it
    record OfSchema(String sql) implements Change {}
}
