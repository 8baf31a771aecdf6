// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.ResultSink;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.sqlite.Draft;
import org.rqlite.engine.sqlite.Drafts;
import org.rqlite.engine.sqlite.StepBudget;
import org.rqlite.engine.sqlite.TransactionDraft;
import org.rqlite.engine.sqlite.TransactionDraft.Outcome;
import org.rqlite.store.propose.DraftLoop;
import org.rqlite.store.room.RoomRules;

/// One call of the transaction that holds the reservation, in the draft. If the draft was taken away, the call first
/// makes it anew from the pending commits and the transcript (T2). One thread at a time.
final class DraftedCall implements AutoCloseable {
    // such results are always let through
    private static final long RESULT_BYTES_SMALL = 64 << 10;
    private static final int INTERRUPT = 9; // SQLite's codes
    private static final int FULL = 13;
    private static final int NO_MEMORY = 7;

    private final Parts parts;
    private final Transaction transaction;
    private final List<Step> steps;
    private final Supplier<Optional<String>> cancelled;
    private final List<StatementResult> results = new ArrayList<>(); // one for each step that has run
    private long resultBytes;
    private @Nullable Failed fatal;

    /// @param resultBytes that all calls hold
    /// @param resultBytesMax for all calls together, since slow clients keep theirs
    record Parts(
            Drafts drafts,
            Reservations reservations,
            RoomRules room,
            Duration writeBudget,
            TransactionCounters counters,
            AtomicLong resultBytes,
            long resultBytesMax) {}

    /// How an attempt has ended.
    enum Progress {
        DONE,
        /// The writer needed the database; the next attempt goes on.
        POSTPONED,
        /// The reads of the pin must be rechecked on a pin first.
        NEEDS_PIN,
        /// The node is stopping.
        CLOSED
    }

    /// The state that the holder of the reservation drafts on.
    ///
    /// @param pending the commits that lead to it from what is applied
    record StartState(long fence, List<Reservations.Pending> pending) {
        static StartState of(Reservations reservations, Drafts drafts) {
            var proposed = reservations.pending();
            var fence = drafts.fence();
            var chain = new ArrayList<Reservations.Pending>();
            for (var commit : proposed) {
                if (commit.fence() != fence) continue; // it is applied, or will be refused
                chain.add(commit);
                fence = commit.nextFence();
            }
            return new StartState(fence, chain);
        }

        boolean is(OptionalLong other) {
            return other.isPresent() && other.getAsLong() == fence;
        }
    }

    DraftedCall(Parts parts, Transaction transaction, List<Step> steps, Supplier<Optional<String>> cancelled) {
        this.parts = parts;
        this.transaction = transaction;
        this.steps = steps;
        this.cancelled = cancelled;
    }

    /// Runs the steps that have not run yet, up to the first that fails.
    ///
    /// @throws org.rqlite.api.TransactionFailedException if a result has changed
    Progress attempt(TransactionDraft draft) throws IOException {
        var base = StartState.of(parts.reservations(), parts.drafts());
        if (!draft.isAt(transaction.nextFence) || !base.is(transaction.draftedAt)) {
            var holds = base.is(transaction.draftedAt) || base.is(transaction.pinnedAt);
            if (!holds && transaction.transcript.isHeavy()) return Progress.NEEDS_PIN;
            if (!restore(draft, base)) return stopped();
        }
        var transcript = transaction.transcript;
        while (results.size() < steps.size()) {
            var step = steps.get(results.size());
            var ran = run(draft, step, transcript.size()).orElse(null);
            if (ran == null) return stopped();
            var digest = digest(step, ran);
            var size = step.isExpected() ? 0 : digest.size();
            resultBytes += size;
            if (parts.resultBytes().addAndGet(size) > parts.resultBytesMax() && resultBytes > RESULT_BYTES_SMALL) {
                fatal = new Failed(
                        NO_MEMORY,
                        "the node has no memory for the results: read fewer rows at once, or read them before the first write");
            } else if (digest.text().isEmpty() && step.writes()) {
                fatal = digest.failure(); // nobody knows what it has left in the draft
            }
            if (fatal != null) return Progress.DONE;
            transcript.add(step, digest, false);
            var rechecked = step.isExpected() && !digest.text().isEmpty();
            results.add(rechecked ? new StatementResult.Executed(0, 0, 0) : ran.result());
            if (results.getLast() instanceof Failed) break;
        }
        transaction.carriesOthers = draft.carriesOthers();
        return Progress.DONE;
    }

