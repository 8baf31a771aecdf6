// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.rqlite.api.Formation;
import org.rqlite.api.Formation.AnnounceOutcome;
import org.rqlite.api.Formation.Door;
import org.rqlite.api.Formation.JoinOutcome;
import org.rqlite.api.Formation.LoneFounding;
import org.rqlite.api.Halt;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.store.LogEnd;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.founding.FoundingMessage;
import org.rqlite.store.founding.Identity;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.ReadIndex;
import org.rqlite.store.wait.Polling;

/// This node's dealings with its cluster besides the log: the parts of this package, wired. Any thread may call.
public final class ClusterMembership implements Formation, AutoCloseable {
    private static final Duration FOUNDING_TIMEOUT = Duration.ofSeconds(10);

    private final Self self;
    private final AddressBook book;
    private final RaftNode raft;
    private final ReadIndex readIndex;
    private final Introductions introductions;
    private final FoundingHost founding;
    private final Announcing announcing;
    private final Joining joining;
    private final Lineage lineage;
    private final Admission admission;
    private final RemovalAndStepDown removals;
    private final RecordKeeper membership;
    private final MemberWishes wishes;
    private final LeaderWatch watch;
    private final MemberWatch members;
    private final MissingVoters lost;
    private final Reaper reaper;
    private final Comeback comeback;
    private final AddressFile addresses;
    private final CopyCheck copies;
    private final Greeter greeter;

    private ClusterMembership(Parts parts, FoundingHost founding, ListedNodes listed, RandomGenerator random) {
        this.self = parts.self();
        this.book = parts.book();
        this.raft = parts.raft();
        this.readIndex = parts.readIndex();
        this.introductions = new Introductions(
                parts.client(),
                () -> self.cluster().isPresent() || !founding.waiting().isEmpty(),
                System::nanoTime);
        this.founding = founding;
        var callers = new Callers(self, introductions);
        var majority = MajorityCheck.of(parts);
        var changes = new Changes(raft, majority, split(random));
        this.announcing = new Announcing(self, founding, listed, callers, parts.client());
        this.lineage = new Lineage(self, book, parts.client());
        this.joining = new Joining(
                self, founding, book, listed, parts.client(), introductions, () -> knowsLeader() && isMember());
        this.lost = new MissingVoters(self, raft, book, parts.record());
        this.admission = new Admission(
                self,
                raft,
                book,
                callers,
                announcing,
                changes,
                lost,
                new JoinCounters(parts.metrics()),
                new ExtensionCheck(self, raft, parts.client()));
        this.removals = new RemovalAndStepDown(self, raft, book, parts.client(), changes, majority);
        this.membership = new RecordKeeper(self, founding, book, admission::isUnderWay);
        this.wishes = new MemberWishes(self, book, parts.client());
        this.watch = new LeaderWatch(self, book);
        this.members = new MemberWatch(book);
        this.reaper = new Reaper(parts, changes);
        this.comeback = new Comeback(parts, this::joinThrough);
        this.addresses = new AddressFile(self.dataFolder());
        this.copies = parts.copies();
        book.whenChanged(this::addressesChanged);
        this.greeter = new Greeter(
                        self,
                        book,
                        parts.client(),
                        this::knowsLeader,
                        this::greeted,
                        this::addressesChanged,
                        split(random),
                        parts.halt())
                .start();
        greeter.targetUntilLed(addresses.addresses());
    }

    /// What a node's dealings need.
    ///
    /// @param self this node
    /// @param book of addresses, shared with the consensus layer
    /// @param copies has let the node start
    /// @param record as the log leaves it, applied or not
    /// @param raft the consensus layer, started
    /// @param client calls other nodes; closed by the caller, after this
    /// @param random for jitter; not used after the start
    /// @param halt is told if a promise cannot be kept
    /// @param metrics of the node
    /// @param upkeep says when members are reaped
    public record Parts(
            Self self,
            AddressBook book,
            CopyCheck copies,
            Supplier<Optional<ReplicatedRecord>> record,
            RaftNode raft,
            ReadIndex readIndex,
            PeerClient client,
            RandomGenerator random,
            Halt halt,
            Metrics metrics,
            StoreConfig.Upkeep upkeep) {}

