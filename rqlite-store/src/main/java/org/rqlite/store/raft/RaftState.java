// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.util.OptionalLong;

/// A node's state in its Raft group. Any thread may call.
public interface RaftState {
    /// The term in which this node leads and is ready.
    ///
    /// @return empty if it is not
    OptionalLong readyTerm();

    /// The highest index known to be committed.
    ///
    /// @return counted from 0; -1 for none
    long commitIndex();

    /// The configuration in force.
    ///
    /// @return [Members#NONE] if the node is in no group, or waits to be added to one
    Members members();
}
