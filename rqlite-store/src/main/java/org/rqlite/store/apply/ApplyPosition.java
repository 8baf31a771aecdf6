// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import org.rqlite.store.LogPosition;

/// Where in the log the applier is.
///
/// @param at the request that runs; only the entry while no statement runs
/// @param sql the statement that runs, without the values of its parameters; empty if none does
public record ApplyPosition(LogPosition at, String sql) {
    /// Whether a statement runs, so that there is a request that could be skipped.
    public boolean isInRequest() {
        return at.request() > 0;
    }

    /// For example `request 12.1 (DELETE FROM t WHERE x = 5)` or `entry 12`.
    public String text() {
        return text(StatementText.shown(sql, StatementText.LENGTH_MAX));
    }

    /// The same with the statement cut at its first literal.
    public String textWithoutLiterals() {
        return text(StatementText.withoutLiterals(sql));
    }

    /// The advice for a request that no node gets past. It follows a condition that says so.
    String lastResort() {
        return ("stop all nodes, compare their logs with \"rqlited log DIRECTORY\", and run \"rqlited recover -skip %s"
                        + " DIRECTORY\" on one of them, which creates a new cluster without this request")
                .formatted(at);
    }

    private String text(String statement) {
        return isInRequest() ? "request " + at + " (" + statement + ")" : "entry " + at;
    }
}
