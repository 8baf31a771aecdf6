// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.settings.Address;

/// Chooses the node for a call. Any thread.
final class Nodes {
    private static final int LEARNED_MAX = 8;
    private static final long PAUSE_NANOS_MIN = 1_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 60_000_000_000L;

    private final int listedCount;
    // all guarded by this
    private final List<Address> known; // those of the URL, then leaders that were reached
    private int current; // index in known
    private @Nullable Address leader; // reached, and not failed since
    private @Nullable Address named; // as the leader, and not reached yet
    private boolean scouting;
    private @Nullable Address unreachable;
    private long unreachableAt;
    private long pauseNanos;

    Nodes(List<Address> listed) {
        known = new ArrayList<>(listed);
        listedCount = listed.size();
    }

    /// The leader if it has been reached, or else [#any], which forwards.
    synchronized Address leader() {
        return leader == null ? any() : leader;
    }

    /// The first node that has not failed.
    synchronized Address any() {
        return known.get(current);
    }

    synchronized int count() {
        return known.size();
    }

    /// Moves on to the next node.
    synchronized void failed(Address node) {
        if (node.equals(leader)) leader = null;
        if (node.equals(any())) current = (current + 1) % known.size();
    }

    /// Notes whom a node has named as the leader.
    synchronized void named(Address node) {
        named = node.equals(leader) ? null : node;
    }

    /// A leader that is worth an attempt to connect. The caller then reports with [#reached] or [#missed].
    synchronized Optional<Address> toScout() {
        var node = named;
        if (node == null || scouting) return Optional.empty();
        if (node.equals(unreachable) && System.nanoTime() - unreachableAt < pauseNanos) return Optional.empty();
        named = null;
        scouting = true;
        return Optional.of(node);
    }

    synchronized void reached(Address node) {
        scouting = false;
        unreachable = null;
        leader = node;
        if (node.equals(named)) named = null;
        if (known.contains(node)) return;
        if (known.size() == listedCount + LEARNED_MAX) known.remove(listedCount);
        known.add(node);
    }

    synchronized void missed(Address node) {
        scouting = false;
        pauseNanos = node.equals(unreachable) ? Math.min(PAUSE_NANOS_MAX, 2 * pauseNanos) : PAUSE_NANOS_MIN;
        unreachable = node;
        unreachableAt = System.nanoTime();
    }
}
