// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.read;

import java.util.Optional;
import java.util.UUID;
import org.rqlite.api.Peer;
import org.rqlite.store.request.OtherNode;

/// Leadership as a test sets it.
public final class SetLeadership implements Leadership {
    public volatile Role role = Role.FOLLOWING;
    public volatile Optional<Peer> other = Optional.empty();
    public volatile Runnable asked = () -> {}; // before it is said who else leads

    public static SetLeadership of(OtherNode leader) {
        var leadership = new SetLeadership();
        leadership.other = Optional.of(leader.peer());
        return leadership;
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public Optional<Peer> other() {
        asked.run();
        return other;
    }

    @Override
    public Optional<UUID> cluster() {
        return Optional.of(OtherNode.CLUSTER);
    }
}
