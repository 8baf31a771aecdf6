// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Exact;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.LoggedKey;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.engine.sqlite.Draft;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.engine.sqlite.StepBudget;
import org.rqlite.store.apply.DatabaseCounters;
import org.rqlite.store.peer.Forwarded;
import org.rqlite.store.propose.Committed;
import org.rqlite.store.propose.OutOfBudgetException;
import org.rqlite.store.propose.Proposal;
import org.rqlite.store.propose.Proposer;
import org.rqlite.store.read.ReadLevels;
import org.rqlite.store.room.RoomRules;

/// Serves requests on this node alone: writes if it leads, reads if its database is fresh enough.
public final class LocalDatabase {
    private final Proposer proposer;
    private final SqliteEngine engine;
    private final ReadLevels levels;
    private final RoomRules room;
    private final Duration writeBudget;
    private final DatabaseCounters counters;
    private final TransactionHome transactions;

    public LocalDatabase(
            Proposer proposer,
            SqliteEngine engine,
            ReadLevels levels,
            RoomRules room,
            Duration writeBudget,
            DatabaseCounters counters,
            TransactionHome transactions) {
        this.transactions = transactions;
        this.proposer = proposer;
        this.engine = engine;
        this.levels = levels;
        this.room = room;
        this.writeBudget = writeBudget;
        this.counters = counters;
    }

    /// Serves a request as [org.rqlite.api.Database#run] does. An interrupt of the caller cancels it, too.
    public Served run(Request request, ResultSink results, Cancellation cancellation) {
        check(request);
        if (request.call().isPresent()) return transactions.run(request, results, cancellation);
        return readsOnly(request) ? read(request, results, cancellation) : log(request, results, cancellation);
    }

    /// Sends one statement of the node's own through the log, as a client's would go.
    ///
    /// @throws DatabaseException as for a client
    public StatementResult runOwn(Request request) {
        try {
            return Results.of(commit(request, request.statements(), new Cancellation())
                            .result())
                    .getFirst();
        } catch (OutOfBudgetException _) {
            return StepBudget.usedUp(false);
        }
    }

    /// Refuses what may not be run anywhere.
    void check(Request request) {
        engine.gate().check(request);
    }

    /// Whether a request changes nothing, so that it may be run more than once.
    boolean readsOnly(Request request) {
        return switch (request.kind()) {
            case EXECUTE -> false;
            case QUERY -> true;
            case REQUEST -> engine.readOnly(request);
        };
    }

    /// Serves a read that was checked.
    Served read(Request request, ResultSink results, Cancellation cancellation) {
        if (!levels.await(request.read())) {
            return describes(request) ? readLong(request, results, cancellation) : log(request, results, cancellation);
        }
        var begun = System.nanoTime();
        engine.query(request, results, cancellation);
        counters.read(request, System.nanoTime() - begun);
        return Served.LOCALLY;
    }

    private static boolean describes(Request request) {
        return request.exact().filter(Exact::describes).isPresent();
    }

    /// Serves a request that was checked, through the log.
    Served log(Request request, ResultSink results, Cancellation cancellation) {
        try {
            return handOver(commit(request, request.statements(), cancellation), request, results);
        } catch (OutOfBudgetException e) {
            return outOfBudget(request, e.draft(), results, cancellation);
        }
    }

    /// @param texts those of the request that go into the log
    private Committed commit(Request request, List<Statement> texts, Cancellation cancellation) {
        levels.requireReadyLeader();
        room.check(request);
        var begun = System.nanoTime();
        var committed = proposer.propose(proposal(request, texts, cancellation)).await();
        counters.committed(System.nanoTime() - begun);
        return committed;
    }

    /// Answers as if the request had used up its budget in the log: the texts before that one are carried out, unless
    /// the request is a transaction. Its key is used up in any case, so that no other attempt runs later.
    private Served outOfBudget(
            Request request, Draft.OutOfBudget draft, ResultSink results, Cancellation cancellation) {
        if (readsOnly(request)) return readLong(request, results, cancellation);
        var texts = request.statements().subList(0, request.transaction() ? 0 : draft.text());
        var served = Served.LOCALLY;
        try {
            if (request.key().isPresent()
                    || (!texts.isEmpty() && !draft.before().isEmpty())) {
                var committed = commit(request, texts, cancellation);
                if (!request.transaction() || !(committed.result() instanceof RequestResult.Answered))
                    return handOver(committed, request, results);
                served = Results.served(committed);
            }
        } catch (OutOfBudgetException e) {
            return outOfBudget(request, e.draft(), results, cancellation);
        }
        Results.handOver(completed(draft.before(), request), request.qualified(), results);
        return served;
    }

    /// Adds the results of the texts that were kept out of the log because one of them used up its budget.
    private List<StatementResult> completed(List<StatementResult> results, Request request) {
        if (results.size() == request.statements().size()) return results;
        var stops = request.transaction() || request.exact().isPresent();
        if (stops && !results.isEmpty() && results.getLast() instanceof StatementResult.Failed) return results;
        var rest = request.statements().stream()
                .filter(text -> !text.sql().isEmpty())
                .skip(results.size())
                .limit(stops ? 1 : Long.MAX_VALUE)
                .map(text -> StepBudget.usedUp(engine.statements(List.of(text)).allMatch(SqlStatement::readOnly)));
        return Stream.<StatementResult>concat(results.stream(), rest).toList();
    }

