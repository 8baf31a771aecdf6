// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.TransactionCall.Action;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.LostException;
import org.rqlite.jdbc.transport.NodeTransaction;
import org.rqlite.jdbc.transport.Receipt;
import org.rqlite.jdbc.transport.Reply;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Step;

/// One transaction at the node, or at the leader if the node passes its calls on.
final class LocalTransaction implements NodeTransaction {
    // After this much silence the transaction is in nobody's way, so a longer wait would gain little.
    private static final Duration RELEASE_MAX = Duration.ofSeconds(1);

    private final Client client;
    private final Function<Duration, Limits> limitsOf;
    private final Mode mode;
    private final long lastInsertId;
    private final String resumes;
    private String id = ""; // while a node may hold it
    private int calls;
    private State state = State.READY;
    private List<Receipt> receipts = List.of();
    private String name = "";

    /// @param limitsOf a call with a timeout
    LocalTransaction(Client client, Function<Duration, Limits> limitsOf, Mode mode, long lastInsertId, String resumes) {
        this.resumes = resumes;
        this.client = client;
        this.limitsOf = limitsOf;
        this.mode = mode;
        this.lastInsertId = lastInsertId;
    }

    @Override
    public Exchange exchange(List<Step> steps, Duration timeout, boolean streamed) {
        return new OneCall(steps, limitsOf.apply(timeout), streamed);
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public List<Receipt> receipts() {
        return receipts;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public OptionalLong commit() throws SQLException {
        if (calls == 0) return OptionalLong.empty();
        state = State.BROKEN;
        var limits = limitsOf.apply(Duration.ZERO).withoutQueryTimeout();
        var content = ending(id, Action.COMMIT, calls);
        var reply = new Tries(client, limits, Tries.Effect.COMMIT)
                .run(key -> client.attempt(content, true, key, limits).run())
                .replies()
                .getFirst();
        id = "";
        var error = reply.error(limits);
        if (error.isPresent()) throw error.get();
        return reply.rowid();
    }

    @Override
    public void release(boolean succeeded) {
        state = State.BROKEN;
        end(id, succeeded ? Action.COMMIT : Action.ROLLBACK);
        id = "";
    }

    /// Any thread.
    private void end(String open, Action action) {
        if (open.isEmpty()) return;
        var content = ending(open, action, 0);
        var interrupted = Thread.interrupted(); // a rollback usually follows an interrupt
        try {
            var limits = new Limits(() -> false, Duration.ZERO, RELEASE_MAX);
            var _ = client.attempt(content, true, client.key(0), limits).run();
        } catch (SQLException | DatabaseException _) {
            // the node ends a silent transaction by itself
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    private static Content ending(String open, Action action, int seen) {
        return Content.of(List.of(), new TransactionCall(action, open, seen, List.of()), 0);
    }

    /// The first call is tried until a leader takes it; a later one is made once.
    private final class OneCall implements Exchange, StreamedRows.Ending {
        private final List<Step> steps;
        private final Limits limits;
        private final boolean streamed;

        OneCall(List<Step> steps, Limits limits, boolean streamed) {
            this.steps = steps;
            this.limits = limits;
            this.streamed = streamed;
        }

        @Override
        public List<Result> run() throws SQLException {
            limits.restart();
            if (calls == 0) return new Tries(client, limits, Tries.Effect.NONE).run(this::send);
            var stop = limits.stop();
            if (stop.isPresent()) throw client.stopped(stop.get());
            try {
                return send(client.key(0));
            } catch (DatabaseException e) {
                if (!Tries.isPassing(e.code())) throw Tries.refused(e, limits);
                throw limits.stop()
                        .map(client::stopped)
                        .orElseGet(() -> new LostException(String.valueOf(e.getMessage()), e));
            }
        }

        private List<Result> send(IdempotencyKey key) throws SQLException {
            var action = switch (mode) {
                case DEFERRED -> Action.BEGIN_DEFERRED;
                case IMMEDIATE -> Action.BEGIN_IMMEDIATE;
                case READ -> Action.BEGIN_READ;
            };
            var call = new TransactionCall(
                    calls == 0 ? action : Action.RUN, calls == 0 ? resumes : id, calls + 1, List.of());
            var attempt = client.attempt(Content.of(steps, call, calls == 0 ? lastInsertId : 0), true, key, limits);
            state = State.BROKEN;
            try {
                return streamed ? StreamedRows.begin(client, attempt, limits, this) : results(attempt.run());
            } catch (DatabaseException e) {
                refused(e);
                // a node below feature level 5 keeps the writes of a call whose results were too large
                var mayRemain = e.code() == ErrorCode.TOO_LARGE && mode != Mode.READ;
                if (!e.code().endsTransaction() && !e.mayHaveCommitted() && !mayRemain) state = State.READY;
                throw e;
            }
        }

        @Override
        public List<Result> results(Attempt.Answer answer) {
            read(answer);
            return answer.replies().stream()
                    .map(reply -> reply.result(steps, limits))
                    .toList();
        }

        @Override
        public void begun(String stamp) {
            receipts = List.of(new Receipt(stamp, ""));
        }

        @Override
        public void read(Attempt.Answer answer) {
            id = answer.served().transaction();
            if (!id.isEmpty()) name = id;
            calls++;
            receipts = answer.replies().stream().map(Reply::receipt).toList();
            state = id.isEmpty() ? State.ENDED : State.READY;
        }

        // the answer to a first call has the id, which nobody else knows yet
        @Override
        public void unread(Attempt.Answer answer) {
            end(answer.served().transaction(), Action.ROLLBACK);
        }

        @Override
        public void refused(DatabaseException fault) {
            if (fault.code().endsTransaction()) id = "";
            if (fault.code().general() == ErrorCode.FAILED) state = State.ENDED;
        }

        @Override
        public void cancel() {
            client.cancel(limits);
        }
    }
}
