// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;

/// The outcome of one statement of a [Call].
public sealed interface Result {
    /// A statement that has run.
    ///
    /// @param columns empty if it is no statement that returns rows
    /// @param rows to be closed by the caller
    /// @param rowsAffected rows that it has inserted, updated or deleted itself
    /// @param rowid of the last row that it has inserted, if any
    record Done(List<Column> columns, Rows rows, long rowsAffected, OptionalLong rowid) implements Result {}

    /// A statement that has failed.
    ///
    /// @param error of the subclass and with the SQLState that fit SQLite's code
    record Failed(SQLException error) implements Result {}
}
