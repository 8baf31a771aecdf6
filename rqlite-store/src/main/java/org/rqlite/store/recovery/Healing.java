// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.rqlite.store.StoreException;
import org.rqlite.store.damage.Damage;
import org.rqlite.store.disk.FolderExchange;
import org.rqlite.store.disk.FolderLock;
import org.rqlite.store.disk.FreeSpace;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.disk.RejoinFile;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Question;
import org.rqlite.store.peer.RollCall;

/// Replaces the damaged data directory of a member by an empty one, with which it joins its cluster again.
///
/// That is safe only while a majority works without this node. The leader then has every acknowledged write, and it
/// removes the node's former life before it adds the new one (S1).
record Healing(Startup startup, Damage damage) {
    private static final System.Logger LOG = System.getLogger(Healing.class.getName());

    /// Whether there are other members, and the node knows under which id it is one of them.
    boolean isPossible() {
        var id = damage.cluster().nodeId();
        return damage.cluster().isMember()
                && startup.config().identity().nodeId().orElse(id).equals(id);
    }

    /// Waits for a leader, and then exchanges the files.
    ///
    /// @throws StoreException if there is no leader in time, or no room; nothing was changed
    void run() throws IOException {
        var data = startup.config().dataFolder();
        var addresses = Stream.concat(damage.cluster().others().stream(), startup.config().forming().named().stream())
                .distinct()
                .toList();
        try (var _ = FolderLock.take(data)) {
            requireRoom(data);
            LOG.log(Level.WARNING, damage.fault() + ": this node will replace its data with that of the other members");
            awaitLeader(damage.cluster().id().orElseThrow(), addresses);
            var exchange = new FolderExchange(data);
            var fresh = exchange.begin();
            var _ = NodeFile.startAs(
                    fresh, damage.cluster().nodeId(), startup.around().random());
            new RejoinFile(fresh).write(addresses);
            LOG.log(Level.WARNING, "the damaged data was moved to " + exchange.complete() + ", which you may delete");
        }
    }

    private void requireRoom(Path data) {
        var needed = data.resolve("db/db.sqlite").toFile().length()
                + startup.config().sqlite().diskReserve();
        if (FreeSpace.of(data) >= needed) return;
        throw new StoreException("%s, and a new copy of the data needs %d MB of free disk space: %s"
                .formatted(damage.fault(), (needed >> 20) + 1, damage.cure()));
    }

    /// A read index is given only by a leader that a majority has just confirmed.
    private void awaitLeader(UUID cluster, List<String> addresses) {
        var waiting = startup.waiting();
        try (var call = new RollCall(startup.around().route(), startup.around().security())) {
            while (call.ask(addresses, new Question.ReadIndex(cluster)).heard().values().stream()
                    .noneMatch(heard -> heard.answer() instanceof Answer.ReadIndexIs)) {
                if (!waiting.goesOn(damage.fault() + ": waiting for the other members to elect a leader")) {
                    throw new StoreException(
                            "%s, and the other members have no leader: %s".formatted(damage.fault(), damage.cure()));
                }
            }
        }
    }
}