    /// Starts: makes up for what a crash interrupted (F6), then greets.
    ///
    /// @param parts what it needs
    /// @return to be closed before the consensus layer
    /// @throws IOException if the disk refuses
    public static ClusterMembership start(Parts parts) throws IOException {
        var random = split(parts.random());
        var origin = System.nanoTime();
        Supplier<Duration> clock = () -> Duration.ofNanos(System.nanoTime() - origin);
        var listed = new ListedNodes();
        var founding = FoundingHost.start(
                parts.self(),
                new FoundingHost.Parts(
                        FoundedGroup.of(parts.raft()),
                        new FoundingMessages(parts.client()),
                        parts.book(),
                        listed,
                        clock,
                        split(random),
                        parts.halt()));
        return new ClusterMembership(parts, founding, listed, random);
    }

    @Override
    public boolean knowsLeader() {
        return raft.leaderId().isPresent();
    }

    @Override
    public LoneFounding loneFounding() {
        return new LoneFounding(founding.loneCluster(), self.member().incarnation());
    }

    @Override
    public boolean verifyLeadership(Duration timeout) {
        try {
            var _ = readIndex.readIndex(timeout);
            return true;
        } catch (NotLeaderException | LeaderNotFoundException _) { // that is the answer
            return false;
        }
    }

    @Override
    public Stage stage() {
        var id = self.cluster();
        if (id.isEmpty()) return new Stage.Outside();
        var members = raft.members();
        var selfOnly = members.isLoneVoter(self.id()) && members.learners().isEmpty();
        return new Stage.Inside(id.get(), members.voters().size(), selfOnly);
    }

    @Override
    public boolean isMember() {
        // while a newcomer catches up, its id among the voters may mean an earlier incarnation (S1)
        return raft.members().isSettled(self.id())
                && book.incarnationOf(self.id()).stream().allMatch(self.member().incarnation()::equals);
    }

    @Override
    public void foundAlone() {
        if (!founding.foundAlone()) {
            var why = self.cluster().map(cluster -> "this node belongs to cluster " + cluster);
            throw new IllegalStateException(why.orElseGet(announcing::waitingFor));
        }
        if (!awaitRecord()) throw new LeaderNotFoundException();
    }

    /// Waits until the cluster of which this node is the only voter has its settings, this node's `-fk` among them.
    ///
    /// @return false if that takes longer than ten seconds, or the node halts
    public boolean awaitRecord() {
        return Polling.until(
                        () -> raft.isHalted()
                                || raft.applied()
                                        .record()
                                        .filter(record -> record.foreignKeysFlag() == self.foreignKeys())
                                        .isPresent(),
                        FOUNDING_TIMEOUT)
                && !raft.isHalted();
    }

    @Override
    public List<String> others() {
        // by Raft's configuration: after a kill the record is not there before a leader has committed it again, and
        // nodes that do not know each other's addresses elect none
        var members = raft.members();
        return Stream.of(members.voters(), members.previousVoters(), members.learners())
                .flatMap(List::stream)
                .distinct()
                .filter(id -> !id.equals(self.id()))
                .toList();
    }

    @Override
    public Optional<UUID> predecessor() {
        return lineage.predecessor();
    }

    @Override
    public void meet(String address) {
        greeter.target(address);
    }

    @Override
    public JoinOutcome join(String address, Duration timeout) {
        greeter.target(address);
        return joinThrough(address, timeout);
    }

    private JoinOutcome joinThrough(String address, Duration timeout) {
        var outcome = joining.join(address, timeout);
        if (outcome instanceof JoinOutcome.Joined) {
            removals.joined();
            comeback.joined();
        }
        return outcome;
    }

    @Override
    public AnnounceOutcome announce(String address, Duration timeout) {
        greeter.target(address);
        return announcing.announce(address, timeout);
    }

    @Override
    public void listed(Roll roll) {
        founding.listed(roll);
    }

    @Override
    public void tick() {
        founding.tick();
    }

    @Override
    public Door probe(String address, Duration timeout) {
        try {
            var there = introductions.look(address, timeout).from().member();
            return there.incarnation().equals(self.member().incarnation()) ? Door.SELF : Door.NODE;
        } catch (PeerException e) {
            return switch (e.kind()) {
                case OTHER_PROTOCOL, OTHER_CLUSTER, REFUSED -> Door.NODE;
                case NOT_A_NODE -> Door.SOMETHING_ELSE;
                case UNREACHABLE, TIMEOUT, UNKNOWN_FATE -> Door.NOTHING;
            };
        }
    }

