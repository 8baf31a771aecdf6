// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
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

/// One comparison of all databases, piece by piece, led by this node. One thread.
final class Round {
    private static final Duration ENTRY_MAX = Duration.ofMinutes(1);
    private static final Duration PIECE_MAX = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int DIFFERENCES_MAX = 100;

    private final RaftNode raft;
    private final HashedPieces own;
    private final String self;
    private final Others others;
    private final Consumer<Report> progress;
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

    /// Told of nodes that differ from a majority.
    @FunctionalInterface
    interface Healing {
        void heal(long index, ContentPiece right, List<String> differing, Map<String, ContentPiece> pieces);
    }

    Round(RaftNode raft, HashedPieces own, String self, Others others, Consumer<Report> progress) {
        this.raft = raft;
        this.own = own;
        this.self = self;
        this.others = others;
        this.progress = progress;
        progress.accept(report(State.RUNNING));
    }

    /// Compares all. Blocks, for minutes with a large database.
    Report run(Healing healing) {
        @Nullable Position from = Position.START;
        while (from != null) {
            var index = begin(from);
            var pieces = index.isEmpty() ? Map.<String, ContentPiece>of() : gather(index.get());
            var mine = pieces.get(self);
            if (mine == null) return ended(State.BROKEN_OFF);
            var verdict = Verdict.of(pieces, raft.members().voters(), self);
            note(verdict);
            if (verdict.right().isPresent() && !verdict.differing().isEmpty()) {
                healing.heal(index.get(), verdict.right().get(), verdict.differing(), pieces);
                // whoever is healed has another database now, all of it
                if (verdict.differing().contains(self)) return ended(State.DIFFERENT);
            }
            rows += mine.rows();
            bytes += mine.bytes();
            progress.accept(report(State.RUNNING));
            from = mine.next().orElse(null);
        }
        return ended(outcome);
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

    private Report ended(State state) {
        var report = report(state);
        progress.accept(report);
        return report;
    }

    private Report report(State state) {
        var took = Duration.ofNanos(System.nanoTime() - beganNanos);
        return new Report(state, began, took, rows, bytes, List.copyOf(silent), differences);
    }
}
