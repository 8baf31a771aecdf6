// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.Halt;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.ReadLevels;
import org.rqlite.store.request.RequestRegistry;
import org.rqlite.store.request.TransactionHome;
import org.rqlite.store.request.TransactionId;
import org.rqlite.store.room.RoomRules;
import org.rqlite.store.transaction.Transaction.Ending;

/// The transactions that this node is the home of, within the bounds of T5. Any thread; blocks.
///
/// A call that fails as a whole has no effect (T8), and leaves its transaction open unless its code says otherwise. The
/// states are a table in `design/transactions.md`.
public final class Transactions implements TransactionHome, AutoCloseable {
    static final int OPEN_MAX = 1024;
    static final long TRANSCRIPT_BYTES_MAX = 64 << 20;

    private static final long WAIT_NANOS_MAX = Duration.ofDays(1).toNanos();
    private static final int TOO_BIG = 18; // SQLite's code
    private static final String ENDED = "stopped: the transaction has ended";

    private final Parts parts;
    private final Map<String, Transaction> open = new ConcurrentHashMap<>();
    private final CancelledIds cancelled = new CancelledIds();
    private final Semaphore places = new Semaphore(OPEN_MAX);
    private final AtomicLong bytes = new AtomicLong(); // of all transcripts
    private final long bytesMax;
    private final SecureRandom random = new SecureRandom();
    private final TransactionCounters counters;
    private final Reservations reservations;
    private final Steps steps;
    private final PinnedCalls pinned;
    private final DraftedCalls drafted;
    private final Commits commits;
    private volatile boolean closed;

    /// What transactions need.
    ///
    /// @param self this node's id
    public record Parts(
            String self,
            StoreConfig config,
            RaftNode raft,
            SqliteEngine engine,
            ReadLevels levels,
            RoomRules room,
            RequestRegistry registry,
            InstantSource clock,
            Metrics metrics,
            Halt halt) {}

    public Transactions(Parts parts) {
        this.parts = parts;
        var memoryBytes = parts.config().host().memoryBytes();
        bytesMax = memoryBytes / 8;
        var engine = parts.engine();
        var budget = parts.config().sqlite().writeBudget();
        counters = new TransactionCounters(parts.metrics());
        reservations = new Reservations(
                parts.raft().proposer().parking(), parts.config().transactions(), counters::revoked);
        steps = new Steps(
                engine,
                parts.clock(),
                () -> parts.raft()
                        .applied()
                        .record()
                        .map(ReplicatedRecord::lastTimeMillis)
                        .orElse(0L),
                budget);
        pinned = new PinnedCalls(engine, counters);
        var drafting = new DraftedCall.Parts(
                engine.drafts(), reservations, parts.room(), budget, counters, new AtomicLong(), memoryBytes / 4);
        drafted = new DraftedCalls(drafting, pinned, parts.halt());
        commits = new Commits(parts.raft(), drafting, drafted);
        parts.metrics()
                .level(
                        Metric.of(
                                "rqlite_transactions_open",
                                "Transactions of several calls that are open on this node."),
                        open::size);
        parts.metrics()
                .level(
                        Metric.of("rqlite_transactions_waiting", "Transactions that wait for the reservation."),
                        reservations::waiting);
    }

    @Override
    public Served run(Request request, ResultSink results, Cancellation cancellation) {
        var call = request.call().orElseThrow();
        var waitNanos = request.timeout().toDays() > 0
                ? WAIT_NANOS_MAX
                : request.timeout().toNanos();
        var patience = new Reservations.Patience(System.nanoTime() + waitNanos, cancellation);
        var named = find(request, call);
        if (named != null && named.isCancelled()) end(named, Ending.CANCELLED, RequestRegistry.BY_OPERATOR);
        if (call.action() == TransactionCall.Action.ROLLBACK) {
            if (named != null) end(named, Ending.ROLLED_BACK, "stopped: the transaction was rolled back");
            return Served.LOCALLY;
        }
        if (isCancelled(named, call)) throw CancelledIds.fault();
        if (named != null && call.action().begins()) end(named, Ending.LOST, "stopped: the transaction was resumed");
        var transaction = call.action().begins() ? begin(request, call, cancellation) : named;
        if (transaction == null || !(call.action().begins() || transaction.enter(cancellation))) {
            return notOpen(transaction, request, call, results);
        }
        return call(
                transaction,
                () -> call.action() == TransactionCall.Action.COMMIT
                        ? commit(transaction, request, patience, results)
                        : run(transaction, request, patience, results));
    }

    private boolean isCancelled(@Nullable Transaction named, TransactionCall call) {
        if (named == null) return cancelled.contains(call.id());
        // the call that still runs may be an earlier commit, whose outcome only the log can tell
        if (call.action() == TransactionCall.Action.COMMIT && named.silentNanos(System.nanoTime()) == 0) return false;
        return named.isCancelled();
    }

