// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.nio.BufferOverflowException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.json.JsonWriter;
import org.rqlite.jdbc.json.MalformedJsonException;
import org.rqlite.jdbc.settings.Address;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.LostException;
import org.rqlite.jdbc.transport.Receipt;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;
import org.rqlite.jdbc.transport.Step;

/// One call of a transaction. The first can go to node after node; a later one is sent once.
final class TransactionExchange implements Exchange {
    private final Client client;
    private final HttpTransaction transaction;
    private final List<Step> steps;
    private final Limits limits;
    private final boolean streamed;

    TransactionExchange(Client client, HttpTransaction transaction, List<Step> steps, Limits limits, boolean streamed) {
        this.client = client;
        this.transaction = transaction;
        this.steps = steps;
        this.limits = limits;
        this.streamed = streamed;
    }

    @Override
    public List<Result> run() throws SQLException {
        limits.restart();
        var body = body();
        if (!transaction.hasBegun()) {
            return Tries.withoutEffect(client, limits, transaction.onlyReads()).run(link -> send(link, body));
        }
        var stop = limits.stop();
        if (stop.isPresent()) throw Failures.stopped(stop.get(), stop.get().text());
        var node = transaction.node();
        Link link = null;
        try {
            link = client.take(node, limits);
            var results = send(link, body);
            link = null;
            return results;
        } catch (IOException e) {
            if (link != null) client.links().release(link);
            link = null;
            throw failed(node, e);
        } finally {
            if (link != null) link.close();
        }
    }

    @Override
    public void cancel() {
        limits.cancel();
    }

    private SQLException failed(Address node, IOException cause) {
        var stop = limits.stop();
        if (cause instanceof Refusal refusal && !refusal.isPassing()) return Errors.refused(refusal, node, stop);
        // a node that hangs must not get the next call too
        if (stop.isEmpty() || stop.get() == Limits.Stop.NETWORK_TIMEOUT) client.failed(node, cause);
        if (stop.isPresent()) return Failures.stopped(stop.get(), stop.get().text());
        return new LostException(node + ": " + Errors.describe(cause), cause);
    }

    /// A call is stopped by a request of its own, because closing its socket would end the transaction.
    private List<Result> send(Link link, byte[] body) throws IOException {
        var headers = client.headers(client.keys().next());
        var vigil = new Vigil(client, link, limits, Optional.of(new Vigil.Stopper("DELETE " + Client.PATH, headers)));
        var target = transaction.sending(link.node()) + timeouts();
        try {
            var answer = client.answer(link, link.send(target, headers, body, vigil));
            var streams = streamed && !answer.response().isWithin(StatementsExchange.SMALL_BYTES_MAX);
            var results = new ArrayList<Result>();
            var receipts = new ArrayList<Receipt>();
            for (var next = answer.next(); next.isPresent(); next = answer.next()) {
                if (results.size() == steps.size()) throw new MalformedJsonException("fewer results");
                var item = next.get();
                var rows = new ArrayList<@Nullable Object[]>();
                for (var row = item.row(); row != null; row = item.row()) {
                    if (streams) {
                        transaction.streaming(item.receipt());
                        var arriving = new Arriving(link, answer, item, row);
                        return List.of(new Result.Done(item.columns(), arriving, 0, OptionalLong.empty()));
                    }
                    rows.add(row);
                }
                results.add(item.with(rows).result(steps, limits));
                receipts.add(item.receipt());
            }
            var failed = !results.isEmpty() && results.get(results.size() - 1) instanceof Result.Failed;
            if (!failed && results.size() < steps.size()) throw new MalformedJsonException("more results");
            transaction.answered(answer, receipts);
            client.links().release(link);
            return results;
        } catch (Refusal e) {
            transaction.refused(e);
            throw e;
        }
    }

    private String timeouts() {
        var millis = limits.queryMillis();
        return millis.isEmpty() ? "" : "&timeout=" + millis.getAsLong() + "ms";
    }

    private byte[] body() throws SQLException {
        try {
            var json = new JsonWriter().raw("{\"statements\":[");
            var comma = "";
            for (var step : steps) {
                StatementsExchange.open(json.raw(comma), step.sql());
                if (step.sql().needsRowid()) json.raw(",\"rowid\":true");
                if (step.rowsMax() != 0) json.raw(",\"max_rows\":").integer(step.rowsMax());
                var before = step.before();
                if (!before.digest().isEmpty()) json.raw(",\"expect\":").string(before.digest());
                if (!before.stamp().isEmpty()) json.raw(",\"stamp\":").string(before.stamp());
                json.raw("}");
                comma = ",";
            }
            json.raw("]");
            if (transaction.lastInsertId() != 0)
                json.raw(",\"last_insert_id\":").integer(transaction.lastInsertId());
            return json.raw("}").toBytes();
        } catch (BufferOverflowException e) {
            throw Errors.overflow(e);
        }
    }

    /// Rows that are read from their link as they are asked for.
    private final class Arriving implements Rows {
        private final AtomicReference<@Nullable Link> link; // until the answer has ended
        private final Answer answer;
        private final Answer.Item item;
        private @Nullable Object @Nullable [] first;

        Arriving(Link link, Answer answer, Answer.Item item, @Nullable Object[] first) {
            this.link = new AtomicReference<>(link);
            this.answer = answer;
            this.item = item;
            this.first = first;
        }

        @Override
        public @Nullable Object @Nullable [] next() throws SQLException {
            var row = first;
            first = null;
            var from = link.get();
            if (row != null || from == null) return row;
            limits.restart();
            try {
                limits.check();
                row = item.row();
                if (row != null) return row;
                answer.finish();
                transaction.answered(answer, List.of(item.receipt()));
            } catch (IOException e) {
                var wasClosed = link.get() == null;
                close();
                if (wasClosed) return null; // the end of the rows, as Rows has it
                if (e instanceof Refusal refusal) transaction.refused(refusal);
                throw failed(from.node(), e);
            }
            if (link.compareAndSet(from, null)) client.links().release(from);
            var failure = item.with(List.of()).error(limits);
            if (failure.isPresent()) throw failure.get();
            return null; // the end of the rows, as Rows has it
        }

        /// The node stops the query and ends the transaction when the connection is closed.
        @Override
        public void close() {
            var open = link.getAndSet(null);
            if (open != null) open.close();
        }
    }
}
