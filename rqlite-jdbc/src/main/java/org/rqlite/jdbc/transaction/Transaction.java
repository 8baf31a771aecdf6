// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transaction;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.LostException;
import org.rqlite.jdbc.transport.NodeTransaction;
import org.rqlite.jdbc.transport.NodeTransaction.Mode;
import org.rqlite.jdbc.transport.NodeTransaction.State;
import org.rqlite.jdbc.transport.Receipt;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Step;
import org.rqlite.jdbc.transport.Transport;

/// A transaction as the application sees it. One thread at a time, except for [Exchange#cancel].
///
/// If its node loses it, it runs its statements in a new [NodeTransaction] and goes on, provided that they have the
/// same
/// results (J6).
public final class Transaction {
    static final int LOSSES_MAX = 20; // within one call of the application

    private final Transport transport;
    private final Mode mode;
    private final long lastInsertId;
    private final Transcript transcript = new Transcript();
    private @Nullable NodeTransaction node; // if there is one, it has run the transcript
    private @Nullable Cursor cursor; // whose rows are still arriving
    private @Nullable Cursor unfinished; // was read in part, and comes after the transcript
    private @Nullable SQLException failure; // that has ended the transaction
    private String lastName = ""; // by which a node knows whether an operator has cancelled it
    private boolean writes; // a statement that may write was sent

    /// Something to do in a transaction that has run the transcript.
    interface Work<T extends @Nullable Object> {
        T on(NodeTransaction node) throws SQLException;
    }

    /// Nothing is sent yet.
    ///
    /// @param lastInsertId what `last_insert_rowid()` starts with
    public Transaction(Transport transport, Mode mode, long lastInsertId) {
        this.transport = transport;
        this.mode = mode;
        this.lastInsertId = lastInsertId;
    }

    /// Prepares a call. Unless its mode is `READ_WRITE`, its statements must be queries or the transaction read-only.
    public Exchange exchange(Call call) {
        var caller = new Caller(call.timeout());
        return new Exchange() {
            @Override
            public List<Result> run() throws SQLException {
                return send(call, caller);
            }

            @Override
            public void cancel() throws SQLException {
                caller.cancel();
            }
        };
    }

    private List<Result> send(Call call, Caller caller) throws SQLException {
        settle();
        caller.restart();
        if (!writes && call.mode() == Call.Mode.READ_WRITE) transcript.endPiece();
        writes |= mode != Mode.READ && call.mode() == Call.Mode.READ_WRITE;
        // the node gathers the rows of a transaction that has its turn to write, and others wait meanwhile
        var streamed = call.streamed() && !writes && mode != Mode.IMMEDIATE;
        var steps = new ArrayList<Step>(call.statements().size());
        for (var sql : call.statements()) steps.add(new Step(sql, call.rowsMax(), Receipt.NONE));
        return resuming(caller, null, at -> {
            // the name follows the last row, which the application may never read (T9)
            if (streamed && at.name().isEmpty()) {
                caller.send(at, List.of(), false);
                checkReady(at);
            }
            var results = caller.send(at, steps, streamed);
            var last = results.get(results.size() - 1);
            if (at.state() == State.BROKEN && last instanceof Result.Done done) {
                var begun = new Step(
                        steps.get(0).sql(), call.rowsMax(), at.receipts().get(0));
                var rows = new Cursor(this, caller, begun, done);
                cursor = rows;
                return List.of(new Result.Done(done.columns(), rows, 0, OptionalLong.empty()));
            }
            note(steps, at.receipts());
            if (at.state() == State.ENDED && last instanceof Result.Failed failed) failure = failed.error();
            return results;
        });
    }

    private void note(List<Step> steps, List<Receipt> receipts) {
        for (var i = 0; i < receipts.size(); i++) {
            if (!receipts.get(i).digest().isEmpty()) transcript.add(steps.get(i), receipts.get(i));
        }
    }

    /// Moves streamed rows out of the way, and throws if the transaction has ended by an error.
    public void settle() throws SQLException {
        if (cursor != null) cursor.finish();
        if (failure != null) throw endedBy(failure);
    }

    /// The error for going on with a transaction that a failure has ended.
    public static SQLException endedBy(SQLException failure) {
        var message = "the transaction has ended and has written nothing; call rollback(): " + failure.getMessage();
        if (failure instanceof SQLTransactionRollbackException) return rolledBack(message, failure);
        return new SQLNonTransientException(message, "25P02", failure);
    }

