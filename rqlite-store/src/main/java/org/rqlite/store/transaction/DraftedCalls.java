// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Halt;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.engine.sqlite.Draft;
import org.rqlite.engine.sqlite.DraftFailedException;
import org.rqlite.engine.sqlite.Drafts;
import org.rqlite.store.transaction.DraftedCall.Progress;

/// Runs the calls of the transaction that holds the reservation, on a platform thread (A13). Any thread; blocks.
final class DraftedCalls implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 200; // each pending commit may postpone a call once

    private final DraftedCall.Parts parts;
    private final PinnedCalls pinned;
    private final Halt halt;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("transaction-drafter").daemon().factory());

    DraftedCalls(DraftedCall.Parts parts, PinnedCalls pinned, Halt halt) {
        this.parts = parts;
        this.pinned = pinned;
        this.halt = halt;
    }

    /// Runs steps. Without any, it rechecks the transaction if the database has changed.
    ///
    /// @param firm whether the end of the patience also stops a statement
    /// @param then is given the call when it has run
    /// @return why the transaction cannot go on
    /// @throws TransactionFailedException if the transaction has a conflict or is lost
    Optional<Failed> run(
            Transaction transaction,
            List<Step> steps,
            Reservations.Patience patience,
            boolean firm,
            Consumer<DraftedCall> then) {
        Supplier<Optional<String>> cancelled = () -> patience.cancellation()
                .reason()
                .or(() -> Optional.of("stopped: the statement was still running when its timeout passed")
                        .filter(_ -> firm && System.nanoTime() - patience.deadlineNanos() >= 0));
        try (var call = new DraftedCall(parts, transaction, steps, cancelled)) {
            finish(call, transaction, patience);
            then.accept(call);
            return call.fatal();
        }
    }

    private void finish(DraftedCall call, Transaction transaction, Reservations.Patience patience) {
        for (var attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            switch (onThread(call, patience.cancellation())) {
                case DONE -> {
                    return;
                }
                case POSTPONED -> {
                    if (attempt > 0) awaitPending(patience); // it may be too long to fit between them
                }
                case NEEDS_PIN -> {
                    awaitPending(patience);
                    orLost(() -> pinned.recheck(transaction, patience.cancellation()));
                }
                case CLOSED -> throw TransactionFailedException.lost("its node is stopping; run the transaction again");
            }
        }
        throw TransactionFailedException.lost("the log kept changing the database; run the transaction again");
    }

    private void awaitPending(Reservations.Patience patience) {
        orLost(() -> parts.reservations().pending().forEach(commit -> patience.await(commit.outcome())));
    }

    /// A part of the call may have run, so it can no longer be refused as a whole.
    private static void orLost(Runnable work) {
        try {
            work.run();
        } catch (DatabaseException e) {
            throw e instanceof TransactionFailedException
                    ? e
                    : TransactionFailedException.lost(String.valueOf(e.getMessage()));
        }
    }

    /// An interrupt stops the work. Its end is still waited for, since it uses the transaction.
    private Progress onThread(DraftedCall call, Cancellation cancellation) {
        var interrupted = false;
        try {
            var done = thread.submit(() -> inTurn(call::attempt, call::fail));
            while (true) {
                try {
                    return done.get();
                } catch (InterruptedException _) {
                    interrupted = true;
                    cancellation.cancel(Cancellation.CLIENT_GONE);
                }
            }
        } catch (RejectedExecutionException _) {
            return Progress.CLOSED;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof DatabaseException known) throw known;
            throw new IllegalStateException("a draft failed", e.getCause());
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    // the thread's top frame
    private Progress inTurn(Drafts.Work<Progress> work, Consumer<Draft.Stopped> failed) {
        try {
            return parts.drafts().inTurn(Progress.CLOSED, work);
        } catch (DatabaseException e) {
            throw e;
        } catch (DraftFailedException e) {
            failed.accept(e.outcome());
            return Progress.DONE;
        } catch (RuntimeException | Error e) { // the drafter could not be closed, and may still hold the write lock
            var reason = e instanceof BrokenDatabaseException broken ? broken.reason() : Halt.Reason.DEFECT;
            halt.halt(reason, "cannot draft a transaction: " + e.getMessage(), e);
            throw e;
        }
    }

    /// Gives back the memory and the disk space of a transaction that will not commit. Does not block.
    void discard(Transaction transaction) {
        try {
            thread.execute(() -> inTurn(
                    draft -> {
                        if (draft.isAt(transaction.nextFence)) draft.end();
                        return Progress.DONE;
                    },
                    _ -> {}));
        } catch (RejectedExecutionException _) {
            // the engine is being closed, and its draft with it
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
