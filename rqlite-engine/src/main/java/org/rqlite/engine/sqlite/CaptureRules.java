// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Set;
import java.util.regex.Pattern;

/// The tables whose changes are captured. A regular expression may match any part of a table's name.
///
/// @param withValues expressions for the tables whose values are captured
/// @param withRowIds expressions for further tables, whose changes have their rowids alone
public record CaptureRules(Set<String> withValues, Set<String> withRowIds) {
    /// Capture is off.
    public static final CaptureRules NONE = new CaptureRules(Set.of(), Set.of());

    /// Copies the sets.
    public CaptureRules {
        withValues = Set.copyOf(withValues);
        withRowIds = Set.copyOf(withRowIds);
    }

    /// Whether anything is captured.
    public boolean isOn() {
        return !withValues.isEmpty() || !withRowIds.isEmpty();
    }

    boolean covers(String table) {
        return hasValues(table) || matches(withRowIds, table);
    }

    boolean hasValues(String table) {
        return matches(withValues, table);
    }

    private static boolean matches(Set<String> expressions, String table) {
        return expressions.stream()
                .anyMatch(text -> Pattern.compile(text).matcher(table).find());
    }
}
