// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.List;

/// What a [Feed] says.
public sealed interface FeedMessage {
    /// The changes of one log entry, or a part of them. An entry holds one or more whole requests.
    ///
    /// @param position of the entry; a feed may be resumed from it only once its last part has arrived
    /// @param timeMillis of the entry's last request, since 1970
    /// @param changes in the order in which they happened; the last part of an entry may have none
    /// @param more whether another part of this entry follows
    record Changed(FeedPosition position, long timeMillis, List<Change> changes, boolean more) implements FeedMessage {
        /// Copies `changes`.
        public Changed {
            changes = List.copyOf(changes);
        }
    }

    /// All changes up to a position have been told.
    ///
    /// @param position from which the feed may be resumed
    record Progress(FeedPosition position) implements FeedMessage {}

    /// The last message of a feed that would miss changes. The consumer must read the database again.
    ///
    /// @param reason lower case, no full stop
    record Reset(String reason) implements FeedMessage {}
}
