// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

/// What the values of a column have in common.
enum Type {
    /// It has no values.
    EMPTY,
    INTEGER,
    REAL,
    BLOB,
    TEXT,
    /// They differ, and each keeps its storage class.
    ANY;

    boolean isNumber() {
        return this == INTEGER || this == REAL;
    }

    Type with(Type other) {
        if (this == EMPTY || this == other) return other;
        return isNumber() && other.isNumber() ? REAL : ANY;
    }
}
