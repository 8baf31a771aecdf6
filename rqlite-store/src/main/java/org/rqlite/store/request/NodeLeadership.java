// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.util.Optional;
import java.util.UUID;
import org.rqlite.api.Peer;
import org.rqlite.store.membership.AddressBook;
import org.rqlite.store.membership.ClusterView;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.Leadership;

/// Who leads by the consensus layer's word, and where the address book says that it is.
public final class NodeLeadership implements Leadership {
    private final RaftNode node;
    private final AddressBook book;
    private final String self;

    /// @param self this node's id
    public NodeLeadership(RaftNode node, AddressBook book, String self) {
        this.node = node;
        this.book = book;
        this.self = self;
    }

    @Override
    public Role role() {
        if (node.isReadyLeader()) return Role.READY;
        return node.isLeader() ? Role.LEADING : Role.FOLLOWING;
    }

    @Override
    public Optional<Peer> other() {
        return node.leaderId().filter(id -> !id.equals(self)).flatMap(this::peer);
    }

    @Override
    public Optional<UUID> cluster() {
        return node.cluster();
    }

    /// A node whose founding or joining is not applied here yet has an address all the same.
    private Optional<Peer> peer(String id) {
        return node.applied()
                .member(id)
                .map(book::current)
                .map(ClusterView::peer)
                .or(() -> book.addressOf(id).map(address -> new Peer(id, "", address, true)));
    }
}
