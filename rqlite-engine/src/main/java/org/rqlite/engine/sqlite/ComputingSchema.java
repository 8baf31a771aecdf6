// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;

/// Where one version of the schema computes values that the text of a statement does not show. Each version
/// has its own instance. Any thread.
final class ComputingSchema {
    private final List<String> names;
    private final Set<String> contents;
    private final boolean inAnyWrite;

    /// @param names of the views, and of the tables that have expressions, in lower case
    /// @param contents those of them from which a full-text table reads by statements of its own
    /// @param inAnyWrite whether a write may reach such expressions without naming them
    ComputingSchema(Set<String> names, Set<String> contents, boolean inAnyWrite) {
        this.names = List.copyOf(names);
        this.contents = Set.copyOf(contents);
        this.inAnyWrite = inAnyWrite;
    }

    Set<String> contents() {
        return contents;
    }

    /// Whether a statement is worth the `EXPLAIN` of [ValueLimit].
    boolean mayEnlarge(SqlStatement statement) {
        if (statement.features().contains(Feature.ENLARGES) || (inAnyWrite && !statement.readOnly())) return true;
        if (names.isEmpty()) return false;
        return statement.features().contains(Feature.CHECKS_INTEGRITY)
                || names.stream().anyMatch(statement.text().toLowerCase(Locale.ROOT)::contains);
    }
}
