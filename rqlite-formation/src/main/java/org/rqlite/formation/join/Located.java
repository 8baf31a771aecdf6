// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

/// Where a target's node-to-node port is.
public sealed interface Located {
    /// Found, and it answers.
    ///
    /// @param raftAddress `host:port`
    /// @param own whether this node itself was seen there
    record At(String raftAddress, boolean own) implements Located {
        At(String raftAddress) {
            this(raftAddress, false);
        }
    }

    /// Not found now.
    ///
    /// @param reason for people; lower case, no full stop
    record Silent(String reason) implements Located {}

    /// Not what it should be: waiting will not help, a person must change something.
    ///
    /// @param reason cause and cure; lower case, no full stop
    record Mistaken(String reason) implements Located {}
}
