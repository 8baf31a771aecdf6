// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of a result, in order. They can be read once.
public interface Rows extends AutoCloseable {
    /// The next row, or null after the last one. Each value is a `Long`, a `Double`, a `String`, a `byte[]` or null.
    ///
    /// @throws SQLException if the statement has failed at this row, or the rest cannot be fetched
    @Nullable
    Object @Nullable [] next() throws SQLException;

    /// Gives up the remaining rows. Any thread; may be called twice.
    @Override
    default void close() {}

    /// The rows of a statement that has failed after them.
    static Rows thenFailing(Rows rows, SQLException failure) {
        return () -> {
            var row = rows.next();
            if (row == null) throw failure;
            return row;
        };
    }

    /// Rows that are in memory.
    static Rows of(List<@Nullable Object[]> rows) {
        Iterator<@Nullable Object[]> rest = rows.iterator();
        return () -> rest.hasNext() ? rest.next() : null;
    }
}
