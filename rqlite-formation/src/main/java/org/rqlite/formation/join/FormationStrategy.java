// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

/// What a node does at its start to be in a cluster.
public interface FormationStrategy {
    /// Blocks until the node is in a cluster.
    ///
    /// @throws FormationException if it is not and must end; the message is rqlite's where it has one
    /// @throws InterruptedException if the thread is told to stop
    void run() throws InterruptedException;

    /// What to say of a node that was told to stop meanwhile.
    ///
    /// @return lower case, no full stop
    String canceled();

    /// What the node waits for besides what the store says, for `/readyz`.
    ///
    /// @return lower case, no full stop; empty if nothing is to be said; any thread may ask
    String waiting();
}
