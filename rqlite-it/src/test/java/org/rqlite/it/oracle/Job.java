// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.util.List;

/// What one client does: a request, or a transaction of several calls.
///
/// @param number by which the table `turn` knows it
/// @param calls exactly one, unless the route is [Route#TX]
/// @param lastRowid with which `last_insert_rowid()` starts in the exact form
record Job(int number, Route route, Ending ending, List<Call> calls, long lastRowid) {
    enum Route {
        EXECUTE,
        REQUEST,
        STATEMENTS,
        TX;

        boolean isExact() {
            return this == STATEMENTS || this == TX;
        }
    }

    enum Ending {
        /// Each statement commits by itself, unless the SQL opens a transaction.
        AUTO_COMMIT,
        COMMIT,
        ROLLBACK
    }

    /// @param rowsMax of each result in the exact form; 0 for no limit
    /// @param asksRowids whether results in the exact form tell their rowid
    /// @param disturbed whether a write without effect follows, which takes a transaction's draft away
    record Call(List<Text> texts, int rowsMax, boolean asksRowids, boolean disturbed) {
        static Call of(List<Text> texts) {
            return new Call(texts, 0, true, false);
        }
    }

    /// A request in the exact form with one text for each statement.
    static Job of(List<String> statements) {
        var call = Call.of(statements.stream().map(Text::of).toList());
        return new Job(0, Route.STATEMENTS, Ending.AUTO_COMMIT, List.of(call), 0);
    }

    boolean stopsAtFailure() {
        return route.isExact() || ending != Ending.AUTO_COMMIT;
    }
}
