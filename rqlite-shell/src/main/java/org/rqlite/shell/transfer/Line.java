// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.util.List;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.Value;

/// One record of a file.
///
/// @param number of the line on which it begins, counted from 1
record Line(long number, List<Value> values) {
    Value value(int position) {
        return position < values.size() ? values.get(position) : Value.NULL;
    }

    /// How many values are not blank.
    int filled() {
        int count = 0;
        for (var value : values) if (!value.text().isBlank()) count++;
        return count;
    }

    ShellException fault(String text) {
        return new ShellException("line " + number + " " + text);
    }

    /// A value for a message.
    static String quoted(String text) {
        return "'" + (text.length() > 40 ? text.substring(0, 40) + "…" : text) + "'";
    }
}
