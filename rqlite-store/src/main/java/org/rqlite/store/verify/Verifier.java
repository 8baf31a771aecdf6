// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Halt;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Verification;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.membership.AddressBook;
import org.rqlite.store.membership.ClusterMembership;
import org.rqlite.store.membership.Self;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.wait.Polling;

/// Compares the databases of all members while this node leads, and ends this node if its own differs or is damaged.
public final class Verifier implements Verification {
    private static final System.Logger LOG = System.getLogger(Verifier.class.getName());
    private static final int LEVEL = 3; // that knows the entry
    private static final Duration QUESTION_MAX = Duration.ofSeconds(5);
    private static final Duration EVIDENCE_MAX = Duration.ofSeconds(10);
    private static final Duration HAND_OVER_MAX = Duration.ofSeconds(10);
    private static final Duration LAST_ANSWERS = Duration.ofMillis(500); // to clients that wait for the result here
    private static final Duration POLL = Duration.ofMillis(100);

    private final Parts parts;
    private final RaftNode raft;
    private final String self;
    private final Schedule schedule;
    private final Results results;
    private final AtomicReference<Optional<Round>> running = new AtomicReference<>(Optional.empty());
    private final AtomicBoolean ending = new AtomicBoolean();

    /// What it works with.
    ///
    /// @param self this node
    /// @param raft the consensus layer
    /// @param membership hands leadership over
    /// @param book where the others are
    /// @param client asks them
    /// @param pieces of this node
    /// @param folder of this node's database
    /// @param damage checks the files of that database
    /// @param counters of rounds
    /// @param halt ends this node
    public record Parts(
            Self self,
            RaftNode raft,
            ClusterMembership membership,
            AddressBook book,
            PeerClient client,
            HashedPieces pieces,
            DatabaseFolder folder,
            DamageWatch damage,
            VerifyCounters counters,
            Halt halt) {}

    /// @param interval between two rounds; zero for none but those that somebody asks for
    public Verifier(Parts parts, Duration interval) {
        this.parts = parts;
        this.raft = parts.raft();
        this.self = parts.self().id();
        this.schedule = new Schedule(interval);
        this.results = new Results(parts);
    }

    /// The round that this node leads, or else the last result that it knows.
    ///
    /// @return empty if there is neither
    public Optional<Report> known() {
        return running.get().map(Round::progress).or(results::last);
    }

    @Override
    public Optional<Report> last() {
        return ask(false);
    }

    @Override
    public Report verify(Duration timeout) {
        var end = System.nanoTime() + timeout.toNanos();
        var here = raft.isReadyLeader();
        var report = ask(true).orElseThrow(LeaderNotFoundException::new);
        while (report.state() == State.RUNNING
                && System.nanoTime() - end < 0
                && !Thread.currentThread().isInterrupted()) {
            Polling.until(() -> false, POLL);
            report = here ? known().orElse(report) : follow(report);
        }
        return report;
    }

    /// The same round some time later.
    private Report follow(Report before) {
        var told = results.last().filter(result -> result.began().equals(before.began()));
        if (told.isPresent()) return told.get();
        try {
            var now = ask(false);
            if (now.isPresent() && !now.get().began().isBefore(before.began())) return now.get();
        } catch (DatabaseException _) { // between two leaders
            return before;
        }
        return before.with(State.BROKEN_OFF);
    }

    /// Begins a round if one is due and this node leads, and a check of the files if one is wanted. Called often, by
    /// one thread.
    public void look() {
        parts.pieces().look(this::filesAreSound);
        parts.damage().look(this::damaged);
        results.look();
        var record = raft.applied().record();
        if (record.isEmpty() || !schedule.isDue(record.get(), System.nanoTime())) return;
        if (raft.isReadyLeader() && record.get().featureLevel() >= LEVEL) begin();
    }

    /// Answers another node.
    ///
    /// @param question about pieces and rounds
    /// @return the answer
    public Answer answer(Question.OfVerification question) {
        return switch (question) {
            case Question.Verify(var anew) -> {
                if (!raft.isReadyLeader()) yield new Answer.NotLeader(Optional.empty());
                yield here(anew)
                        .map(results::forMembers)
                        .<Answer>map(Answer.Verified::new)
                        .orElseGet(Answer.Done::new);
            }
            case Question.LastResult _ ->
                results.last().<Answer>map(Answer.Verified::new).orElseGet(Answer.Done::new);
            case Question.Ended(var report) -> {
                running.get().ifPresent(round -> round.damaged(report.damaged()));
                results.learn(report);
                // or a new leader would at once replace the result by that of a round of its own
                if (report.rows() > 0 || report.state() == State.EQUAL) schedule.begun(System.nanoTime());
                yield new Answer.Done();
            }
            case Question.Piece(var index) -> {
                if (raft.applied().at().index() < index) yield new Answer.Done();
                var piece = parts.pieces().piece(index);
                if (!piece.isDone()) yield new Answer.Done();
                yield piece.join().<Answer>map(Answer.PieceIs::new).orElseGet(() -> new Answer.Refused("not hashed"));
            }
            case Question.Differs(var index, var right, var source) -> {
                var own = parts.pieces().piece(index).getNow(Optional.empty());
                if (own.isEmpty() || own.get().hash().equals(right)) yield new Answer.Refused("it does not");
                var _ = Thread.ofVirtual().name("differs").start(() -> differs(index, source));
                yield new Answer.Done();
            }
        };
    }

