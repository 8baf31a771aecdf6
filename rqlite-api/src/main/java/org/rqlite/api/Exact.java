// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.Optional;
/// The settings of a [Request] in the exact form, which drivers use.
///
/// Such a request stops at its first failed statement. Each statement that succeeds hands over its columns with their
/// tables, its rows, and what it has changed. Of a text with several statements all run, and the rows are those of the
/// last one.
///
/// @param lastInsertId what `last_insert_rowid()` starts with; less than the highest `long`, which no row may have
/// @param rowsMax most rows of each result; zero means all
/// @param describes whether statements are only compiled, for their columns; the request's kind is then `QUERY`
/// @param call present if the request is part of a longer transaction

public record Exact(long lastInsertId, long rowsMax, boolean describes, Optional<TransactionCall> call) {
    /// Checks the bounds.
    public Exact {
        if (lastInsertId == Long.MAX_VALUE) throw new IllegalArgumentException("no row has the id " + lastInsertId);
        if (rowsMax < 0) throw new IllegalArgumentException("the number of rows must not be negative: " + rowsMax);
    }

    /// The settings of a request that stands alone.
    ///
    /// @param lastInsertId what `last_insert_rowid()` starts with
    /// @param rowsMax most rows of each result; zero means all
    /// @param describes whether statements are only compiled
    public Exact(long lastInsertId, long rowsMax, boolean describes) {
        this(lastInsertId, rowsMax, describes, Optional.empty());
    }
}
