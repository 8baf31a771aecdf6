// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.util.List;
import org.rqlite.api.Change;

/// Reads the changes that a node keeps, in order. Indexes count from 1. One thread at a time may use it.
public interface KeptChanges extends AutoCloseable {
    /// What comes next.
    sealed interface Item {}

    /// Changes of one entry.
    ///
    /// @param index of the entry
    /// @param timeMillis of its last request
    /// @param changes at least one
    /// @param more whether another part of the entry follows
    record Part(long index, long timeMillis, List<Change> changes, boolean more) implements Item {}

    /// Entries whose changes were dropped or lost (C4).
    ///
    /// @param first index of the first of them
    /// @param last index of the last of them
    record Gap(long first, long last) implements Item {}

    /// Nothing more has been applied.
    ///
    /// @param index up to which all is read
    record End(long index) implements Item {}

    /// The next item. It does not wait for entries.
    ///
    /// @return an [End] again and again until there are further changes
    /// @throws org.rqlite.api.OverloadedException if the changes cannot be read now, as while they are fetched
    ///     from another member; this reader can then only be closed
    Item next();

    @Override
    void close();
}
