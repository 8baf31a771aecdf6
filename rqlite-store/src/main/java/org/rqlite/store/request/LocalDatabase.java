// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Request;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.EntryCodec;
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

    public LocalDatabase(
            Proposer proposer,
            SqliteEngine engine,
            ReadLevels levels,
            RoomRules room,
            Duration writeBudget,
            DatabaseCounters counters) {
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
        return readsOnly(request) ? read(request, results, cancellation) : log(request, results, cancellation);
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
        if (!levels.await(request.read())) return log(request, results, cancellation);
        var begun = System.nanoTime();
        engine.query(request, results, cancellation);
        counters.read(request, System.nanoTime() - begun);
        return Served.LOCALLY;
    }

    /// Serves a request that was checked, through the log.
    Served log(Request request, ResultSink results, Cancellation cancellation) {
        levels.requireReadyLeader();
        room.check(request);
        var begun = System.nanoTime();
        try {
            var committed = proposer.propose(proposal(request, cancellation)).await();
            counters.committed(System.nanoTime() - begun);
            return handOver(committed, request, results);
        } catch (OutOfBudgetException e) {
            return outOfBudget(request, e.draft(), results, cancellation);
        }
    }

    /// Answers as if the request had used up its budget in the log: the texts before that one are carried out, unless
    /// the request is a transaction.
    private Served outOfBudget(
            Request request, Draft.OutOfBudget draft, ResultSink results, Cancellation cancellation) {
        if (readsOnly(request)) return readLong(request, results, cancellation);
        var texts = request.statements();
        var served = Served.LOCALLY;
        if (request.transaction()) {
            Results.handOver(new RequestResult.Answered(draft.before()), request.qualified(), results);
        } else if (!draft.before().isEmpty()) {
            served = log(with(request, texts.subList(0, draft.text())), results, cancellation);
        }
        for (var text : texts.subList(draft.text(), request.transaction() ? draft.text() + 1 : texts.size())) {
            if (text.sql().isEmpty()) continue;
            var timeout = StepBudget.usedUp(engine.statements(List.of(text)).allMatch(SqlStatement::readOnly));
            results.failed(timeout.code(), timeout.message());
        }
        return served;
    }

    /// Serves a long read at level `strong` without holding up the writes of all nodes: only an empty request goes
    /// through the log, and a reader answers after it.
    private Served readLong(Request request, ResultSink results, Cancellation cancellation) {
        var served = log(with(request, List.of()), results, cancellation);
        engine.query(request, results, cancellation);
        return served;
    }

    private static Request with(Request request, List<Statement> statements) {
        return new Request(
                request.kind(),
                statements,
                request.transaction(),
                request.read(),
                request.dbTimeout(),
                request.timeout(),
                request.qualified(),
                request.firmTimeout(),
                request.origin());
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
            case STRONG -> Optional.of(proposal(forwarded));
            // never forwarded by this release
            case NONE, LINEARIZABLE, AUTO -> {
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
        var proposal = proposal(request, forwarded.cancellation());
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
        try {
            Results.handOver(committed.result(), request.qualified(), results);
        } catch (RequestTooLargeException e) {
            if (readsOnly(request)) throw e;
            // that exception would tell the client that nothing was written
            throw new CommitUnknownException("the write was carried out, but " + e.getMessage());
        }
        return new Served(committed.index() + 1); // rqlite counts from 1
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

    private Proposal proposal(Request request, Cancellation cancellation) {
        var logged = new LoggedRequest(
                request.kind(),
                request.statements(),
                request.transaction(),
                0, // time and seed: set when it gets its place in the log
                0,
                StepBudget.of(request.dbTimeout(), writeBudget),
                Optional.empty());
        var encoded = EntryCodec.encode(logged);
        room.checkSize(encoded.size());
        var subject = new Proposal.Subject(
                logged,
                readsOnly(request),
                engine.drafts().needed(request.statements()),
                request.dbTimeout(),
                request.firmTimeout(),
                cancellation);
        return Proposal.of(encoded, request.timeout(), subject);
    }
}