    private Optional<Report> ask(boolean anew) {
        if (raft.isReadyLeader()) return here(anew);
        var leader = raft.leaderId().flatMap(parts.book()::addressOf).orElseThrow(LeaderNotFoundException::new);
        try {
            return switch (parts.client()
                    .ask(leader, new Question.Verify(anew), QUESTION_MAX)
                    .answer()) {
                case Answer.Verified(var report) -> Optional.of(report);
                case Answer.Done _ -> Optional.empty();
                case Answer.Refused(var reason)
                when reason.equals(RefusedException.UNAUTHORIZED) -> throw new RefusedException(reason);
                default -> throw new LeaderNotFoundException();
            };
        } catch (PeerException e) {
            throw new OverloadedException("the leader does not answer: " + e.getMessage());
        }
    }

    private Optional<Report> here(boolean anew) {
        var level = raft.applied().record().map(record -> record.featureLevel()).orElse(0);
        if (level < LEVEL)
            throw new OverloadedException(
                    "a member runs an earlier release that cannot compare databases: upgrade all nodes");
        return anew ? Optional.of(begin()) : known();
    }

    /// Begins a round unless one is under way.
    ///
    /// @return how that round stands
    private Report begin() {
        var round = new Round(raft, parts.pieces(), self, this::pieceOf);
        var other = running.getAndUpdate(now -> now.or(() -> Optional.of(round)));
        if (other.isPresent()) return other.get().progress();
        var begun = round.progress();
        schedule.begun(System.nanoTime());
        var _ = Thread.ofVirtual().name("verify-round").start(() -> {
            Round.End end;
            try {
                end = round.run(this::heal);
                results.publish(end.report());
            } finally {
                running.set(Optional.empty());
            }
            end.finding().ifPresent(this::heal);
        });
        return begun;
    }

    /// Asks a member for its piece.
    ///
    /// @return nothing while it is being hashed
    private Optional<Round.Found> pieceOf(Member member, long index) {
        try {
            var address = parts.book().current(member).raftAddress();
            var heard = parts.client().ask(address, new Question.Piece(index), QUESTION_MAX);
            if (!heard.isFrom(member.id())) return Optional.of(Round.Found.NONE);
            return switch (heard.answer()) {
                case Answer.PieceIs(var piece) -> Optional.of(new Round.Found(Optional.of(piece)));
                case Answer.Done _ -> Optional.empty();
                default -> Optional.of(Round.Found.NONE);
            };
        } catch (PeerException _) {
            return Optional.of(Round.Found.NONE);
        }
    }

    /// Ends the nodes that differ; they fetch the database of one that does not.
    private void heal(Round.Finding finding) {
        var members = new HashMap<String, String>();
        raft.applied().members().stream()
                .forEach(member ->
                        members.put(member.id(), parts.book().current(member).raftAddress()));
        if (finding.differing().contains(self)) {
            differs(finding.index(), members.getOrDefault(finding.agreeing().getFirst(), ""));
            return;
        }
        var _ = raft.takeSnapshot(EVIDENCE_MAX); // so that what they fetch holds the very rows that were compared
        var source = parts.self().member().raftAddress();
        for (var node : finding.differing()) {
            try {
                var question =
                        new Question.Differs(finding.index(), finding.right().hash(), source);
                var _ = parts.client().ask(members.getOrDefault(node, ""), question, QUESTION_MAX);
            } catch (PeerException e) {
                LOG.log(
                        Level.WARNING,
                        "failed to notify a node that its database differs node=" + node + ": " + e.getMessage());
            }
        }
    }

    /// Ends this node, whose database differs from those of the majority.
    private void differs(long index, String source) {
        if (!ending.compareAndSet(false, true)) return;
        withdraw();
        var _ = raft.takeSnapshot(EVIDENCE_MAX); // the difference may be in the WAL alone, which a restart throws away
        var tables = results.tablesOf(self);
        var message = "the database of this node differs from those of the majority at entry " + index
                + (tables.isEmpty() ? "" : " tables=" + tables)
                + ": the next start sets it aside and fetches another";
        var cause = new IllegalStateException(message);
        try {
            parts.folder().markDiffering(source);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
        parts.halt().halt(Halt.Reason.DIFFERENT, message, cause);
    }

    private boolean filesAreSound() {
        var finding = parts.damage().check();
        finding.ifPresent(this::damaged);
        return finding.isEmpty();
    }

    /// Tells all members that a file of this node is damaged, and then ends this node in the background.
    private void damaged(String finding) {
        if (!ending.compareAndSet(false, true)) return;
        var nodes = List.of(self);
        running.get().ifPresent(round -> round.damaged(nodes));
        results.publish(new Report(State.DAMAGED, Instant.now(), Duration.ZERO, 0, 0, List.of(), List.of(), nodes));
        var _ = Thread.ofVirtual().name("damaged").start(() -> {
            withdraw();
            parts.folder().damage().checkAtNextStart();
            var message = finding + ": the next start rebuilds the database from the log or fetches it from another"
                    + " member; check this node's disk";
            parts.halt().halt(Halt.Reason.CORRUPT, message, new IOException(message));
        });
    }

    /// Hands leadership over, and lets clients that wait for the result have it.
    private void withdraw() {
        try {
            if (raft.isReadyLeader() && raft.members().voters().size() > 1)
                parts.membership().stepDown(Optional.empty(), HAND_OVER_MAX);
        } catch (DatabaseException e) {
            LOG.log(Level.WARNING, "this leader must exit, and the transfer of leadership failed: " + e.getMessage());
        }
        Polling.until(() -> running.get().isEmpty(), QUESTION_MAX);
        Polling.until(() -> false, LAST_ANSWERS);
    }
}
