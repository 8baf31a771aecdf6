// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.time.Duration;
import java.util.List;

/// What the statements of one node's clients have cost since the node started.
///
/// @param entries by total time, the highest first
/// @param evicted how many entries were dropped to make room for others
public record StatementStatistics(List<Entry> entries, long evicted) {
    /// Copies `entries`.
    public StatementStatistics {
        entries = List.copyOf(entries);
    }

    /// The statements that have the same normalized text.
    ///
    /// @param sql without literals and comments
    /// @param calls including those that failed
    /// @param errors calls that failed
    /// @param rows returned or changed
    /// @param total time of all calls
    /// @param max time of the slowest call
    public record Entry(String sql, long calls, long errors, long rows, Duration total, Duration max) {}
}
