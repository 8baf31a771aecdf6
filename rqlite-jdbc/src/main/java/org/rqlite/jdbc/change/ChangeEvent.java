// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.change;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One committed change of the database.
@SuppressWarnings("exports") // users do not need the annotations of JSpecify to compile
public sealed interface ChangeEvent {
    /// What happened to a row.
    enum Operation {
        /// The row is new.
        INSERT,
        /// The row has other values or another rowid.
        UPDATE,
        /// The row is gone.
        DELETE
    }

    /// A change of one row. A value is a `Long`, a `Double`, a `String`, a `byte[]` or null.
    ///
    /// @param operation what happened
    /// @param table as it is named in the schema
    /// @param oldRowId 0 for an insert, and in a table `WITHOUT ROWID`
    /// @param newRowId 0 for a delete, and in a table `WITHOUT ROWID`
    /// @param before the values by column; empty for an insert
    /// @param after the values by column; empty for a delete
    /// @param error why the values are missing, as for a row above 4 MB; usually empty
    record Row(
            Operation operation,
            String table,
            long oldRowId,
            long newRowId,
            Map<String, @Nullable Object> before,
            Map<String, @Nullable Object> after,
            String error)
            implements ChangeEvent {}

    /// A change of the schema. The rows that it affects have no events.
    ///
    /// @param sql the statement that made it
    record Schema(String sql) implements ChangeEvent {}
}
