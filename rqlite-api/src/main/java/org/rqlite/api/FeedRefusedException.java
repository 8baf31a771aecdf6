// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.Optional;

/// A feed that cannot begin where it was asked to.
public final class FeedRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// Why a feed is refused.
    public enum Reason {
        /// The cluster keeps no changes for feeds.
        OFF,
        /// The position is too old, or belongs to another cluster. The consumer must read the database again.
        GONE,
        /// This node has not reached the position. It may do so later, and another node may have.
        AHEAD
    }

    /// See [#reason()].
    private final Reason reason;
    /// The text of [#oldest()], or nothing.
    private final String oldest;

    private FeedRefusedException(Reason reason, String message, String oldest) {
        super(message);
        this.reason = reason;
        this.oldest = oldest;
    }

    /// Refuses a feed because the cluster keeps no changes.
    ///
    /// @return for the caller to throw
    public static FeedRefusedException off() {
        return new FeedRefusedException(
                Reason.OFF, "the change feed is off: start the nodes with -changes-keep, such as -changes-keep=1h", "");
    }

    /// Refuses a position whose changes this node does not have.
    ///
    /// @param asked the position
    /// @param oldest the first from which a feed can begin
    /// @return for the caller to throw
    public static FeedRefusedException gone(FeedPosition asked, FeedPosition oldest) {
        var isOurs = asked.cluster().isEmpty() || asked.cluster().equals(oldest.cluster());
        var why = isOurs
                ? "is older than the changes that are kept, which begin after " + oldest.text()
                : "belongs to another cluster";
        return new FeedRefusedException(
                Reason.GONE,
                "position " + asked.text() + " " + why
                        + ": read the database again, and follow from the position of that read",
                oldest.text());
    }

    /// Refuses a position that this node has not reached.
    ///
    /// @param asked the position
    /// @param reached where this node is
    /// @return for the caller to throw
    public static FeedRefusedException ahead(FeedPosition asked, FeedPosition reached) {
        return new FeedRefusedException(
                Reason.AHEAD,
                "position " + asked.text() + " is ahead of this node, which is at " + reached.text()
                        + ": try again, or ask another node",
                "");
    }

    /// Why the feed is refused.
    ///
    /// @return the reason
    public Reason reason() {
        return reason;
    }

    /// The first position from which a feed can begin.
    ///
    /// @return present for [Reason#GONE]
    public Optional<FeedPosition> oldest() {
        return FeedPosition.parse(oldest);
    }
}