    private Transaction begin(Request request, TransactionCall call, Cancellation cancellation) {
        var readsOnly = call.action() == TransactionCall.Action.BEGIN_READ;
        var immediate = call.action() == TransactionCall.Action.BEGIN_IMMEDIATE;
        if (immediate && request.kind() == Request.Kind.QUERY)
            throw new RefusedException("an immediate transaction needs the permission execute");
        if (!readsOnly) parts.levels().requireReadyLeader();
        if (!parts.levels().await(request.read())) {
            var _ = parts.levels()
                    .await(new ReadPolicy(
                            ConsistencyLevel.LINEARIZABLE,
                            Duration.ZERO,
                            false,
                            request.read().linearizableTimeout()));
        }
        if (closed) throw new NotOpenException();
        if (!places.tryAcquire())
            throw OverloadedException.busy(
                    OPEN_MAX + " transactions are open on this node; see /db/running, and try again later");
        var transaction = new Transaction(
                TransactionId.of(parts.self(), readsOnly || request.kind() == Request.Kind.QUERY, random),
                request,
                parts.registry().add(request),
                new SplittableRandom(random.nextLong()));
        transaction.drafting = immediate;
        var _ = transaction.enter(cancellation);
        transaction.listed.show(request, () -> state(transaction));
        open.put(transaction.id.text(), transaction);
        return transaction;
    }

    private @Nullable Transaction find(Request request, TransactionCall call) {
        var transaction = open.get(call.id());
        return transaction != null && transaction.user.equals(request.origin().user()) ? transaction : null;
    }

    /// @param transaction if it is known, but serves another call or has ended
    private Served notOpen(
            @Nullable Transaction transaction, Request request, TransactionCall call, ResultSink results) {
        if (transaction != null) end(transaction, Ending.LOST, "stopped: another call of the transaction has arrived");
        if (call.action() == TransactionCall.Action.COMMIT && new TransactionId(call.id()).mayWrite()) {
            parts.levels().requireReadyLeader();
            return commits.find(request, random.nextLong(), results);
        }
        throw TransactionFailedException.lost("the transaction is not open: it has ended, was idle for "
                + parts.config().transactions().idle().toSeconds()
                + " seconds, or its node has restarted or no longer leads; run it again");
    }

    /// Does the work of a call that has entered, and ends the transaction if it cannot go on.
    private Served call(Transaction transaction, Supplier<Served> work) {
        try {
            return work.get();
        } catch (DatabaseException e) {
            throw settle(transaction, e);
        } catch (RuntimeException | Error e) { // the client is gone, and may have missed results
            transaction.endsAs(transaction.proposed ? Ending.UNKNOWN : Ending.LOST);
            throw e;
        } finally {
            reservations.pause(transaction);
            var ending = transaction.leave();
            if (ending != null) clear(transaction, ending);
        }
    }

    /// Ends a transaction if it cannot go on after a fault.
    ///
    /// @return what its client is told, whose code says whether it has ended
    private static DatabaseException settle(Transaction transaction, DatabaseException fault) {
        var code = fault.code();
        if (code == ErrorCode.CONFLICT) transaction.endsAs(Ending.CONFLICT);
        else if (code == ErrorCode.LOST) transaction.endsAs(Ending.LOST);
        else if (code.endsTransaction() || transaction.calls == 0 || transaction.proposed)
            transaction.endsAs(Ending.FAILED);
        if (fault.mayHaveCommitted()) return fault;
        if (transaction.isCancelled()) return CancelledIds.fault();
        if (!transaction.hasEnded() || code.endsTransaction() || transaction.calls == 0) return fault;
        return TransactionFailedException.lost(fault.getMessage() + "; run the transaction again");
    }

    private Served run(Transaction transaction, Request request, Reservations.Patience patience, ResultSink results) {
        var number = request.call().orElseThrow().number();
        if (number != transaction.calls + 1) {
            throw TransactionFailedException.lost("call " + number + " has arrived in the place of call "
                    + (transaction.calls + 1) + "; run the transaction again");
        }
        transaction.listed.show(request, () -> state(transaction));
        var size = Steps.bytes(request.statements());
        if (transaction.bytes + size > Math.min(TRANSCRIPT_BYTES_MAX, bytesMax)) {
            transaction.endsAs(Ending.FAILED);
            results.failed(
                    TOO_BIG,
                    "the statements of the transaction exceed " + (Math.min(TRANSCRIPT_BYTES_MAX, bytesMax) >> 20)
                            + " MB: split it; nothing was written");
            return Served.LOCALLY;
        }
        charge(transaction, size);
        var before = transaction.transcript.mark();
        try {
            if (bytes.get() > bytesMax)
                throw OverloadedException.busy(
                        "open transactions take all the memory that this node has for them; try again later");
            runSteps(transaction, request, patience, results);
        } catch (DatabaseException e) {
            transaction.undo(before);
            charge(transaction, -size);
            throw e;
        }
        transaction.calls++;
        // If no result tells of a cancellation, the next call must, and for that the client needs the id.
        var ranAll = transaction.transcript.size() - before.size()
                == request.statements().size();
        var over = transaction.hasEnded();
        if (transaction.isCancelled()) over = !ranAll;
        return over ? Served.LOCALLY : Served.LOCALLY.leavingOpen(transaction.id.text());
    }

