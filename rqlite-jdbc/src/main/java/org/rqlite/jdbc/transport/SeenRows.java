// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// The rows of a result that have been handed out, in a form that tells whether another run begins with the same.
///
/// @param count how many
/// @param digest 64 bits that guard against chance; nobody gains by forging them
public record SeenRows(long count, long digest) {
    /// Before the first row.
    public static final SeenRows NONE = new SeenRows(0, 0);

    /// These and one more.
    public SeenRows and(@Nullable Object[] row) {
        var mixed = digest;
        for (var value : row) {
            if (value instanceof Long integer) {
                mixed = mix(mix(mixed, 1), integer);
            } else if (value instanceof Double real) {
                mixed = mix(mix(mixed, 2), Double.doubleToLongBits(real));
            } else if (value instanceof String text) {
                mixed = mix(mix(mixed, 3), text.length());
                for (var i = 0; i < text.length(); i++) mixed = mix(mixed, text.charAt(i));
            } else if (value instanceof byte[] blob) {
                mixed = mix(mix(mixed, 4), blob.length);
                for (var b : blob) mixed = mix(mixed, b);
            } else {
                mixed = mix(mixed, 5);
            }
        }
        return new SeenRows(count + 1, mixed);
    }

    /// Skips as many rows as have been seen, and returns whether they are the same.
    public boolean skip(Rows rows) throws SQLException {
        var again = NONE;
        while (again.count < count) {
            var row = rows.next();
            if (row == null) return false;
            again = again.and(row);
        }
        return again.equals(this);
    }

    private static long mix(long digest, long value) {
        var mixed = (digest ^ value) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }
}
