// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.util.Optional;
import org.rqlite.store.snapshot.SnapshotFetcher;

/// The parts of a node that knows no other node.
public final class NoPeers {
    public static final NodeService SERVICE = _ -> {};
    public static final SnapshotFetcher FETCHER = (leader, _) -> {
        throw new IOException("no way to pull a snapshot from " + leader);
    };
    static final RaftNode.Peers PEERS = new RaftNode.Peers(SERVICE, _ -> Optional.empty(), FETCHER, Optional.empty());

    private NoPeers() {}
}
