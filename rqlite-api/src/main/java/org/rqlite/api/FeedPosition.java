// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/// A place in the history of a cluster. Its text is `3f2a9c1e-7`, or the index alone.
///
/// @param cluster the first eight hexadecimal digits of the cluster's id; empty for whichever cluster is asked
/// @param index of a log entry, counted from 1 as `raft_index` is; 0 is before the first entry
public record FeedPosition(String cluster, long index) {
    private static final Pattern TEXT = Pattern.compile("(?:([0-9a-f]{8})-)?([0-9]{1,18})");

    /// A position in a known cluster.
    ///
    /// @param cluster its id
    /// @param index counted from 1
    /// @return the position
    public static FeedPosition of(UUID cluster, long index) {
        return new FeedPosition(cluster.toString().substring(0, 8), index);
    }

    /// Reads the text of a position.
    ///
    /// @param text any text
    /// @return empty if it is not a position
    public static Optional<FeedPosition> parse(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.matches()) return Optional.empty();
        return Optional.of(
                new FeedPosition(Objects.requireNonNullElse(parts.group(1), ""), Long.parseLong(parts.group(2))));
    }

    /// The position as clients see it.
    ///
    /// @return what [#parse] reads
    public String text() {
        return cluster.isEmpty() ? Long.toString(index) : cluster + "-" + index;
    }
}