    /// Serves a long read at level `strong` without holding up the writes of all nodes: only an empty request goes
    /// through the log, and a reader answers after it.
    private Served readLong(Request request, ResultSink results, Cancellation cancellation) {
        var served = Results.served(commit(request, List.of(), cancellation));
        engine.query(request, results, cancellation);
        return served;
    }

    /// Serves requests of another node that came together, without waiting for them. Those that go through the log
    /// are put in line together.
    public void start(List<Forwarded> together) {
        var proposals = new ArrayList<Proposal>(together.size());
        for (var forwarded : together) {
            try {
                start(forwarded).ifPresent(proposals::add);
            } catch (DatabaseException e) {
                forwarded.failed(e);
            }
        }
        if (proposals.isEmpty()) return;
        try {
            proposer.propose(proposals);
        } catch (DatabaseException e) {
            for (var proposal : proposals) proposal.outcome().completeExceptionally(e);
        }
    }

    /// @return what is to be put in line, if it goes through the log
    private Optional<Proposal> start(Forwarded forwarded) {
        var request = forwarded.request();
        check(request);
        if (request.call().isPresent()) {
            onThread(() -> transactions.run(request, forwarded.results(), forwarded.cancellation()), forwarded);
            return Optional.empty();
        }
        if (!readsOnly(request)) {
            if (!room.concerns(request)) return Optional.of(proposal(forwarded));
            onThread(() -> log(request, forwarded.results(), forwarded.cancellation()), forwarded);
            return Optional.empty();
        }
        return switch (levels.levelHere(request.read())) {
            case WEAK -> {
                levels.requireReadyLeader();
                startRead(forwarded);
                yield Optional.empty();
            }
            case STRONG, NONE, LINEARIZABLE, AUTO -> { // this release forwards only the first
                if (request.read().level() == ConsistencyLevel.STRONG && !describes(request))
                    yield Optional.of(proposal(forwarded));
                onThread(() -> read(request, forwarded.results(), forwarded.cancellation()), forwarded);
                yield Optional.empty();
            }
        };
    }

    private void startRead(Forwarded forwarded) {
        var begun = System.nanoTime();
        var _ = engine.start(forwarded.request(), forwarded.results(), forwarded.cancellation())
                .whenComplete((_, error) -> {
                    counters.read(forwarded.request(), System.nanoTime() - begun);
                    if (error == null) forwarded.served(Served.LOCALLY);
                    else forwarded.failed(cause(error));
                });
    }

    private Proposal proposal(Forwarded forwarded) {
        levels.requireReadyLeader();
        var request = forwarded.request();
        var begun = System.nanoTime();
        var proposal = proposal(request, request.statements(), forwarded.cancellation());
        var _ = proposal.outcome().whenComplete((committed, error) -> {
            if (error == null) counters.committed(System.nanoTime() - begun);
            if (error instanceof OutOfBudgetException spent)
                onThread(
                        () -> outOfBudget(request, spent.draft(), forwarded.results(), forwarded.cancellation()),
                        forwarded);
            else if (error != null) forwarded.failed(cause(error));
            // this is the thread that applies: it must not wait for the other node
            else if (Results.isBrief(committed.result()))
                end(forwarded, () -> handOver(committed, request, forwarded.results()));
            else onThread(() -> handOver(committed, request, forwarded.results()), forwarded);
        });
        return proposal;
    }

    private Served handOver(Committed committed, Request request, ResultSink results) {
        var served = Results.served(committed);
        var all = completed(Results.of(committed.result()), request);
        if (served.answer() == Served.Answer.PARTIAL
                && request.key().filter(IdempotencyKey::isOfNode).isPresent())
            throw CommitUnknownException.carriedOut("its results were lost with the leader");
        try {
            Results.handOver(all, request.qualified(), results);
        } catch (DatabaseException e) {
            if (readsOnly(request)) throw e;
            // that exception would tell the client that nothing was written
            throw CommitUnknownException.carriedOut(String.valueOf(e.getMessage()));
        }
        return served;
    }

    private static void onThread(Supplier<Served> work, Forwarded forwarded) {
        var _ = Thread.ofVirtual().name("peer-request").start(() -> end(forwarded, work));
    }

    private static void end(Forwarded forwarded, Supplier<Served> work) {
        try {
            forwarded.served(work.get());
        } catch (RuntimeException e) {
            forwarded.failed(e);
        }
    }

    private static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    private Proposal proposal(Request request, List<Statement> texts, Cancellation cancellation) {
        var readsOnly = readsOnly(request);
        var logged = new LoggedRequest(
                request.kind(),
                texts,
                request.transaction(),
                0, // time and seed: set when it gets its place in the log
                0,
                StepBudget.of(request.dbTimeout(), writeBudget),
                request.key().filter(_ -> !readsOnly).map(key -> LoggedKey.of(key, request)),
                request.exact(),
                Optional.empty());
        var encoded = EntryCodec.encode(logged);
        room.checkSize(encoded.size());
        var subject = new Proposal.Subject(
                logged,
                readsOnly,
                engine.drafts().needed(texts),
                request.dbTimeout(),
                request.firmTimeout(),
                cancellation);
        return Proposal.of(encoded, request.timeout(), subject);
    }
}
