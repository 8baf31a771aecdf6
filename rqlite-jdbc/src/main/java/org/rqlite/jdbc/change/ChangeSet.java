// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.change;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The changes of one entry of the cluster's log, which holds one or more whole transactions. A large entry
/// comes in several sets.
///
/// @param events in the order in which they happened; the last set of a large entry may have none
/// @param time of the entry
/// @param position after which a feed can be resumed; empty if another set of this entry follows
public record ChangeSet(List<ChangeEvent> events, Instant time, Optional<String> position) {
    /// Copies `events`.
    public ChangeSet {
        events = List.copyOf(events);
    }
}
