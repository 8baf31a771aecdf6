// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.json.MalformedJsonException;
import org.rqlite.jdbc.transport.Column;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;
import org.rqlite.jdbc.transport.SeenRows;

/// The rows of a query, read from a link of their own as they are asked for.
///
/// If the link breaks, the query runs again. If it begins with the rows that have been handed out, all rows together
/// are the result of the second run, and so of one state of the database (J4).
final class StreamedRows implements Rows {
    private final Client client;
    private final Limits limits;
    private final Sender sender;
    private final List<Column> columns;
    private final AtomicReference<@Nullable Link> link = new AtomicReference<>(); // until the answer has ended
    private Answer answer;
    private Answer.Item item;
    private @Nullable Object @Nullable [] ahead;
    private SeenRows seen = SeenRows.NONE;
    private @Nullable SQLException failure;
    private volatile boolean closed;

    /// Sends the query.
    interface Sender {
        Answer send(Link link) throws IOException;
    }

    private StreamedRows(Client client, Limits limits, Sender sender, Answer answer, Answer.Item item) {
        this.client = client;
        this.limits = limits;
        this.sender = sender;
        this.answer = answer;
        this.item = item;
        this.columns = item.columns();
    }

    /// Reads the first row, so that a query that fails at once does so when it is executed.
    static Result begin(Client client, Limits limits, Sender sender, Link link, Answer answer) throws IOException {
        var rows = new StreamedRows(client, limits, sender, answer, onlyItem(answer));
        rows.readAhead(link);
        if (rows.failure != null) return new Result.Failed(rows.failure);
        return new Result.Done(rows.columns, rows, 0, OptionalLong.empty());
    }

    private static Answer.Item onlyItem(Answer answer) throws IOException {
        return answer.next().orElseThrow(() -> new MalformedJsonException("a result"));
    }

    /// Reads a row, or else the end of the answer. Unless it throws, the link is then ours or released.
    private void readAhead(Link from) throws IOException {
        ahead = item.row();
        if (ahead == null) {
            answer.finish();
            failure = item.failure()
                    .map(text -> Failures.ofStatement(text, item.failureCode(), limits.stop()))
                    .orElse(null);
            client.links().release(from);
        } else {
            link.set(from);
            if (closed) close();
        }
    }

    @Override
    public @Nullable Object @Nullable [] next() throws SQLException {
        if (ahead == null && failure == null) fetch();
        if (failure != null) throw failure;
        var row = ahead;
        ahead = null;
        if (row != null) seen = seen.and(row);
        return row;
    }

    private void fetch() {
        var from = link.getAndSet(null);
        if (from == null) return;
        limits.restart();
        try {
            try {
                limits.check();
                readAhead(from);
            } catch (IOException e) {
                from.close();
                var tries = new Tries(client, limits, true);
                tries.failed(from.node(), e, true);
                tries.run(this::resume);
            } catch (RuntimeException | Error e) { // such as a row that does not fit into the heap
                from.close();
                failure = new SQLNonTransientException("a row could not be read", "HY000", e);
                throw e;
            }
        } catch (SQLException e) {
            failure = e;
        }
    }

    /// Succeeds only if it gets further than before, so a result that always breaks at one place comes to an end.
    private boolean resume(Link other) throws IOException, SQLException {
        answer = sender.send(other);
        item = onlyItem(answer);
        var again = SeenRows.NONE;
        while (again.count() < seen.count()) {
            var row = item.row();
            if (row == null) break;
            again = again.and(row);
        }
        if (again.count() < seen.count()) {
            answer.finish();
            if (item.failure().isPresent())
                throw Failures.ofStatement(item.failure().get(), item.failureCode(), limits.stop());
        }
        if (!again.equals(seen) || !item.columns().equals(columns)) {
            throw new SQLTransientConnectionException(
                    "the connection broke after " + seen.count()
                            + " rows of the result, and the query now begins with other"
                            + " rows; run it again. A node also closes a connection that is not read for 30 seconds",
                    "08006");
        }
        readAhead(other);
        return true;
    }

    /// The node stops the query when its connection is closed.
    @Override
    public void close() {
        closed = true;
        limits.cancel(); // ends a fetch on another thread
        var open = link.getAndSet(null);
        if (open != null) open.close();
    }
}
