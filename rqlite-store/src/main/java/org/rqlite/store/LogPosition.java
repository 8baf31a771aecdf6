// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.util.Optional;
import java.util.regex.Pattern;

/// An entry of the log or one of its requests, written `INDEX` or `INDEX.N` in commands and messages.
///
/// @param index of the entry, counted from 1 as in `/status`; Ratis counts from 0
/// @param request number of the request within the entry, counted from 1; 0 for the entry as a whole
public record LogPosition(long index, int request) {
    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,17})(?:\\.([1-9][0-9]{0,8}))?");

    /// Checks the bounds.
    public LogPosition {
        if (index < 1 || request < 0) throw new IllegalArgumentException("no position: " + index + "." + request);
    }

    /// Reads a position.
    ///
    /// @param text `INDEX` or `INDEX.N`
    /// @return empty if the text has another form
    public static Optional<LogPosition> parse(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.matches()) return Optional.empty();
        var request = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
        return Optional.of(new LogPosition(Long.parseLong(parts.group(1)), request));
    }

    @Override
    public String toString() {
        return request == 0 ? Long.toString(index) : index + "." + request;
    }
}
