// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.util.List;
import org.rqlite.jdbc.change.ChangeSet;

/// Who follows the changes of a database, as a transport sees it.
public interface Follower {
    /// The SQLState of a cluster that has no feed.
    String OFF = "55000";

    /// After which the changes are wanted; empty for those from now on.
    String position();

    /// Whose rows are wanted; empty for all.
    List<String> tables();

    /// Whether the transport shall give up, which it asks several times a second.
    boolean isClosed();

    /// All changes up to a position have been told. It is the first call on each connection.
    void reached(String position);

    /// Takes the next changes.
    void changed(ChangeSet changes);
}
