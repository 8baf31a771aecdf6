// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.it.fault.Family;

/// What a test cluster is to be like.
///
/// @param size how many nodes
/// @param hosts the addresses of nodes that are hosts of their own in the kernel; else all are behind proxies
/// @param diskMegabytes size of each node's disk, in memory; 0 for the machine's own
/// @param clocks whether each node has a clock of its own
/// @param flags of every node, besides those that place and found it
public record ClusterSpec(int size, Optional<Family> hosts, int diskMegabytes, boolean clocks, List<String> flags) {
    public ClusterSpec {
        if (size < 1 || size > 9) throw new IllegalArgumentException("1 to 9 nodes: " + size);
        flags = List.copyOf(flags);
    }

    /// Nodes on loopback behind proxies, on the machine's disk, with the machine's clock.
    public static ClusterSpec of(int size) {
        return new ClusterSpec(size, Optional.empty(), 0, false, List.of());
    }

    public ClusterSpec inNamespaces() {
        return inNamespaces(Family.IPV4);
    }

    public ClusterSpec inNamespaces(Family family) {
        return new ClusterSpec(size, Optional.of(family), diskMegabytes, clocks, flags);
    }

    /// Whether each node is a host of its own.
    public boolean namespaces() {
        return hosts.isPresent();
    }

    public ClusterSpec onSmallDisks(int megabytes) {
        return new ClusterSpec(size, hosts, megabytes, clocks, flags);
    }

    public ClusterSpec withClocks() {
        return new ClusterSpec(size, hosts, diskMegabytes, true, flags);
    }

    /// With more flags.
    public ClusterSpec with(String... more) {
        return with(List.of(more));
    }

    public ClusterSpec with(List<String> more) {
        var all = new ArrayList<>(flags);
        all.addAll(more);
        return new ClusterSpec(size, hosts, diskMegabytes, clocks, all);
    }

    /// Snapshots every few dozen entries, and the log purged behind them.
    public ClusterSpec withFrequentSnapshots() {
        return with("-raft-snap", "64", "-raft-snap-int", "50ms", "-raft-snap-wal-size", "131072");
    }
}
