// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.function.BooleanSupplier;

/// Tells a damaged file from content that SQLite calls corrupt on every node, such as an index that does not fit its
/// table. SQLite reports both in the same way, and only the owner of the files knows their checksums.
///
/// @param suspect asks for a check in the background; any thread calls it, and it must not block
/// @param isDamaged checks the files at once; called while nothing is written to them
public record DamageCheck(Runnable suspect, BooleanSupplier isDamaged) {
    /// For files without checksums: every corruption that a write meets counts as damage.
    public static final DamageCheck NONE = new DamageCheck(() -> {}, () -> true);

    /// For a short-lived copy whose checksum has just been verified.
    public static final DamageCheck VERIFIED = new DamageCheck(() -> {}, () -> false);

    /// Asks for a check if a damaged file could be the cause of an error.
    void notice(SqliteException error) {
        if (ResultCodes.suggestsDamage(error)) suspect.run();
    }
}
