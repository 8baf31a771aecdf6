// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.util.List;

/// What the writer's connection remembers and the outcome of statements depends on, hence replicated
/// (S4).
///
/// @param foreignKeys `PRAGMA foreign_keys`
/// @param recursiveTriggers `PRAGMA recursive_triggers`
/// @param caseSensitiveLike `PRAGMA case_sensitive_like`
/// @param lastInsertId what `last_insert_rowid()` says to the next request; kept from feature level 2 on
/// @param fence changes with each request that may write, and with each load (T1); 0 below feature level 4
public record ConnectionState(
        boolean foreignKeys, boolean recursiveTriggers, boolean caseSensitiveLike, long lastInsertId, long fence) {
    /// Settings of a connection that has inserted nothing.
    ///
    /// @param foreignKeys `PRAGMA foreign_keys`
    /// @param recursiveTriggers `PRAGMA recursive_triggers`
    /// @param caseSensitiveLike `PRAGMA case_sensitive_like`
    public ConnectionState(boolean foreignKeys, boolean recursiveTriggers, boolean caseSensitiveLike) {
        this(foreignKeys, recursiveTriggers, caseSensitiveLike, 0, 0);
    }

    /// The same settings after other inserts.
    ///
    /// @param id of the row inserted last
    /// @return a changed copy
    public ConnectionState withLastInsertId(long id) {
        return id == lastInsertId
                ? this
                : new ConnectionState(foreignKeys, recursiveTriggers, caseSensitiveLike, id, fence);
    }

    /// The same settings with foreign keys on or off.
    ///
    /// @param on `PRAGMA foreign_keys`
    /// @return a changed copy
    public ConnectionState withForeignKeys(boolean on) {
        return new ConnectionState(on, recursiveTriggers, caseSensitiveLike, lastInsertId, fence);
    }

    /// The same settings with `case_sensitive_like` off.
    ///
    /// @return a changed copy
    public ConnectionState withoutCaseSensitiveLike() {
        return new ConnectionState(foreignKeys, recursiveTriggers, false, lastInsertId, fence);
    }

    /// The same settings after other writes.
    ///
    /// @param other in the place of [#fence()]
    /// @return a changed copy
    public ConnectionState withFence(long other) {
        return other == fence
                ? this
                : new ConnectionState(foreignKeys, recursiveTriggers, caseSensitiveLike, lastInsertId, other);
    }

    /// The three settings alone.
    ///
    /// @return as of a connection that has written nothing
    public ConnectionState settings() {
        return new ConnectionState(foreignKeys, recursiveTriggers, caseSensitiveLike);
    }

    /// The state in which a cluster is founded.
    ///
    /// @param foreignKeys the flag `-fk`
    /// @return the other two settings off
    public static ConnectionState founding(boolean foreignKeys) {
        return new ConnectionState(foreignKeys, false, false);
    }

    /// What brings a connection into this state.
    ///
    /// @return a statement for each setting
    public List<String> pragmas() {
        return List.of(
                "PRAGMA foreign_keys = " + onOff(foreignKeys),
                "PRAGMA recursive_triggers = " + onOff(recursiveTriggers),
                "PRAGMA case_sensitive_like = " + onOff(caseSensitiveLike));
    }

    private static String onOff(boolean on) {
        return on ? "ON" : "OFF";
    }
}
