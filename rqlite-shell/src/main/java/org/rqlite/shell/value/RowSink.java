// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.value;

import java.util.List;

/// Takes a result row by row.
public interface RowSink {
    /// Called once before the rows, and not at all for a statement that has no columns.
    default void begin(List<String> columns) {}

    void row(List<Value> row);

    /// Called if the result is complete.
    default void end() {}
}
