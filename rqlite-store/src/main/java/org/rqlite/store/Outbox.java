// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.time.Duration;

/// The changes that wait for the webhook, and the replicated note of what it has got. Indexes count from 1.
/// Any thread may call.
public interface Outbox {
    /// Whether this node is to send now.
    ///
    /// @return true on the ready leader, once the tables of its webhook are captured
    boolean isSender();

    /// The delivered index as the log has it.
    ///
    /// @return all changes up to it have reached the webhook
    long delivered();

    /// Proposes a higher delivered index, and does not wait for the outcome.
    ///
    /// @param index up to which all changes have reached the webhook
    void noteDelivered(long index);

    /// Begins to read.
    ///
    /// @param after the last entry that is not wanted
    /// @return to be closed by the caller
    KeptChanges read(long after);

    /// Waits until a further entry is applied.
    ///
    /// @param index of the last entry that is known
    /// @param timeout the longest wait
    void awaitAfter(long index, Duration timeout);

    /// The last entry that may have changes.
    ///
    /// @return 0 if there is none
    long newest();
}
