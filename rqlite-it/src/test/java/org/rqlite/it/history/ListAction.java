// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.history;

import java.util.List;

/// What a transaction does to lists that are numbered from 0 and empty at first.
public sealed interface ListAction {
    /// The number of its list.
    int list();

    /// Adds a value at the end.
    ///
    /// @param value of no other append
    record Append(int list, long value) implements ListAction {}

    /// Reads a whole list.
    record Read(int list, List<Long> values) implements ListAction {
        public Read {
            values = List.copyOf(values);
        }
    }
}
