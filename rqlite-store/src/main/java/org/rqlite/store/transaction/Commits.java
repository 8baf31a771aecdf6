// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Changes;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.StatementResult;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.LoggedKey;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.store.propose.Committed;
import org.rqlite.store.propose.DraftLoop;
import org.rqlite.store.propose.Proposal;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.request.Results;

/// Takes transactions into the log. Any thread; blocks.
///
/// The reservation is handed on as soon as a short commit is proposed, so that commits share entries. The next
/// transaction is drafted on top of it and fenced by the state that it leaves, so it is refused unless this one
/// succeeds (T7).
record Commits(RaftNode raft, DraftedCall.Parts parts, DraftedCalls drafted) {
    private static final long SHORT_NANOS = Duration.ofMillis(20).toNanos(); // the next holder may have to redo it
    private static final int PENDING_MAX = 64;
    private static final StatementResult NOTHING =
            new StatementResult.Selected(List.of(), List.of(), 0, Optional.of(Changes.NONE));

    /// Commits a transaction, whose call this is. If that leaves it open, nothing was done.
    Served commit(Transaction transaction, Request request, Reservations.Patience patience, ResultSink results) {
        if (!transaction.drafting) return committedWithoutEntry(transaction, results);
        var key = request.key().map(given -> LoggedKey.of(given, request));
        var index = raft.applied().at().index();
        var settled = key.flatMap(known -> raft.keys().settled(known, index + 1));
        if (settled.isPresent()) {
            if (settled.get() instanceof RequestResult.Repeated) transaction.endsAs(Transaction.Ending.LOST);
            return handOver(new Committed(index, settled.get()), results);
        }
        var reservations = parts.reservations();
        reservations.acquire(transaction, patience);
        var base = DraftedCall.StartState.of(reservations, parts.drafts());
        if (!base.is(transaction.draftedAt)) {
            var fatal = drafted.run(transaction, List.of(), patience, request.firmTimeout(), _ -> {});
            // a resumed transaction would only run into the same
            if (fatal.isPresent() && !transaction.hasEnded()) throw failed("the commit", fatal.get());
        }
        if (transaction.hasEnded() || transaction.isCancelled())
            throw TransactionFailedException.lost(
                    "the transaction has ended before its commit" + DraftLoop.NOTHING_WRITTEN);
        var fence = transaction.draftedAt.orElseThrow();
        // what it has read of a pending commit holds only if the log confirms the fence
        if (!transaction.transcript.writes() && fence == parts.drafts().fence())
            return committedWithoutEntry(transaction, results);
        var committed = propose(
                transaction, transaction.transcript.commit(fence, transaction.nextFence, key), request.timeout());
        var served = handOver(committed, results);
        transaction.endsAs(Transaction.Ending.COMMITTED);
        return served;
    }

    private static Served committedWithoutEntry(Transaction transaction, ResultSink results) {
        transaction.endsAs(Transaction.Ending.COMMITTED);
        Results.handOver(List.of(NOTHING), false, results);
        return Served.LOCALLY;
    }

    private Committed propose(Transaction transaction, LoggedRequest commit, Duration timeout) {
        var encoded = EntryCodec.encode(commit);
        parts.room().checkSize(encoded.size());
        var reservations = parts.reservations();
        var kind = transaction.carriesOthers ? Proposal.Commit.SHARED : Proposal.Commit.ALONE;
        var proposal = Proposal.of(encoded, timeout.plusNanos(2 * transaction.writeNanos), kind);
        var handsOn = transaction.carriesOthers
                && transaction.writeNanos < SHORT_NANOS
                && reservations.pending().size() < PENDING_MAX;
        var pending = raft.proposer().propose(proposal);
        transaction.proposed = true;
        if (handsOn) {
            reservations.proposing(commit, proposal.outcome());
            reservations.release(transaction);
        }
        try {
            var committed = pending.await();
            if (committed.result() instanceof RequestResult.KeyExpired
                    || committed.result() instanceof RequestResult.KeyReused) {
                throw TransactionFailedException.lost("its Idempotency-Key was refused" + DraftLoop.NOTHING_WRITTEN);
            }
            return committed;
        } catch (CommitUnknownException e) {
            transaction.endsAs(Transaction.Ending.UNKNOWN);
            throw e;
        }
    }

    /// Answers the commit of a transaction that is not open here. An empty commit under its key finds the outcome, or
    /// else bars the original for good: no state has its fence.
    Served find(Request request, long randomFence, ResultSink results) {
        // The bar would take a slot from a writer (R1). Not "lost": the user may have had the permission before.
        if (request.kind() == Request.Kind.QUERY) {
            throw new CommitUnknownException("the transaction is not open, and it needs the permission execute to find"
                    + " out whether an earlier commit has succeeded");
        }
        var key = request.key()
                .orElseThrow(
                        () -> new CommitUnknownException(
                                "the transaction is not open, and without an Idempotency-Key nobody can tell whether an earlier commit has succeeded; if this was the first, nothing was written"));
        var bar = LoggedRequest.commit(
                List.of(),
                new LoggedTransaction(randomFence, randomFence, List.of()),
                1,
                Optional.of(LoggedKey.of(key, request)));
        return handOver(
                raft.proposer()
                        .propose(EntryCodec.encode(bar), request.timeout())
                        .await(),
                results);
    }

    private static Served handOver(Committed committed, ResultSink results) {
        var outcome = Results.of(committed.result());
        if (outcome.getLast() instanceof StatementResult.Failed failed) throw failed("the commit", failed);
        Results.handOver(outcome, false, results);
        return Results.served(committed);
    }

    /// Ends a transaction for good because of one of its statements.
    static TransactionFailedException failed(String what, StatementResult.Failed why) {
        return new TransactionFailedException(
                ErrorCode.FAILED, why.code(), what + " failed: " + why.message() + DraftLoop.NOTHING_WRITTEN);
    }
}
