// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.Sections;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.RaftNode;

/// Keeps a node out of the cluster that would end at the first entry which needs an extension (E1).
public record ExtensionCheck(Self self, RaftNode raft, PeerClient client) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    /// The retired extensions that a newcomer would still meet in the log of this node.
    public static List<String> stillLogged(ExtensionSet set, RaftNode raft) {
        return raft.view().firstIndex() <= set.retiredAt() ? set.retired() : List.of();
    }

    /// Why a node cannot join.
    Optional<String> misfit(Greeting from) {
        var applied = raft.applied();
        var node = from.member();
        var set = ExtensionSet.of(applied.record());
        var needed = new TreeSet<>(set.extensions());
        // a founder is about to put its own in force
        if (applied.members().size() == 1) needed.addAll(wish(self.wishes()).extensions());
        var isNew = applied.member(node.id())
                .filter(known -> known.incarnation().equals(node.incarnation()))
                .isEmpty();
        if (isNew) needed.addAll(stillLogged(set, raft));
        if (needed.isEmpty()) return Optional.empty();
        try {
            var answer = client.ask(node.raftAddress(), new Question.Wishes(), ANSWER_MAX)
                    .answer();
            if (!(answer instanceof Answer.WishesAre(var wishes)))
                return Optional.of("node " + node.id() + " does not tell its SQLite extensions yet, try again");
            var installed = new ArrayList<>(wish(wishes).extensions());
            installed.addAll(wish(wishes).retired());
            return ExtensionSet.lack(List.copyOf(needed), installed).map(lack -> "node " + node.id() + " " + lack);
        } catch (PeerException e) {
            return Optional.of("node " + node.id() + " cannot be asked for its SQLite extensions: " + e.getMessage());
        }
    }

    /// What a node wants in force; its retired extensions are those that it has besides.
    public static ExtensionSet wish(Sections wishes) {
        return ExtensionSet.decode(wishes.get(ExtensionSet.SECTION));
    }
}
