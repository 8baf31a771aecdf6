// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.util.Optional;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.RaftGreetings;
import org.rqlite.store.snapshot.SnapshotFetcher;

/// The parts of a node that knows no other node.
public final class NoPeers {
    public static final NodeService SERVICE = _ -> {};
    public static final RaftGreetings GREETINGS = new RaftGreetings(
            Greeting::stranger, _ -> Optional.of(Greeting.stranger().member().incarnation()), _ -> true);
    public static final SnapshotFetcher FETCHER = (leader, _) -> {
        throw new IOException("no way to pull a snapshot from " + leader);
    };
    static final RaftNode.Peers PEERS =
            new RaftNode.Peers(SERVICE, GREETINGS, _ -> Optional.empty(), FETCHER, Optional.empty());

    private NoPeers() {}
}
