// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Changes;
import org.rqlite.api.Column;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.Exact;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Origin;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.Served;
import org.rqlite.api.Stamp;
import org.rqlite.api.Statement;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.TransactionCall.Action;

/// The client of one transaction. Results are short texts: `row 1|x`, `changed 1`, `failed ...`.
final class Session {
    ClusterNode node;
    String user = "";
    Duration timeout = StoreCluster.LONG;
    Duration dbTimeout = Duration.ZERO;
    boolean asksRowid;
    String id = "";
    boolean open;
    int calls;
    boolean refusesRows; // as a node does that cannot forward them
    Served served = Served.LOCALLY;

    private final Action mode;
    private final List<String> transcript = new ArrayList<>();
    private final List<TransactionCall.Check> checks = new ArrayList<>();

    Session(ClusterNode node, Action mode) {
        this.node = node;
        this.mode = mode;
    }

    static Session of(ClusterNode node) {
        return new Session(node, Action.BEGIN_DEFERRED);
    }

    List<String> run(String... sql) {
        var fresh = Arrays.stream(sql)
                .map(_ -> new TransactionCall.Check(asksRowid, 0, ""))
                .toList();
        var results = call(
                new TransactionCall(calls == 0 ? mode : Action.RUN, id, calls + 1, fresh),
                List.of(sql),
                Optional.empty());
        calls++;
        if (open) id = served.transaction();
        return results;
    }

    /// Begins anew with all that it has been told so far.
    void resume() {

        var _ = call(new TransactionCall(mode, id, 1, checks), List.copyOf(transcript), Optional.empty());
        calls = 1;
        id = served.transaction();
    }

    List<String> commit() {
        return call(new TransactionCall(Action.COMMIT, id, 0, List.of()), List.of(), Optional.empty());
    }

    List<String> commit(IdempotencyKey key) {
        return call(new TransactionCall(Action.COMMIT, id, calls, List.of()), List.of(), Optional.of(key));
    }

    void rollBack() {
        var _ = call(new TransactionCall(Action.ROLLBACK, id, 0, List.of()), List.of(), Optional.empty());
    }

    private List<String> call(TransactionCall call, List<String> sql, Optional<IdempotencyKey> key) {
        var request = new Request(
                Request.Kind.REQUEST,
                sql.stream().map(Statement::of).toList(),
                false,
                ReadPolicy.of(ConsistencyLevel.LINEARIZABLE),
                dbTimeout,
                timeout,
                false,
                false,
                new Origin(user, ""),
                Optional.of(new Exact(0, 0, false, Optional.of(call))),
                key);
        var sink = new Told(sql);
        served = node.store().services().database().run(request, sink);
        open = !served.transaction().isEmpty();
        return sink.collected.results;
    }

    private final class Told implements ResultSink {
        private final Collected collected = new Collected();
        private final List<String> sql;
        private int told;
        private String digest = "";
        private Optional<Stamp> stamp = Optional.empty();

        Told(List<String> sql) {
            this.sql = sql;
        }

        @Override
        public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {}

        @Override
        public void failed(int code, String message) {
            collected.failed(code, message);
            end();
        }

        @Override
        public void columns(List<Column> columns) {}

        @Override
        public void row(Row row) {
            if (refusesRows) throw new RequestTooLargeException("a row is too large");
            collected.row(row);
        }

        @Override
        public void changed(Changes changes) {
            collected.results.add("changed " + changes.rowsAffected()
                    + (changes.rowid().isPresent() ? " rowid " + changes.rowid().getAsLong() : ""));
        }

        @Override
        public void stamp(String text) {
            stamp = Stamp.parse(text);
        }

        @Override
        public void digest(String text) {
            digest = text;
        }

        private void end() {
            if (digest.isEmpty()) return;
            transcript.add(sql.get(told++));
            checks.add(new TransactionCall.Check(asksRowid, 0, digest, stamp));
            digest = "";
        }

        @Override
        public void rowsEnd(long elapsedNanos) {
            end();
        }
    }
}