    private static Digest digest(Step step, Outcome.Ran ran) {
        return new Digest(step.check().rowid(), null).of(ran.result()).leaving(ran.rowid());
    }

    /// Its draft has failed, which ends the transaction.
    void fail(Draft.Stopped why) {
        fatal = new Failed(INTERRUPT, why.message());
    }

    private Progress stopped() {
        return fatal == null ? Progress.POSTPONED : Progress.DONE;
    }

    /// @return false if it was stopped
    private boolean restore(TransactionDraft draft, StartState base) throws IOException {
        if (!draft.isAt(base.fence())) {
            draft.begin(parts.room().allowedBytes());
            for (var commit : base.pending()) if (!redo(draft, commit)) return false;
        }
        draft.goOn(transaction.nextFence);
        var transcript = transaction.transcript;
        transcript.draftedAtLevel(draft.level());
        var unchanged = base.is(transaction.draftedAt);
        var from = base.is(transaction.pinnedAt) ? transcript.pinned() : 0;
        if (!unchanged && from < transcript.size()) parts.counters().rechecked();
        transaction.writeNanos = 0;
        transaction.draftedAt = OptionalLong.empty(); // rowids that the client was not told may change now
        for (var i = from; i < transcript.size(); i++) {
            var step = transcript.step(i);
            if (unchanged && !step.writes()) continue;
            var ran = run(draft, step, i).orElse(null);
            if (ran == null) return false;
            transcript.recheck(i, digest(step, ran));
        }
        transaction.draftedAt = OptionalLong.of(base.fence());
        return true;
    }

    private boolean redo(TransactionDraft draft, Reservations.Pending pending) throws IOException {
        return draft.redo(DraftLoop.limited(
                pending.commit(), Duration.ZERO, parts.writeBudget(), draft.roomBytes(), Optional::empty));
    }

    /// @param index of the step in the transcript
    /// @return empty if the draft is gone
    private Optional<Outcome.Ran> run(TransactionDraft draft, Step step, int index) throws IOException {
        var request = step.request(transaction.transcript.lastInsertIdBefore(index));
        var begun = System.nanoTime();
        var outcome = draft.run(
                DraftLoop.limited(request, step.dbTimeout(), parts.writeBudget(), draft.roomBytes(), cancelled));
        if (step.writes()) transaction.writeNanos += System.nanoTime() - begun;
        switch (outcome) {
            case Outcome.Ran ran -> {
                return Optional.of(ran);
            }
            case Outcome.Undone(var failure) -> {
                if (index < transaction.transcript.size() || step.isExpected())
                    throw TransactionFailedException.conflict(index + 1);
                fatal = failure;
            }
            case Outcome.Stopped(var why) ->
                fatal = switch (why) {
                    case Draft.Ended _ -> null;
                    case Draft.OutOfBudget _ -> StepBudget.usedUp(!step.writes());
                    case Draft.Stopped(var message) -> new Failed(INTERRUPT, message);
                    case Draft.OutOfMemory(var message) -> new Failed(NO_MEMORY, message);
                    case Draft.OutOfRoom _ -> new Failed(FULL, parts.room().exceeded(draft.roomBytes()));
                };
        }
        return Optional.empty();
    }

    /// Why the transaction cannot go on.
    Optional<Failed> fatal() {
        return Optional.ofNullable(fatal);
    }

    /// Hands the results over, which may block.
    void handOver(ResultSink sink) {
        for (var i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof StatementResult.Executed) sink.executed(0, 0, 0);
            else new Digest(steps.get(i).check().rowid(), sink).of(results.get(i));
        }
        if (fatal != null) sink.failed(fatal.code(), fatal.message());
    }

    /// Its results are no longer needed.
    @Override
    public void close() {
        parts.resultBytes().addAndGet(-resultBytes);
    }
}
