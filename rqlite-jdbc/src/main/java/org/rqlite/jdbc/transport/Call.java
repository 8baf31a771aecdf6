// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.time.Duration;
import java.util.List;

/// Statements that go to the database in one request.
///
/// @param statements in the order in which they run
/// @param mode what they may do
/// @param lastInsertId what `last_insert_rowid()` starts with
/// @param rowsMax most rows of each result; zero means all
/// @param timeout after which the database stops the call; zero means the connection's default
/// @param streamed whether the rows of a single statement are read from the network as they are asked for
public record Call(
        List<Sql> statements, Mode mode, long lastInsertId, long rowsMax, Duration timeout, boolean streamed) {
    /// What the statements of a call may do.
    public enum Mode {
        /// They may read and write.
        READ_WRITE,
        /// A statement that writes fails.
        READ_ONLY,
        /// They are only compiled. Each result has its columns and no rows.
        DESCRIBE
    }

    /// Copies `statements`.
    public Call {
        statements = List.copyOf(statements);
    }

    /// Whether it certainly writes nothing (J3).
    public boolean onlyReads() {
        return mode != Mode.READ_WRITE
                || statements.stream().allMatch(sql -> SqlKind.of(sql.text()).onlyReads());
    }
}
