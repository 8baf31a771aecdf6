// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.util.Comparator;
import java.util.UUID;

/// Where the log of a node ends.
///
/// @param cluster whose log it is
/// @param term of the last entry
/// @param index of the last entry, counted from 0; -1 if there is none
public record LogEnd(UUID cluster, long term, long index) {
    /// Orders the logs of one cluster as an election does, the newest last (Ongaro, *Consensus: Bridging Theory and
    /// Practice*, §3.6.1).
    public static final Comparator<LogEnd> BY_AGE =
            Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index);
}
