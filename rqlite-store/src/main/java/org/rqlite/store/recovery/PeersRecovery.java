// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.api.Cluster;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Formation.Stage;
import org.rqlite.api.Peer;
import org.rqlite.store.LogEnd;
import org.rqlite.store.StoreException;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.FolderExchange;
import org.rqlite.store.disk.FolderLock;
import org.rqlite.store.disk.ForcedFile;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.disk.OriginFile;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Question;
import org.rqlite.store.peer.RollCall;
import org.rqlite.store.recovery.Survivors.Step;
import org.rqlite.store.wait.Polling;
import org.rqlite.store.wiring.Store;

/// Makes the nodes in `raft/peers.json` the members of a working cluster that has the newest of their logs (S17).
///
/// The file stays in the data directory until this node is done, so a start after a crash goes on from there.
///
/// @param listed the nodes in the file
/// @param self this node, one of them
record PeersRecovery(Startup startup, List<Peer> listed, Peer self) {
    private static final System.Logger LOG = System.getLogger(PeersRecovery.class.getName());
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);
    private static final Duration REMOVAL_MAX = Duration.ofSeconds(15);
    private static final Duration JOINS_MAX = Duration.ofSeconds(30);

    /// Recovers, and opens the store.
    ///
    /// @throws StoreException if the other nodes do not get there in time; the file is still in place
    Store run() throws IOException {
        var file = Startup.peersFile(data());
        LOG.log(Level.INFO, "attempting node recovery using " + file);
        var step = agree();
        if (step instanceof Step.Found(var origin) && origin.isPresent()) found(origin.get());
        if (step instanceof Step.Follow) follow();
        return startup.opened(store -> {
            var formation = store.formation();
            if (step instanceof Step.Found && formation.stage() instanceof Stage.Outside) formation.foundAlone();
            startup.join(store, addresses(), "the nodes are listed in " + file);
            var cluster = store.services().cluster();
            if (step instanceof Step.Found) awaitOthers(store);
            else removeLostMembers(cluster);
            warnOfRoles(cluster);
            ForcedFile.rename(file, file.resolveSibling("peers.info"));
            LOG.log(Level.INFO, "node recovered successfully using " + file);
        });
    }

    /// Asks the others until the next step is clear. The store is open meanwhile, so that they can ask this node.
    private Step agree() throws IOException {
        var addresses = new ArrayList<>(addresses());
        addresses.addAll(KnownCluster.of(startup.config()).others()); // unlisted members may still be a majority
        addresses.remove(self.raftAddress());
        var waiting = startup.waiting();
        try (var store = startup.preliminary();
                var call =
                        new RollCall(startup.around().route(), startup.around().security())) {
            while (true) {
                var step = next(store, call.ask(addresses, new Question.Log()));
                if (!(step instanceof Step.Wait(var reason))) return step;
                var line = "recovering with %s: %s".formatted(Startup.peersFile(data()), reason);
                if (!waiting.goesOn(line)) throw new StoreException("gave up " + line);
            }
        }
    }

    private Step next(Store store, RollCall.Replies replies) {
        var own = store.logEnd();
        var answers = new HashMap<String, Answer.LogIs>();
        var fellows = new HashMap<String, UUID>();
        var hasLeader = false;
        for (var heard : replies.heard().values()) {
            if (!(heard.answer() instanceof Answer.LogIs log)) continue; // its store is not open yet
            var member = heard.from().member();
            answers.put(member.id(), log);
            if (own.isEmpty() || !heard.from().cluster().equals(own.map(LogEnd::cluster))) continue;
            fellows.put(member.id(), member.incarnation());
            hasLeader |= log.leads();
        }
        answers.put(self.id(), new Answer.LogIs(own, Optional.empty(), false));
        return new Survivors(listed, self, answers).next(hasLeader || store.isMajorityWith(fellows));
    }

    /// A new cluster, not the old one with fewer members: lost nodes that come back must not be able to outvote it
    /// (S2).
    private void found(LogEnd origin) {
        var extensions = startup.config().sqlite().extensions();
        var node = new StoppedNode(
                data(),
                new StoppedNode.Options(
                        List.of(), false, this::report, request -> "rqlited recover -skip " + request + " " + data()),
                extensions.paths());
        var withFiles = new Refounding.Origin() {
            @Override
            public void prepare() throws IOException {
                node.prepare();
            }

            @Override
            public Path file(Path scratch) throws IOException {
                return node.file(scratch);
            }

            @Override
            public void complete(Path fresh) throws IOException {
                new OriginFile(fresh).write(origin);
                copyPeersFile(fresh);
            }
        };
        var done = new Refounding(
                        data(), Optional.of(self.id()), startup.config().foreignKeys(), extensions)
                .run(withFiles, startup.around().halt());
        LOG.log(Level.WARNING, "created a new cluster from this node's log; the old data is in " + done.replaced());
    }

    private void report(String progress) {
        LOG.log(Level.INFO, progress);
        startup.around().opening().accept("creating a new cluster from this node's log: " + progress);
    }

    private void follow() throws IOException {
        try (var _ = FolderLock.take(data())) {
            var exchange = new FolderExchange(data());
            var fresh = exchange.begin();
            var _ = NodeFile.startAs(fresh, self.id(), startup.around().random());
            copyPeersFile(fresh);
            LOG.log(Level.WARNING, "joining the new cluster; the old data is in " + exchange.complete());
        }
    }

    private void copyPeersFile(Path fresh) throws IOException {
        var copy = Startup.peersFile(fresh);
        Files.createDirectories(fresh.resolve("raft"));
        ForcedFile.write(copy, Files.readAllBytes(Startup.peersFile(data())));
    }

    /// So that the first writes are not acknowledged by one disk alone.
    private void awaitOthers(Store store) {
        startup.around().opening().accept("waiting for the other listed nodes to join the new cluster");
        var voters = listed.stream().filter(Peer::voter).count();
        var _ = Polling.until(
                () -> store.formation().stage() instanceof Stage.Inside inside && inside.voters() >= voters, JOINS_MAX);
    }

    /// A cluster that can elect a leader changes its members through its log, as always.
    private void removeLostMembers(Cluster cluster) {
        var _ = cluster.awaitLeader(ANSWER_MAX);
        for (var member : cluster.nodes(ANSWER_MAX)) {
            var id = member.peer().id();
            if (isListed(id)) continue;
            var advice =
                    "node " + id + " is not listed in peers.json but stays a member, remove it with DELETE /remove: ";
            try {
                if (member.reachable()) LOG.log(Level.WARNING, advice + "it is running");
                else cluster.remove(id, JOINS_MAX);
            } catch (DatabaseException e) {
                if (!isRemovedByLeader(cluster, id)) LOG.log(Level.WARNING, advice + e.getMessage());
            }
        }
    }

    /// The user of `-join-as` may not remove members. But a leader that has the same file does it, and needs no user.
    private boolean isRemovedByLeader(Cluster cluster, String id) {
        var another = cluster.leader().map(Peer::id).filter(leader -> !leader.equals(self.id()) && isListed(leader));
        if (another.isEmpty()) return false;
        return Polling.until(() -> cluster.members().stream().map(Peer::id).noneMatch(id::equals), REMOVAL_MAX);
    }

    private boolean isListed(String id) {
        return listed.stream().anyMatch(peer -> peer.id().equals(id));
    }

    private void warnOfRoles(Cluster cluster) {
        if (cluster.members().stream().noneMatch(peer -> peer.id().equals(self.id()) && peer.voter() != self.voter()))
            return;
        LOG.log(
                Level.WARNING,
                "this node stays a %s, unlike peers.json says: to change that, remove it and let it join again"
                        .formatted(self.voter() ? "read replica" : "voter"));
    }

    private List<String> addresses() {
        return listed.stream().map(Peer::raftAddress).toList();
    }

    private Path data() {
        return startup.config().dataFolder();
    }
}
