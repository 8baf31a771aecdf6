// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import org.rqlite.api.Change;
import org.rqlite.engine.log.LoggedRequest;

/// Takes captured changes in order, after they were committed, on the thread that applies.
@FunctionalInterface
public interface ChangeSink {
    /// Drops all changes.
    ChangeSink NONE = (_, _) -> {};

    /// Takes the next change.
    ///
    /// @param request the very object that was given to [SqliteEngine#apply]
    void changed(LoggedRequest request, Change change);
}