    @Override
    public Optional<String> obstacle(String address, Duration timeout) {
        try {
            var _ = introductions.ask(address, timeout);
            return Optional.empty();
        } catch (PeerException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    /// What this node was told about its removal from the cluster.
    ///
    /// @return present until it has joined again
    public Optional<String> dismissal() {
        return removals.isDismissed() ? Optional.of("this node was removed from the cluster") : comeback.absence();
    }

    /// Whom this node waits for while there is no leader.
    ///
    /// @return for `/readyz`; empty if there is nothing to say
    public String waitingFor() {
        return lost.hasMembers() ? lost.line() : announcing.waitingFor();
    }

    /// What the flags of the members ask of the replicated record.
    public MemberWishes wishes() {
        return wishes;
    }

    /// Where this node's log ends; empty if it belongs to no cluster.
    public Optional<LogEnd> logEnd() {
        var last = raft.view().last();
        return self.cluster().map(cluster -> new LogEnd(cluster, last.term(), last.index()));
    }

    /// Whether this node and some others can elect a leader.
    ///
    /// @param others their incarnations, by id
    public boolean isMajorityWith(Map<String, UUID> others) {
        return lost.isMajorityWith(others);
    }

    /// As [org.rqlite.api.Cluster#remove].
    ///
    /// @param id of the member
    /// @param timeout longest wait
    public void remove(String id, Duration timeout) {
        removals.remove(id, timeout);
    }

    /// As [org.rqlite.api.Cluster#stepDown].
    ///
    /// @param successor id of a voter
    /// @param timeout longest wait
    public void stepDown(Optional<String> successor, Duration timeout) {
        removals.stepDown(successor, timeout);
    }

    /// Answers what concerns the cluster.
    ///
    /// @param from who asks
    /// @param question what
    /// @return empty for questions about the log and the disk
    public Optional<Answer> answer(Greeting from, Question question) {
        if (book.note(from)) addressesChanged();
        if (book.accepts(from)) lost.note(from);
        return switch (question) {
            case Question.Join(var voter) -> Optional.of(admission.answer(from, voter));
            case Question.Wishes _ -> Optional.of(new Answer.WishesAre(self.wishes()));
            case Question.Uptime _ -> Optional.of(copies.uptime());
            case Question.Notify _ -> Optional.of(announcing.heard(from));
            case Question.Consent consent -> Optional.of(consent(from, consent));
            case Question.Hello hello -> comeback.refusal(from).or(() -> Optional.of(hello(hello)));
            case Question.Found(var message) -> Optional.of(found(from, message));
            case Question.Remove remove -> Optional.of(removals.answer(from, remove));
            case Question.StepDown stepDown -> Optional.of(removals.answer(stepDown));
            case Question.Meta _,
                    Question.Log _,
                    Question.Term _,
                    Question.ReadIndex _,
                    Question.Room _,
                    Question.Changes _,
                    Question.OfVerification _,
                    Question.OfRunning _ -> Optional.empty();
        };
    }

    /// Looks after members and leader; called often, by one thread.
    public void look() {
        watch.look(raft);
        members.look(raft.members());
        wishes.keep(raft.members());
        lost.look();
        membership.warnOfForeignKeys(raft);
        membership.tend(raft);
        reaper.look();
        copies.look(raft);
    }

    /// Greets no more, takes no more steps of a founding. May be called twice.
    @Override
    public void close() {
        copies.close();
        greeter.close();
        founding.close();
    }

    private void greeted(Heard heard) {
        if (!book.accepts(heard.from())) return;
        lost.note(heard.from());
        copies.heard(heard);
        if (!removals.isDismissed()) comeback.heard(heard);
    }

    private void addressesChanged() {
        addresses.write(book.addresses().stream().sorted().toList());
        raft.addressesChanged();
    }

    private Answer hello(Question.Hello hello) {
        var changed = false;
        for (var announcement : hello.known()) changed |= book.note(announcement);
        if (changed) addressesChanged();
        var known = new ArrayList<>(self.announcement());
        known.addAll(book.known());
        return new Answer.Known(known);
    }

    private Answer found(Greeting from, FoundingMessage message) {
        var misfit = new Callers(self, introductions).misfit(from, self.foreignKeys());
        // who asks whether a promise still binds is answered in any case
        if (misfit.isPresent() && message instanceof FoundingMessage.Prepare) return new Answer.Refused(misfit.get());
        var who = new Identity(from.member().id(), from.member().incarnation());
        return new Answer.Founding(founding.heard(who, message));
    }

    private Answer consent(Greeting from, Question.Consent question) {
        var objection = founding.consent(from, question.attempt(), question.sought());
        return objection.isEmpty() ? new Answer.Done() : new Answer.Refused(objection.get());
    }

    private static RandomGenerator split(RandomGenerator random) {
        return new SplittableRandom(random.nextLong());
    }
}
