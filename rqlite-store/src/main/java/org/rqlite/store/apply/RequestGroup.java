// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.util.List;
import java.util.Optional;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sqlite.Applying;
import org.rqlite.store.LogPosition;

/// Requests of consecutive entries that go to the database in one call. The lists are not changed any more.
///
/// @param index of the first entry, counted from 1
/// @param requests in log order; empty while the applier does other work for that entry
/// @param positions one for each request
public record RequestGroup(long index, List<LoggedRequest> requests, List<LogPosition> positions) {
    /// Finds the statement that the database runs. Requests are compared by identity, since two may be equal.
    @SuppressWarnings("ReferenceEquality")
    ApplyPosition locate(Optional<Applying> running) {
        for (var i = 0; running.isPresent() && i < requests.size(); i++) {
            if (requests.get(i) == running.get().request())
                return new ApplyPosition(positions.get(i), running.get().sql());
        }
        return new ApplyPosition(new LogPosition(index, 0), "");
    }
}
