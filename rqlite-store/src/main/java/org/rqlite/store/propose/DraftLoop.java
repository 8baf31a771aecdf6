// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.Halt;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.engine.sqlite.Draft;
import org.rqlite.engine.sqlite.DraftRequest;
import org.rqlite.engine.sqlite.Drafts;
import org.rqlite.engine.sqlite.StepBudget;
import org.rqlite.store.apply.KeySlots;

/// The thread that drafts what the proposer offers, so that no request enters the log before it was seen to end (S16).
/// It ends when the proposer is closed.
public final class DraftLoop {
    /// The end of the error of a request that was kept out of the log.
    public static final String NOTHING_WRITTEN = "; nothing was written";

    private static final Duration UNLIMITED = Duration.ofDays(10_000);
    private static final Duration TEXT_TIME_MIN = Duration.ofMillis(100); // a pause of the process is no timeout
    private static final Duration TIME_MIN = Duration.ofMinutes(1);
    // a read that exceeds any limit is out of budget, and is then served by a reader
    private static final long READ_STEPS = StepBudget.of(Duration.ZERO, Duration.ofMillis(50));
    private static final Duration READ_TIME = Duration.ofSeconds(1);
    private static final int BUDGETS = 6; // on a slow machine the steps of a budget take longer than its time
    private static final long SETTLE_NANOS = Duration.ofMillis(10).toNanos();

    private final Proposer proposer;
    private final Parts parts;

    /// What drafts need.
    ///
    /// @param leads whether this node is the leader and has applied the entries of earlier terms
    /// @param writeBudget of a request whose client gave no `db_timeout`
    public record Parts(
            Drafts drafts, KeySlots keys, Room room, BooleanSupplier leads, Duration writeBudget, Halt halt) {}

    /// The disk space of the voters.
    public interface Room {
        /// The bytes that a request may take on each of them.
        long allowedBytes(LoggedRequest request);

        /// The error for a request that needs more than it was allowed.
        String exceeded(long allowedBytes);
    }

    private DraftLoop(Proposer proposer, Parts parts) {
        this.proposer = proposer;
        this.parts = parts;
    }

    /// Starts the thread.
    public static void start(Proposer proposer, Parts parts) {
        Thread.ofPlatform().name("drafter").daemon().start(new DraftLoop(proposer, parts)::work);
    }

    private void work() {
        try {
            while (draftNext()) {}
        } catch (RuntimeException | Error e) {
            var reason = e instanceof BrokenDatabaseException broken ? broken.reason() : Halt.Reason.DEFECT;
            parts.halt().halt(reason, "cannot draft a write: " + e.getMessage(), e);
        }
    }

    /// A method of its own, so that no variable keeps the last requests alive while the thread waits.
    private boolean draftNext() {
        var turn = proposer.draftTurn();
        var proposals = turn.await();
        if (proposals.isEmpty()) return false;
        draft(proposals, turn);
        return true;
    }

    private void draft(List<Proposal> proposals, DraftTurn turn) {
        if (!parts.leads().getAsBoolean()) {
            turn.refuse(new NotLeaderException());
            return;
        }
        if (!proposer.isSettled()) {
            LockSupport.parkNanos(SETTLE_NANOS);
            turn.ended(0, () -> false, 0);
            return;
        }
        var index = proposer.appliedIndex();
        var settled = proposals.getFirst().key().flatMap(key -> parts.keys().settled(key, index));
        if (settled.isPresent()) {
            turn.answer(new Committed(index - 1, settled.get()));
            return;
        }
        var requests = running(proposals, index);
        var reads = proposals
                .getFirst()
                .subject()
                .filter(Proposal.Subject::readsOnly)
                .isPresent();
        var begun = System.nanoTime();
        switch (requests.isEmpty()
                ? new Draft.Ended(1, () -> true)
                : parts.drafts().run(requests)) {
            case Draft.Ended(var count, var current) -> turn.ended(count, current, System.nanoTime() - begun);
            case Draft.OutOfBudget spent -> turn.refuse(new OutOfBudgetException(spent));
            case Draft.Stopped(var message) ->
                turn.refuse(new TransactionFailedException(ErrorCode.STOPPED, 0, message + NOTHING_WRITTEN));
            case Draft.OutOfMemory(var message) -> turn.refuse(tooLarge(message, reads));
            case Draft.OutOfRoom _ ->
                turn.refuse(tooLarge(parts.room().exceeded(requests.getFirst().roomBytes()), reads));
        }
    }

    /// The first requests, as far as each of them would also run from the log. A draft of one that its key keeps from
    /// running would leave those behind it on another state (S16).
    private List<DraftRequest> running(List<Proposal> proposals, long index) {
        var requests = new ArrayList<DraftRequest>();
        var names = new HashSet<UUID>();
        for (var proposal : proposals) {
            var key = proposal.key();
            var repeats = key.filter(known -> !names.add(known.name())
                    || parts.keys().settled(known, index).isPresent());
            if (proposal.subject().isEmpty() || (repeats.isPresent() && !requests.isEmpty())) break;
            requests.add(limited(proposal));
            if (key.isPresent() && key.get().since() > index) break; // it depends on the index of its entry
        }
        return requests;
    }

    private static RuntimeException tooLarge(String message, boolean reads) {
        if (reads) return new OutOfBudgetException(new Draft.OutOfBudget(0, List.of()));
        return new RequestTooLargeException(ErrorCode.STOPPED, message + NOTHING_WRITTEN);
    }

    private DraftRequest limited(Proposal proposal) {
        var subject = proposal.subject().orElseThrow();
        var logged = subject.logged();
        var stamped = new LoggedRequest(
                logged.kind(),
                logged.statements(),
                logged.transaction(),
                proposal.request().timeMillis(),
                proposal.request().seed(),
                subject.readsOnly() ? Math.min(logged.stepBudget(), READ_STEPS) : logged.stepBudget(),
                logged.key(),
                logged.exact(),
                logged.drafted());
        var limited = limited(
                stamped,
                subject.dbTimeout(),
                parts.writeBudget(),
                parts.room().allowedBytes(logged),
                proposal::cancelled);
        return subject.readsOnly()
                ? new DraftRequest(stamped, READ_TIME, limited.timeMax(), limited.roomBytes(), limited.cancelled())
                : limited;
    }

    /// A request with the times that it may take in a draft.
    ///
    /// @param dbTimeout as its client gave it; zero for none
    /// @param writeBudget of a request without one
    public static DraftRequest limited(
            LoggedRequest request,
            Duration dbTimeout,
            Duration writeBudget,
            long roomBytes,
            Supplier<Optional<String>> cancelled) {
        var textTime = dbTimeout.isZero() ? UNLIMITED : longer(dbTimeout, TEXT_TIME_MIN);
        var time = longer(
                Duration.ofSeconds(BUDGETS * longer(dbTimeout, writeBudget).toSeconds()), TIME_MIN);
        return new DraftRequest(request, textTime, time, roomBytes, cancelled);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
