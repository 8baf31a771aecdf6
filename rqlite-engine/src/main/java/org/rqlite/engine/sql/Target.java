// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.Set;

/// The table of a row change that reads no other table and makes no value larger than those it is given.
///
/// @param table its name in lower case
/// @param scope which rows the statement touches
/// @param fixedColumns the columns that the `WHERE` clause sets equal to a constant, in lower case
public record Target(String table, Scope scope, Set<String> fixedColumns) {
    /// Which rows a statement touches.
    public enum Scope {
        /// The new rows that it lists.
        NEW_ROWS,
        /// The new rows that it lists, and those that conflict with them.
        CONFLICTING_ROWS,
        /// The rows that its `WHERE` clause selects.
        SELECTED_ROWS
    }

    /// Copies `fixedColumns`.
    public Target {
        fixedColumns = Set.copyOf(fixedColumns);
    }
}
