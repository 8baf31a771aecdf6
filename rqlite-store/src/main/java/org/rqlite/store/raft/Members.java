// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/// The nodes of a cluster as the configuration in force names them, which may not be committed yet.
///
/// @param voters ids, sorted
/// @param learners ids, sorted
/// @param previousVoters ids of the configuration that is being left, sorted; empty if none is
/// @param previousLearners likewise
public record Members(
        List<String> voters, List<String> learners, List<String> previousVoters, List<String> previousLearners) {
    /// No configuration.
    public static final Members NONE = new Members(List.of(), List.of(), List.of(), List.of());

    /// Copies the lists.
    public Members {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
        previousVoters = List.copyOf(previousVoters);
        previousLearners = List.copyOf(previousLearners);
    }

    /// Whether the configuration is being changed.
    ///
    /// @return false once a majority of the old and one of the new have it
    public boolean changing() {
        return !previousVoters.isEmpty();
    }

    /// Whether the node votes or learns.
    ///
    /// @param id of a node
    /// @return true if it is in the new configuration
    public boolean contains(String id) {
        return voters.contains(id) || learners.contains(id);
    }

    /// Whether the node is a member whatever happens: one that is being added is none yet if the leader dies.
    ///
    /// @param id of a node
    /// @return true if no change is under way that may come to nothing
    public boolean isSettled(String id) {
        return contains(id) && (!changing() || previousVoters.contains(id) || previousLearners.contains(id));
    }

    /// Whether some nodes can elect a leader.
    ///
    /// @param isPresent by id
    /// @return true if they are a majority of the voters, and of the previous voters if there are any
    public boolean isMajority(Predicate<String> isPresent) {
        Predicate<List<String>> ofThese = ids -> ids.stream().filter(isPresent).count() > ids.size() / 2;
        return ofThese.test(voters) && (!changing() || ofThese.test(previousVoters));
    }

    /// Whether the node is the only one that votes, so that it need not ask anybody.
    ///
    /// @param id of a node
    /// @return true if current and previous voters are this node alone
    public boolean isLoneVoter(String id) {
        var alone = List.of(id);
        return voters.equals(alone) && (previousVoters.isEmpty() || previousVoters.equals(alone));
    }

    /// Whether the node is the one that is being added or removed, and every majority with it is a majority without it
    /// too. That is so if the voters are an even number with it.
    boolean isSurplus(String id) {
        if (!changing() || voters.contains(id) == previousVoters.contains(id)) return false;
        return Math.abs(voters.size() - previousVoters.size()) == 1
                && Math.max(voters.size(), previousVoters.size()) % 2 == 0;
    }

    /// The nodes that one node asks for votes.
    Set<String> otherVoters(String id) {
        var ids = new HashSet<>(voters);
        ids.addAll(previousVoters);
        ids.remove(id);
        return ids;
    }

    static Members of(RaftConfiguration configuration) {
        return new Members(
                ids(configuration.getCurrentPeers(RaftPeerRole.FOLLOWER)),
                ids(configuration.getCurrentPeers(RaftPeerRole.LISTENER)),
                previous(configuration, RaftPeerRole.FOLLOWER),
                previous(configuration, RaftPeerRole.LISTENER));
    }

    private static List<String> previous(RaftConfiguration configuration, RaftPeerRole role) {
        return ids(Optional.ofNullable(configuration.getPreviousPeers(role)).orElse(List.of()));
    }

    private static List<String> ids(Collection<RaftPeer> peers) {
        return peers.stream()
                .map(peer -> Objects.requireNonNull(peer.getId()).toString())
                .sorted()
                .toList();
    }
}