    private void charge(Transaction transaction, long size) {
        transaction.bytes += size;
        bytes.addAndGet(size);
    }

    private void runSteps(Transaction transaction, Request request, Reservations.Patience patience, ResultSink client) {
        var all = steps.of(transaction, request);
        int level = parts.raft()
                .applied()
                .record()
                .map(ReplicatedRecord::featureLevel)
                .orElse(0);
        var results = level < StampedSink.LEVEL ? client : new StampedSink(all, client);
        if (!transaction.drafting && all.stream().noneMatch(Step::writes)) {
            if (!all.isEmpty()) pinned.run(transaction, all, request.dbTimeout(), patience.cancellation(), results);
            return;
        }
        requireLeader(transaction);
        parts.room().check(request);
        parts.engine().pins().release(transaction);
        reservations.acquire(transaction, patience);
        transaction.drafting = true;
        var _ = drafted.run(transaction, all, patience, request.firmTimeout(), call -> {
            if (call.fatal().isPresent()) transaction.endsAs(Ending.FAILED);
            reservations.pause(transaction); // a client that reads slowly is silent
            try {
                call.handOver(results);
            } catch (DatabaseException e) { // must not hide that the transaction is not to be resumed
                throw call.fatal()
                        .<DatabaseException>map(why -> Commits.failed("the transaction", why))
                        .orElse(e);
            }
        });
    }

    private void requireLeader(Transaction transaction) {
        if (transaction.calls == 0) parts.levels().requireReadyLeader(); // it can still begin elsewhere
        else if (!parts.raft().isReadyLeader())
            throw TransactionFailedException.lost("its node no longer leads; run the transaction again");
    }

    private Served commit(
            Transaction transaction, Request request, Reservations.Patience patience, ResultSink results) {
        if (transaction.transcript.writes() && request.kind() == Request.Kind.QUERY)
            throw new RefusedException(RefusedException.UNAUTHORIZED);
        var seen = request.call().orElseThrow().number();
        if (seen != 0 && seen != transaction.calls) { // (T8)
            throw TransactionFailedException.lost("the commit is for " + seen + " calls, but " + transaction.calls
                    + " have run; nothing was written, run the transaction again");
        }
        return commits.commit(transaction, request, patience, results);
    }

    private void end(Transaction transaction, Ending how, String why) {
        if (transaction.end(how, why)) clear(transaction, how);
    }

    private void clear(Transaction transaction, Ending how) {
        if (transaction.isCancelled()) cancelled.add(transaction.id.text()); // first, so that it is never unknown
        open.remove(transaction.id.text());
        parts.registry().remove(transaction.listed);
        parts.engine().pins().release(transaction);
        if (transaction.drafting && !transaction.proposed) drafted.discard(transaction);
        reservations.release(transaction);
        charge(transaction, -transaction.bytes);
        places.release();
        counters.ended(how);
    }

    /// Ends the transactions that are silent, cancelled, or left behind by a change of leader. Called often; does not
    /// block.
    public void look(long nowNanos) {
        reservations.look(nowNanos);
        if (open.isEmpty()) return;
        var leads = parts.raft().isReadyLeader();
        var idleNanos = parts.config().transactions().idle().toNanos();
        for (var transaction : open.values()) {
            var reason = transaction.listed.cancellation().reason();
            var silentNanos = transaction.silentNanos(nowNanos);
            // a call that runs finds out by itself, and a first one can then begin elsewhere
            var deposed = !leads && !transaction.readsOnly && silentNanos > 0;
            if (reason.isEmpty() && !deposed && silentNanos < idleNanos) continue;
            var _ = Thread.ofVirtual()
                    .name("transaction-end")
                    .start(() -> end(
                            transaction, reason.isPresent() ? Ending.CANCELLED : Ending.LOST, reason.orElse(ENDED)));
        }
    }

    private String state(Transaction transaction) {
        var activity = transaction.silentNanos(System.nanoTime()) > 0 ? "idle" : "active";
        if (reservations.isHeldBy(transaction)) return activity + ", holds the reservation";
        return transaction.drafting ? activity + ", without the reservation" : activity + ", reading";
    }

    /// What `/status` shows under `store.transactions`.
    public Diagnostic report() {
        return Diagnostic.section(Map.of(
                "open", Diagnostic.of(open.size()),
                "waiting", Diagnostic.of(reservations.waiting()),
                "pins", Diagnostic.of(parts.engine().pins().count()),
                "bytes", Diagnostic.of(bytes.get())));
    }

    /// Ends all transactions, and takes no more.
    @Override
    public void close() {
        closed = true;
        for (var transaction : open.values()) end(transaction, Ending.LOST, "stopped: the node is stopping");
        drafted.close();
    }
}
