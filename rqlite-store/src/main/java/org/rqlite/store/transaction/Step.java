// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Exact;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.TransactionCall;
import org.rqlite.engine.log.LoggedRequest;

/// One statement of a transaction, with all that it needs to run again alike.
///
/// @param kind `QUERY` if its client may not write
/// @param writes whether it goes into the log
/// @param dbTimeout as its client gave it; zero for none
record Step(
        Statement text,
        Request.Kind kind,
        boolean writes,
        TransactionCall.Check check,
        long timeMillis,
        long seed,
        Duration dbTimeout,
        long stepBudget) {
    /// The step as a request of its own.
    LoggedRequest request(long lastInsertId) {
        var exact = Optional.of(new Exact(lastInsertId, check.rowsMax(), false));
        return new LoggedRequest(
                kind, List.of(text), false, timeMillis, seed, stepBudget, Optional.empty(), exact, Optional.empty());
    }

    /// Whether its client only wants it rechecked.
    boolean isExpected() {
        return !check.expected().isEmpty();
    }
}
