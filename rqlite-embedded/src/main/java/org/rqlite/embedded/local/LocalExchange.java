// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.LostException;
import org.rqlite.jdbc.transport.Reply;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;
import org.rqlite.jdbc.transport.SeenRows;

/// One call that is no part of a transaction.
final class LocalExchange implements Exchange {
    private final Client client;
    private final Call call;
    private final Limits limits;
    private final boolean onlyReads;

    LocalExchange(Client client, Call call, Limits limits) {
        this.client = client;
        this.call = call;
        this.limits = limits;
        onlyReads = call.onlyReads();
    }

    @Override
    public List<Result> run() throws SQLException {
        limits.restart();
        var results = send();
        if (results.size() != 1
                || !(results.getFirst() instanceof Result.Done done && done.rows() instanceof StreamedRows))
            return results;
        return List.of(new Result.Done(done.columns(), new Resuming(done), 0, OptionalLong.empty()));
    }

    private List<Result> send() throws SQLException {
        var content = Content.of(call);
        var streamed = call.streamed() && onlyReads && call.statements().size() == 1;
        var tries = new Tries(client, limits, onlyReads ? Tries.Effect.NONE : Tries.Effect.WRITE);
        var writes = call.mode() == Call.Mode.READ_WRITE;
        if (streamed) {
            return tries.run(key -> StreamedRows.begin(
                    client, client.attempt(content, writes, key, limits), limits, answer -> results(answer, false)));
        }
        var answer =
                tries.run(key -> client.attempt(content, writes, key, limits).run());
        return results(answer, tries.isInDoubt());
    }

    private List<Result> results(Attempt.Answer answer, boolean inDoubt) throws SQLException {
        var source = switch (answer.served().answer()) {
            case FIRST -> inDoubt ? Reply.Source.LATER_TRY : Reply.Source.ONLY_TRY;
            case REPEATED -> Reply.Source.REPEATED;
            case PARTIAL -> Reply.Source.PARTIAL;
        };
        return Reply.results(call, onlyReads, answer.replies(), source, limits);
    }

    @Override
    public void cancel() {
        client.cancel(limits);
    }

    /// Runs the query again if its rows are lost. It must then begin with those that have been handed out (J4).
    private final class Resuming implements Rows {
        private final Result.Done first;
        private volatile Rows source;
        private SeenRows seen = SeenRows.NONE;
        private @Nullable SQLException failure;
        private volatile boolean closed;

        Resuming(Result.Done first) {
            this.first = first;
            source = first.rows();
        }

        @Override
        public @Nullable Object @Nullable [] next() throws SQLException {
            if (failure != null) throw failure;
            try {
                var row = fetch();
                if (row != null) seen = seen.and(row);
                return row;
            } catch (SQLException e) {
                source.close();
                failure = e instanceof LostException ? broken(e) : e;
                throw failure;
            }
        }

        /// Goes on only if it gets further than before, so a result that always breaks at one place comes to an end.
        private @Nullable Object @Nullable [] fetch() throws SQLException {
            try {
                return source.next();
            } catch (LostException e) {
                limits.restart();
                var result = send().getFirst();
                if (result instanceof Result.Failed failed) throw failed.error();
                var again = (Result.Done) result;
                source = again.rows();
                if (closed) source.close();
                if (!again.columns().equals(first.columns()) || !seen.skip(source)) throw e;
                return source.next();
            }
        }

        private SQLException broken(SQLException cause) {
            return new SQLTransientConnectionException(
                    "the result broke off after " + seen.count() + " rows, and the query does not give the same rows"
                            + " again; run it anew: " + cause.getMessage(),
                    "08006",
                    cause);
        }

        @Override
        public void close() {
            closed = true;
            source.close();
        }
    }
}
