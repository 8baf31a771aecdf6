// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.time.Duration;

/// The changes after a position, in order. One thread at a time may use it.
public interface Feed extends AutoCloseable {
    /// The next message. The first is a [FeedMessage.Progress] with the position at which the feed begins.
    ///
    /// @param wait how long to wait for a change
    /// @return a [FeedMessage.Progress] if none has come in that time
    /// @throws DatabaseException if this node cannot go on, because it stops or has no leader; the
    ///     feed may be resumed later or on another node
    /// @throws InterruptedException if the thread is interrupted; the feed can then only be closed
    FeedMessage next(Duration wait) throws InterruptedException;

    /// Ends the feed. It may be called twice.
    @Override
    void close();
}
