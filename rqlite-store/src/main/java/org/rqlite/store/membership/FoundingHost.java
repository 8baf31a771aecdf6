// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.rqlite.api.Formation.Roll;
import org.rqlite.api.Halt;
import org.rqlite.store.founding.Candidate;
import org.rqlite.store.founding.Effect;
import org.rqlite.store.founding.Facts;
import org.rqlite.store.founding.Founding;
import org.rqlite.store.founding.FoundingFile;
import org.rqlite.store.founding.FoundingId;
import org.rqlite.store.founding.FoundingMessage;
import org.rqlite.store.founding.FoundingPace;
import org.rqlite.store.founding.FoundingRecord;
import org.rqlite.store.founding.FoundingStep;
import org.rqlite.store.founding.FoundingWait;
import org.rqlite.store.founding.Identity;
import org.rqlite.store.founding.Plan;
import org.rqlite.store.founding.RecordedNodes;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.wait.HaltLatch;

/// Carries out what this node's [Founding] decides (F1-F6).
///
/// One lock covers the questions of others, the node's own steps, being added by JOIN, and the write of the cluster
/// id. Each step is forced before any of its effects; if the disk refuses, the node halts with none carried out.
/// Once closed it takes no step: a step under way then is the last, and ends before the consensus layer does.
public final class FoundingHost implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(FoundingHost.class.getName());

    private final Self self;
    private final Parts parts;
    private final ReentrantLock lock = new ReentrantLock();
    private final Founding founding; // guarded by lock
    private final FoundingPace pace; // guarded by lock
    private final Consent consent; // guarded by lock
    private final RecordedNodes recorded; // guarded by lock
    private final Effects effects; // under the lock
    private Optional<String> objection = Optional.empty(); // guarded by lock: of the last time consent was sought
    private String warned = ""; // guarded by lock: the last line about nodes that do not answer
    private boolean counted; // guarded by lock: whether the expected count was reached
    private volatile boolean closed; // by a halt, or under the lock

    private FoundingHost(Self self, Parts parts, FoundingRecord record) {
        this.self = self;
        this.parts = parts;
        this.founding = Founding.resume(self.identity(), record);
        this.pace = new FoundingPace(self.identity(), founding, parts.random(), this::mayPropose);
        this.consent = new Consent(self.identity());
        this.recorded = new RecordedNodes(self.expect(), self.id());
        this.effects = new Effects(self, parts, (to, message) -> parts.post().send(to, message, this));
        HaltLatch.of(parts.halt()).whenShut(() -> closed = true);
    }

    /// What a founding needs besides the node itself.
    ///
    /// @param group this node's part in the consensus group
    /// @param post sends messages
    /// @param book learns where the founders are
    /// @param listed whose clusters stand in the way of founding one together, and whose consent that takes
    /// @param clock monotonic, of this process (F4)
    /// @param random for jitter; used under the lock alone
    /// @param halt is told if the disk refuses
    record Parts(
            FoundedGroup group,
            Post post,
            AddressBook book,
            ListedNodes listed,
            Supplier<Duration> clock,
            RandomGenerator random,
            Halt halt) {}

    /// Sends messages of foundings. Does not block; a message may be lost.
    interface Post {
        /// Sends one; what the other node answers goes to `host.told`.
        void send(Candidate to, FoundingMessage message, FoundingHost host);

        /// Seeks the consent of some nodes; their answers go to `host.consented` in any case, and then they get it
        /// back.
        void seekConsent(long attempt, Canvass canvass, FoundingHost host);
    }

    /// Takes up where the disk says, and makes up for effects that a crash kept from being carried out (F6).
    ///
    /// @throws IOException if the disk refuses
    static FoundingHost start(Self self, Parts parts) throws IOException {
        var host = new FoundingHost(self, parts, FoundingFile.read(self.dataFolder()));
        host.locked(() -> {
            var _ = host.carryOut(host.founding.start());
            // let in, but the process ended before the group was made
            if (self.cluster().isPresent())
                host.effects.change(
                        () -> parts.group().awaitMembership(self.cluster().get()));
            return true;
        });
        return host;
    }

    /// Answers a question, or takes an unasked reply.
    ///
    /// @param from who speaks
    /// @param message about a founding
    /// @return the answer; empty to a reply, and if this node stops
    Optional<FoundingMessage.Reply> heard(Identity from, FoundingMessage message) {
        return switch (message) {
            case FoundingMessage.Question question ->
                open(
                        Optional.empty(),
                        () -> carryOut(founding.asked(facts(), question)).answer());
            case FoundingMessage.Reply reply -> {
                told(from, reply);
                yield Optional.empty();
            }
        };
    }

    /// Takes an answer.
    ///
    /// @param from who speaks
    /// @param reply about a founding
    void told(Identity from, FoundingMessage.Reply reply) {
        open(false, () -> {
            var _ = carryOut(pace.told(parts.clock().get(), from, reply));
            return true;
        });
    }

    /// Takes down that a node waits to found a cluster.
    ///
    /// @return what came of it; empty if this node founds nothing (any more)
    Optional<RecordedNodes.Noted> note(Candidate node) {
        return open(Optional.empty(), () -> {
            if (self.expect() == 0 || parts.group().knowsLeader()) return Optional.empty();
            var noted = recorded.note(node);
            if (!counted && recorded.founders().isPresent()) {
                counted = true;
                var count = self.expect();
                LOG.log(
                        Level.INFO,
                        () -> "reached expected bootstrap count of " + count + ", starting cluster bootstrap");
            }
            return Optional.of(noted);
        });
    }

    /// Takes down what a look at this node's list has shown.
    void listed(Roll roll) {
        parts.listed().note(roll);
    }

    /// Takes a step by time.
    void tick() {
        open(false, () -> {
            if (parts.group().knowsLeader()) return false;
            var _ = carryOut(pace.tick(parts.clock().get(), facts(), recorded));
            return true;
        });
    }

    /// Gives this node's consent to a founding, or takes it back (I7).
    ///
    /// @param from is about to propose one
    /// @param attempt of that node, counted in its process
    /// @param sought whether it seeks the consent, or needs it no more
    /// @return what stands against it, for people; empty if nothing does
    Optional<String> consent(Greeting from, long attempt, boolean sought) {
        var who = new Identity(from.member().id(), from.member().incarnation());
        return open(Optional.of("the node is stopping"), () -> {
            if (!sought) {
                consent.end(who, attempt);
                return Optional.empty();
            }
            if (self.cluster().isPresent())
                return self.cluster().map(cluster -> "this node belongs to cluster " + cluster);
            var bound = founding.waiting().stream().map(FoundingWait::line).findFirst();
            if (bound.isPresent()) return bound;
            var holder = consent.give(parts.clock().get(), who, attempt);
            if (holder.isEmpty()) parts.listed().noteSeeker(from);
            return holder.map(other -> "node " + other.id() + " is about to found a cluster");
        });
    }

    /// All nodes whose consent was sought have answered, or had their time.
    ///
    /// @param attempt that this node made
    /// @param canvass who was asked
    /// @param answers as for [Canvass#objection]
    void consented(long attempt, Canvass canvass, Map<String, Optional<String>> answers) {
        open(false, () -> {
            var now = parts.clock().get();
            objection = canvass.objection(answers);
            canvass.silence(answers).ifPresent(this::warn);
            if (consent.answered(attempt, objection.isEmpty())) {
                var _ = carryOut(pace.tick(now, facts(), recorded));
            } else {
                pace.standBack();
            }
            consent.end(self.identity(), attempt);
            return true;
        });
    }

    /// Founds a cluster of this node alone: the founding of one, which all of its members accept at once.
    ///
    /// @return false if this node belongs to a cluster, is bound by a founding, or stops
    boolean foundAlone() {
        return open(false, () -> {
            if (self.cluster().isPresent()) return false;
            // whoever else belongs to a cluster: this node was told to be one by itself
            var facts = new Facts(self.cluster(), parts.group().knowsLeader());
            var _ = carryOut(founding.propose(facts, List.of(self.candidate())));
            return self.cluster().isPresent();
        });
    }

    /// The cluster that this node founds alone. No founding of one is ever refused, so it stays in its first round.
    UUID loneCluster() {
        return new Plan(List.of(self.candidate()), 1).id().value();
    }

    /// Enters a cluster as a member to be: its id to the disk, then the silent group (F5).
    ///
    /// @return why not; empty if it is done
    Optional<String> admit(UUID cluster) {
        return open(
                Optional.of("the node is stopping"),
                () -> carryOut(founding.added(facts(), cluster)).effects().stream()
                        .filter(Effect.Deny.class::isInstance)
                        .map(effect -> ((Effect.Deny) effect).reason())
                        .findFirst());
    }

    /// The nodes that founded a cluster together with this one.
    ///
    /// @return empty if this node is no founder of it
    Optional<Plan> plan(UUID cluster) {
        return locked(() -> founding.record().entry(new FoundingId(cluster)).map(FoundingRecord.Entry::plan));
    }

    /// Why this node does not propose, though enough nodes have notified it.
    Optional<String> objection() {
        return locked(() -> objection);
    }

    /// The foundings that bind this node.
    List<FoundingWait> waiting() {
        return locked(founding::waiting);
    }

    /// The nodes that have notified this one.
    List<Candidate> recorded() {
        return locked(recorded::nodes);
    }

    /// Waits for the step under way, then takes no more. May be called twice.
    @Override
    public void close() {
        locked(() -> closed = true);
    }

    /// Whether all have consented; if it is not known yet, they are asked, and the founding is begun by their answer.
    private boolean mayPropose() {
        if (consent.mayPropose()) return true;
        if (facts().otherCluster().isPresent()) return false;
        var canvass = parts.listed().canvass(self.member(), self.expect());
        var obstacle = canvass.obstacle();
        if (obstacle.isPresent()) {
            objection = obstacle;
            warn(obstacle.get());
            return false;
        }
        consent.seek(parts.clock().get()).ifPresent(attempt -> parts.post().seekConsent(attempt, canvass, this));
        return false;
    }

    private void warn(String line) {
        if (!line.equals(warned)) LOG.log(Level.WARNING, () -> line);
        warned = line;
    }

    private Facts facts() {
        return new Facts(
                self.cluster(), parts.group().knowsLeader(), parts.listed().waitingFor());
    }

    private FoundingStep carryOut(FoundingStep step) {
        effects.carryOut(step);
        return step;
    }

    private <T> T open(T otherwise, Supplier<T> step) {
        return locked(() -> closed ? otherwise : step.get());
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
