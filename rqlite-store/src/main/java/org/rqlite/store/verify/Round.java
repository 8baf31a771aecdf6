// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Verification.Difference;
import org.rqlite.api.Verification.Report;
import org.rqlite.api.Verification.State;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.Position;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.sqlite.ContentPiece;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.wait.Polling;

/// One comparison of all databases, piece by piece, led by this node. One thread runs it.
final class Round {
    private static final Duration ENTRY_MAX = Duration.ofMinutes(1);
    private static final Duration PIECE_MAX = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int DIFFERENCES_MAX = 100;

    private final RaftNode raft;
    private final HashedPieces own;
    private final String self;
    private final Others others;
    private final Set<String> damaged = new ConcurrentSkipListSet<>(); // any thread adds
    private volatile Report progress;
    private final Instant began = Instant.now();
    private final long beganNanos = System.nanoTime();
    private final TreeSet<String> silent = new TreeSet<>();
    private final List<Difference> differences = new ArrayList<>();
    private State outcome = State.EQUAL;
    private long rows;
    private long bytes;

    /// What a member has hashed.
    ///
    /// @param piece empty if it has not, and will not
    record Found(Optional<ContentPiece> piece) {
        static final Found NONE = new Found(Optional.empty());
    }

    /// Asks another member; nothing while it is still at it.
    @FunctionalInterface
    interface Others {
        Optional<Found> ask(Member member, long index);
    }

    /// Nodes that differ from a majority at an entry.
    ///
    /// @param right what the majority holds
    /// @param agreeing the nodes that hold it
    record Finding(long index, ContentPiece right, List<String> differing, List<String> agreeing) {}

    /// How a round has ended.
    ///
    /// @param finding of the last piece; it is acted on once all members have the report
    record End(Report report, Optional<Finding> finding) {}

    Round(RaftNode raft, HashedPieces own, String self, Others others) {
        this.raft = raft;
        this.own = own;
        this.self = self;
        this.others = others;
        progress = report(State.RUNNING);
    }

    /// How far it has come. Any thread.
    Report progress() {
        return progress;
    }

    /// Notes nodes that have found their files damaged. Any thread.
    void damaged(List<String> nodes) {
        damaged.addAll(nodes);
    }

    /// Compares all. Blocks, for minutes with a large database.
    ///
    /// @param healing told of followers that differ while there are further pieces to compare
    End run(Consumer<Finding> healing) {
        var from = Position.START;
        while (true) {
            var index = begin(from);
            var pieces = index.isEmpty() ? Map.<String, ContentPiece>of() : gather(index.get());
            var mine = pieces.get(self);
            if (mine == null) return new End(report(outcome(State.BROKEN_OFF)), Optional.empty());
            var verdict = Verdict.of(pieces, raft.members().voters(), self);
            note(verdict);
            rows += mine.rows();
            bytes += mine.bytes();
            var finding = finding(index.get(), verdict, pieces);
            var leaderDiffers = finding.isPresent() && verdict.differing().contains(self);
            if (leaderDiffers || mine.next().isEmpty())
                return new End(report(outcome(silent.isEmpty() ? State.EQUAL : State.INCOMPLETE)), finding);
            finding.ifPresent(healing);
            progress = report(State.RUNNING);
            from = mine.next().get();
        }
    }

    private static Optional<Finding> finding(long index, Verdict verdict, Map<String, ContentPiece> pieces) {
        if (verdict.differing().isEmpty()) return Optional.empty();
        var agreeing = pieces.keySet().stream()
                .filter(node -> !verdict.differing().contains(node))
                .toList();
        return verdict.right().map(right -> new Finding(index, right, verdict.differing(), agreeing));
    }

    /// What was found counts even if the round has not seen everything.
    private State outcome(State ifNothingWasFound) {
        if (outcome != State.EQUAL) return outcome;
        return damaged.isEmpty() ? ifNothingWasFound : State.DAMAGED;
    }

    private void note(Verdict verdict) {
        if (verdict.differing().isEmpty()) return;
        if (verdict.right().isEmpty()) outcome = State.UNDECIDED;
        else if (outcome == State.EQUAL) outcome = State.DIFFERENT;
        verdict.differences().stream()
                .limit(DIFFERENCES_MAX - differences.size())
                .forEach(differences::add);
    }

    /// @return the entry at which all nodes hash; empty if it did not get into the log
    private Optional<Long> begin(Position from) {
        try {
            var entry = raft.proposer().append(new Entry.Check(from));
            return Optional.of(
                    entry.get(ENTRY_MAX.toNanos(), TimeUnit.NANOSECONDS).index());
        } catch (DatabaseException | ExecutionException | TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private Map<String, ContentPiece> gather(long index) {
        var pieces = new HashMap<String, ContentPiece>();
        var asked = new TreeMap<String, Member>();
        raft.applied().members().stream()
                .filter(member -> !member.id().equals(self))
                .forEach(member -> asked.put(member.id(), member));
        var end = System.nanoTime() + PIECE_MAX.toNanos();
        try {
            own.piece(index).get(PIECE_MAX.toNanos(), TimeUnit.NANOSECONDS).ifPresent(piece -> pieces.put(self, piece));
        } catch (ExecutionException | TimeoutException _) {
            return Map.of();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
        while (!asked.isEmpty()
                && System.nanoTime() - end < 0
                && !Thread.currentThread().isInterrupted()) {
            asked.values().removeIf(member -> {
                var found = others.ask(member, index);
                found.flatMap(Found::piece).ifPresent(piece -> pieces.put(member.id(), piece));
                if (found.isPresent() && found.get().piece().isEmpty()) silent.add(member.id());
                return found.isPresent();
            });
            if (!asked.isEmpty()) Polling.until(() -> false, PAUSE);
        }
        silent.addAll(asked.keySet());
        return pieces;
    }

    private Report report(State state) {
        var took = Duration.ofNanos(System.nanoTime() - beganNanos);
        return new Report(state, began, took, rows, bytes, List.copyOf(silent), differences, List.copyOf(damaged));
    }
}
