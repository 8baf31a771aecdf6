// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.engine.log.EncodedRequest;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.engine.sqlite.StepBudget;
import org.rqlite.store.apply.DatabaseCounters;
import org.rqlite.store.peer.Forwarded;
import org.rqlite.store.propose.Committed;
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
        var committed = proposer.propose(encode(request), request.timeout()).await();
        counters.committed(System.nanoTime() - begun);
        Results.handOver(committed.result(), request.qualified(), results);
        return new Served(committed.index() + 1); // rqlite counts from 1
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
        var proposal = Proposal.of(encode(request), request.timeout());
        var _ = proposal.outcome().whenComplete((committed, error) -> {
            if (error == null) counters.committed(System.nanoTime() - begun);
            if (error != null) forwarded.failed(cause(error));
            // this is the thread that applies: it must not wait for the other node
            else if (Results.isBrief(committed.result())) end(forwarded, () -> handOver(committed, forwarded));
            else onThread(() -> handOver(committed, forwarded), forwarded);
        });
        return proposal;
    }

    private static Served handOver(Committed committed, Forwarded forwarded) {
        Results.handOver(committed.result(), forwarded.request().qualified(), forwarded.results());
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

    private EncodedRequest encode(Request request) {
        var encoded = EntryCodec.encode(new LoggedRequest(
                request.kind(),
                request.statements(),
                request.transaction(),
                0, // time and seed: set when it gets its place in the log
                0,
                StepBudget.of(request.dbTimeout(), writeBudget),
                Optional.empty()));
        room.checkSize(encoded.size());
        return encoded;
    }
}
