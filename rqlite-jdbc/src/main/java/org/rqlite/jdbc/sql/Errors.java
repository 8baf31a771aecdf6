// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientException;

/// The errors that the driver finds by itself, each with its SQLState.
final class Errors {
    static final String NOT_SUPPORTED = "0A000";

    private Errors() {}

    static SQLFeatureNotSupportedException unsupported(String message) {
        return new SQLFeatureNotSupportedException(message, NOT_SUPPORTED);
    }

    static SQLFeatureNotSupportedException noType(String type) {
        return unsupported("the type " + type + " is not supported: use a number, a text, bytes, a date or a time");
    }

    static SQLFeatureNotSupportedException forwardOnly() {
        return unsupported("a result set can only be read forward: use TYPE_FORWARD_ONLY and next()");
    }

    static SQLFeatureNotSupportedException readOnly() {
        return unsupported("a result set cannot be updated: use CONCUR_READ_ONLY and an SQL statement");
    }

    static SQLException invalid(String message) {
        return new SQLDataException(message, "22023");
    }

    /// The value is left out of the message, because messages end up in logs.
    static SQLException cannotConvert(String target) {
        return new SQLDataException("the value cannot be converted to " + target, "22018");
    }

    static SQLException outOfRange(String target) {
        return new SQLDataException("the value is out of the range of " + target, "22003");
    }

    static SQLException misuse(String message) {
        return new SQLNonTransientException(message, "HY010");
    }

    static SQLException noRows() {
        return new SQLNonTransientException("the statement returns no rows: use executeUpdate or execute", "07005");
    }

    /// Checks a position that counts from 1, and returns it as an index that counts from 0.
    static int index(String what, int position, int count) throws SQLException {
        if (position >= 1 && position <= count) return position - 1;
        throw new SQLNonTransientException(
                "there is no " + what + " " + position + ": they count from 1, and there are " + count, "07009");
    }

    static void notNegative(String what, long value) throws SQLException {
        if (value < 0) throw invalid(what + " must not be negative: " + value);
    }
}
