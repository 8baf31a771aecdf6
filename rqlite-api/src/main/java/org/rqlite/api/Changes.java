// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.OptionalLong;

/// What one text of an [Exact] request has changed by itself, without its triggers.
///
/// @param rowsAffected rows inserted, updated or deleted
/// @param rowid of the last row that it has inserted; empty if it has inserted none that has a rowid
public record Changes(long rowsAffected, OptionalLong rowid) {
    /// No row was changed.
    public static final Changes NONE = new Changes(0, OptionalLong.empty());
}
