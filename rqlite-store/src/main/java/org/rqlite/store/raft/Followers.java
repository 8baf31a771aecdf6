// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// What a leader knows of the nodes that replicate from it.
final class Followers {
    private Followers() {}

    /// One node that replicates from this one.
    ///
    /// @param id its id
    /// @param matchIndex last entry known to be in its log; -1 if it cannot be told
    /// @param silentMillis since its last answer
    record Follower(String id, long matchIndex, long silentMillis) {}

    /// All of them; empty on a node that does not lead.
    static List<Follower> of(RaftServer.Division division) {
        var role = division.getInfo().getRoleInfoProto();
        if (!role.hasLeaderInfo()) return List.of();
        var peers = role.getLeaderInfo().getFollowerInfoList();
        long @Nullable [] matches = division.getInfo().getFollowerMatchIndices();
        if (matches == null) return List.of(); // it has just been deposed
        var followers = new ArrayList<Follower>();
        for (var i = 0; i < peers.size(); i++) {
            var peer = peers.get(i);
            // in the same order, but not taken at the same moment
            var match = matches.length == peers.size() ? matches[i] : -1;
            followers.add(new Follower(peer.getId().getId().toStringUtf8(), match, peer.getLastRpcElapsedTimeMs()));
        }
        return followers;
    }

    static Map<String, Duration> silences(RaftServer.Division division) {
        var silences = new HashMap<String, Duration>();
        for (var follower : of(division)) silences.put(follower.id(), Duration.ofMillis(follower.silentMillis()));
        return silences;
    }
}