    /// @param error with which its rows have ended, if any
    void cursorEnded(Cursor ended, @Nullable SQLException error) {
        cursor = null;
        var at = node;
        if (at != null && at.state() == State.ENDED && error != null) failure = error;
        if (at != null
                && at.state() != State.BROKEN
                && ended.isComplete()
                && !at.receipts().get(0).digest().isEmpty()) {
            note(List.of(ended.step()), at.receipts());
        } else {
            drop();
            if (ended.hasSeenRows()) unfinished = ended;
        }
    }

    /// Does the work, and does it again in a new transaction whenever the node's is lost.
    ///
    /// @param lost what has ended the node's transaction just before, if anything
    <T extends @Nullable Object> T resuming(Caller caller, @Nullable LostException lost, Work<T> work)
            throws SQLException {
        var loss = lost;
        var losses = 0;
        var firstLossAt = 0L;
        while (true) {
            if (loss != null) {
                drop();
                if (losses++ == 0) firstLossAt = System.nanoTime();
                if (losses > LOSSES_MAX
                        || System.nanoTime() - firstLossAt
                                >= transport.failoverTimeout().toNanos()) {
                    throw fail(rolledBack(
                            "the transaction was lost and could not be resumed; run it again: " + loss.getMessage(),
                            loss));
                }
            }
            try {
                return work.on(resumed(caller));
            } catch (LostException e) {
                loss = e;
            } catch (SQLTransactionRollbackException e) {
                throw fail(e);
            } catch (SQLException e) {
                if (node != null && node.state() == State.ENDED) throw fail(e);
                if (node != null && node.state() != State.READY) drop();
                throw e;
            }
        }
    }

    private NodeTransaction resumed(Caller caller) throws SQLException {
        if (node != null && node.state() == State.READY) return node;
        drop();
        if (!transcript.isComplete()) {
            throw rolledBack(
                    "the transaction was lost, and its statements exceed the " + (Transcript.BYTES_MAX >> 20)
                            + " MB that can be resumed; run it again",
                    null);
        }
        var fresh = transport.transaction(mode, lastInsertId, lastName);
        try {
            replay(fresh, caller);
            node = fresh;
            return fresh;
        } catch (SQLException e) {
            throw fresh.state() == State.ENDED && !(e instanceof LostException) ? fail(e) : e;
        } finally {
            if (node == null) release(fresh);
        }
    }

    private void replay(NodeTransaction fresh, Caller caller) throws SQLException {
        for (var piece : transcript.pieces()) {
            for (var result : caller.send(fresh, piece, false)) {
                if (result instanceof Result.Failed stopped) throw stopped.error();
            }
            checkReady(fresh);
        }
        if (unfinished == null) return;
        var step = unfinished.repeat(fresh, caller);
        checkReady(fresh);
        note(List.of(step), fresh.receipts());
        unfinished = null;
    }

    private static void checkReady(NodeTransaction fresh) throws LostException {
        if (fresh.state() != State.READY) throw new LostException("the node has ended the transaction", null);
    }

    private void drop() {
        if (node != null) release(node);
        node = null;
    }

    private void release(NodeTransaction given) {
        if (!given.name().isEmpty()) lastName = given.name();
        given.release(false);
    }

    SQLException fail(SQLException cause) {
        drop();
        failure = cause;
        return cause;
    }

    static SQLException conflict() {
        return rolledBack("another write has changed rows that the transaction has read; run it again", null);
    }

    private static SQLException rolledBack(String message, @Nullable SQLException cause) {
        return new SQLTransactionRollbackException(message, "40001", 0, cause);
    }

    /// Commits after [#settle]. The transaction is over afterwards, also if this throws.
    ///
    /// @return the rowid of the last row that it has inserted, if any
    /// @throws SQLException with the SQLState `08007` if the outcome is unknown; otherwise nothing was written
    public OptionalLong commit() throws SQLException {
        try {
            // one that has had its turn may have read another's commit that is still under way
            if (writes || mode == Mode.IMMEDIATE)
                return resuming(new Caller(Duration.ZERO), null, NodeTransaction::commit);
            // all its results hold for one state of the database, whatever has become of the node since
            if (node != null) node.release(true);
            node = null;
            return OptionalLong.empty();
        } finally {
            drop();
        }
    }

    /// Ends the transaction. It cannot fail, since nothing is written without a commit.
    public void rollback() {
        if (cursor != null) cursor.abandon();
        drop();
    }

    /// Whether it wanted to write, and has ended in a way that calls for running it again.
    public boolean hasLostToOthers() {
        return writes && failure instanceof SQLTransactionRollbackException;
    }
}
