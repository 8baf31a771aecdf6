// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.stream.Stream;
import org.rqlite.store.raft.Members;

/// Says in the log of each node who has come and gone. Driven by the node's watch, one thread.
final class MemberWatch {
    private static final System.Logger LOG = System.getLogger(MemberWatch.class.getName());

    private final AddressBook book;
    private Members last = Members.NONE;

    MemberWatch(AddressBook book) {
        this.book = book;
    }

    /// @param members now
    void look(Members members) {
        if (members.changing() || members.equals(last)) return;
        var before = last;
        last = members;
        // at a start, and at a founding, which has a line of its own
        if (before.equals(Members.NONE) || members.equals(Members.NONE)) return;
        added(before.voters(), members.voters()).forEach(id -> joined(id, "voter", members));
        added(before.learners(), members.learners()).forEach(id -> joined(id, "non-voter", members));
        added(all(members), all(before))
                .forEach(id -> LOG.log(Level.INFO, () -> "node with ID " + id + " left the cluster, " + text(members)));
    }

    /// In rqlite's words.
    private void joined(String id, String role, Members members) {
        var address = book.addressOf(id).orElse("an unknown address");
        LOG.log(
                Level.INFO,
                () -> "node with ID %s, at %s, joined successfully as %s, %s"
                        .formatted(id, address, role, text(members)));
    }

    private static List<String> added(List<String> before, List<String> now) {
        return now.stream().filter(id -> !before.contains(id)).toList();
    }

    private static List<String> all(Members members) {
        return Stream.concat(members.voters().stream(), members.learners().stream())
                .toList();
    }

    private static String text(Members members) {
        return "voters=[%s] read_replicas=[%s]"
                .formatted(String.join(" ", members.voters()), String.join(" ", members.learners()));
    }
}
