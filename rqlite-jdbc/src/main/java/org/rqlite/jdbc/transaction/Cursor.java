// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transaction;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.LostException;
import org.rqlite.jdbc.transport.NodeTransaction;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;
import org.rqlite.jdbc.transport.SeenRows;
import org.rqlite.jdbc.transport.Step;

/// The streamed rows of a query in a transaction. Only [#close] is for other threads.
///
/// The node's digest follows the last row. Until then, the rows that have been read stand in for it (J7).
final class Cursor implements Rows {
    private final Transaction transaction;
    private final Caller caller;
    private final Step step;
    private final Result.Done first;
    private final Queue<@Nullable Object[]> kept = new ArrayDeque<>();
    private volatile Rows source;
    private SeenRows seen = SeenRows.NONE;
    private boolean ended;
    private boolean repeating; // the source is lost, and there is no new one yet
    private @Nullable SQLException failure;
    private volatile boolean closed;

    Cursor(Transaction transaction, Caller caller, Step step, Result.Done first) {
        this.transaction = transaction;
        this.caller = caller;
        this.step = step;
        this.first = first;
        this.source = first.rows();
    }

    @Override
    public @Nullable Object @Nullable [] next() throws SQLException {
        var row = kept.isEmpty() ? fetch() : kept.remove();
        if (row == null && failure != null) throw failure;
        return row;
    }

    /// Reads the remaining rows into memory, unless nobody wants them. The node is then free for another call.
    void finish() {
        for (var row = fetch(); row != null; row = fetch()) kept.add(row);
    }

    /// Gives up the remaining rows because their transaction is over.
    void abandon() {
        close();
        if (ended) return;
        ended = true;
        failure = new SQLNonTransientException("the rollback has closed the result set", "24000");
    }

    private @Nullable Object @Nullable [] fetch() {
        if (ended) return null; // the end of the rows, as Rows has it
        ended = true; // unless a row comes
        try {
            var row = closed ? null : read();
            if (row != null) {
                seen = seen.and(row);
                ended = false;
            }
            return row;
        } catch (SQLException e) {
            failure = e;
            return null; // the end of the rows, as Rows has it
        } catch (RuntimeException | Error e) { // such as a row that does not fit into the heap
            failure = new SQLNonTransientException("a row could not be read", "HY000", e);
            throw e;
        } finally {
            if (ended) {
                source.close();
                transaction.cursorEnded(this, failure);
            }
        }
    }

    private @Nullable Object @Nullable [] read() throws SQLException {
        try {
            return source.next();
        } catch (LostException e) {
            repeating = true;
            if (closed) return null; // the end of the rows, as Rows has it
            caller.restart();
            return transaction.resuming(caller, e, node -> {
                source = again(node, caller, step);
                var row = closed ? null : source.next();
                repeating = false;
                return row;
            });
        } catch (SQLTransactionRollbackException e) {
            throw transaction.fail(e);
        }
    }

    /// Runs the query as far as it was read, so that the node checks these rows from now on.
    ///
    /// @return the statement that has run
    Step repeat(NodeTransaction node, Caller other) throws SQLException {
        var limited = new Step(step.sql(), seen.count(), step.before());
        try (var rest = again(node, other, limited)) {
            if (rest.next() != null) throw Transaction.conflict();
        }
        return limited;
    }

    private Rows again(NodeTransaction node, Caller by, Step query) throws SQLException {
        var result = by.send(node, List.of(query), true).get(0);
        if (result instanceof Result.Failed failed) {
            // without a digest it was only stopped
            throw node.receipts().get(0).digest().isEmpty() ? failed.error() : Transaction.conflict();
        }
        var done = (Result.Done) result;
        if (done.columns().equals(first.columns()) && seen.skip(done.rows())) return done.rows();
        done.rows().close();
        throw Transaction.conflict();
    }

    Step step() {
        return step;
    }

    /// Whether the last answer of the node was that to this query.
    boolean isComplete() {
        return !repeating;
    }

    boolean hasSeenRows() {
        return seen.count() > 0;
    }

    @Override
    public void close() {
        closed = true;
        source.close();
    }
}
