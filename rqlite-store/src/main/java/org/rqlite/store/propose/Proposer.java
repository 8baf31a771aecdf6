// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.engine.log.EncodedRequest;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.BatchResults;

/// Packs waiting requests into log entries, one entry in flight, or a few where the network is slow (S9, A16).
///
/// Whoever finds nothing in flight sends what waits; else the thread that hears of its commit does. So a lone
/// request is appended on its caller's thread, and under load each entry takes all that came while the last one
/// was committed. When an entry fails its requests are of unknown fate and those that wait were certainly
/// not written. Requests that could run away go through the [DraftTurn] first.
public final class Proposer implements BatchResults {
    static final int REQUEST_BYTES_MAX = 256 << 20; // S8: bounds the time without a snapshot

    private static final System.Logger LOG = System.getLogger(Proposer.class.getName());

    private final LogWriter log;
    private final Supplier<Applied> applied;
    private final LogTime times; // guarded by lock
    private final SeedSource seeds; // guarded by lock
    private final ReentrantLock sending = new ReentrantLock(); // taken first: entries are appended in their order
    private final ReentrantLock lock = new ReentrantLock();
    private final InFlightWindow window; // guarded by lock
    private final CommitDelay commitDelay; // guarded by lock
    private final ProposalQueue waiting = new ProposalQueue(); // guarded by lock
    private final NodeEntries own = new NodeEntries(); // guarded by lock: entries of the node itself, go first
    private final ArrayDeque<Batch> inFlight = new ArrayDeque<>(); // guarded by lock: the oldest first
    private final DraftTurn drafts = new DraftTurn(lock, waiting, this::sendWaiting);
    private final Parking parking = new Parking(lock, waiting, inFlight, this::sendWaiting);
    private volatile CompletableFuture<?> appended = CompletableFuture.completedFuture(true); // the last entry sent
    private volatile CompletableFuture<?> givenUp = appended; // the last entry that was sent and given up
    private boolean timerSet; // guarded by lock: a thread waits until the next batch may be sent
    private long numbers; // guarded by lock: entries numbered so far
    private boolean held; // guarded by lock: nothing is sent
    private boolean closed; // guarded by lock

    /// @param applied the state of this node, for the time last applied and for uploads left unfinished
    public Proposer(LogWriter log, Supplier<Applied> applied, InstantSource clock, RandomGenerator random) {
        this(log, applied, clock, random, new InFlightWindow(), new CommitDelay());
    }

    public Proposer(
            LogWriter log,
            Supplier<Applied> applied,
            InstantSource clock,
            RandomGenerator random,
            InFlightWindow window,
            CommitDelay commitDelay) {
        this.window = window;
        this.commitDelay = commitDelay;
        this.log = log;
        this.applied = applied;
        this.times = new LogTime(clock);
        this.seeds = new SeedSource(random);
    }

    /// Queues a request.
    ///
    /// @param request encoded; stamped here
    /// @param timeout longest wait for the outcome; positive
    /// @return completed after COMMIT, or with what is certain about the request
    /// @throws OverloadedException if the queue is full
    /// @throws org.rqlite.api.RequestTooLargeException if it is larger than any upload may be
    /// @throws NotOpenException if the node is closing
    public PendingProposal propose(EncodedRequest request, Duration timeout) {
        return propose(Proposal.of(request, timeout));
    }

    /// The same for a request that may need a draft.
    public PendingProposal propose(Proposal proposal) {
        boolean free;
        lock.lock();
        try {
            var refusal = enqueue(proposal);
            if (refusal.isPresent()) throw refusal.get();
            free = maySend();
        } finally {
            lock.unlock();
        }
        if (free) sendWaiting();
        return new PendingProposal(proposal, this);
    }

    /// Queues requests that came together, all before the first may be sent: else that one would go alone
    /// and the others wait for its commit. One that is refused fails as [#propose(Proposal)] would, by its outcome.
    public void propose(List<Proposal> proposals) {
        var refused = new ArrayList<Runnable>();
        boolean free;
        lock.lock();
        try {
            for (var proposal : proposals) {
                enqueue(proposal)
                        .ifPresent(why -> refused.add(() -> proposal.outcome().completeExceptionally(why)));
            }
            free = maySend();
        } finally {
            lock.unlock();
        }
        refused.forEach(Runnable::run);
        if (free) sendWaiting();
    }

    /// Under the lock.
    ///
    /// @return why it is not queued; nothing if it is
    private Optional<DatabaseException> enqueue(Proposal proposal) {
        if (closed) return Optional.of(new NotOpenException());
        return SizeRule.refusal(proposal.request().size(), own.kept().isPresent())
                .or(() -> waiting.add(proposal));
    }

    /// Proposes an entry of the node itself, ahead of all that wait; what becomes of it shows in the applied
    /// state.
    public void propose(Entry entry) {
        propose(NodeEntry.unawaited(entry));
    }

    /// The same for an entry whose place in the log the caller needs.
    ///
    /// @return completed once it is applied here, or with what is certain about it
    /// @throws NotOpenException if the node is closing
    public CompletableFuture<Committed> append(Entry entry) {
        var own = NodeEntry.awaited(entry, Duration.ZERO);
        propose(own);
        return own.outcome();
    }

    /// The same for one whose outcome somebody waits for.
    ///
    /// @throws NotOpenException if the node is closing
    public void propose(NodeEntry entry) {
        lock.lock();
        try {
            if (!closed) own.add(entry);
            else if (entry.awaited()) throw new NotOpenException();
        } finally {
            lock.unlock();
        }
        sendWaiting();
    }

    /// Begins an upload whose pieces the caller proposes one by one, with other requests between them: no request
    /// goes in pieces until [#endUpload()].
    ///
    /// @return its id; empty while a request goes in pieces or waits to
    /// @throws OverloadedException if there is such an upload already
    Optional<UUID> beginUpload() {
        lock.lock();
        try {
            if (own.kept().isPresent()) throw new OverloadedException("another database is being loaded");
            if (waiting.any(one -> SizeRule.isLarge(one.request().size()))
                    || inFlight.stream().anyMatch(batch -> batch.pieces() > 1)) return Optional.empty();
            var id = new UUID(seeds.next(), seeds.next());
            own.keep(id);
            return Optional.of(id);
        } finally {
            lock.unlock();
        }
    }

    /// The upload that was begun has ended; if it is not whole it is aborted.
    void endUpload() {
        change(() -> own.keepNothing());
        tidy();
    }

    /// Ends an upload that was left unfinished, by an earlier leader or by this one; called now and then on the
    /// leader, as no snapshot is taken before (S8).
    public void tidy() {
        var unfinished = applied.get().record().flatMap(record -> record.upload());
        // what is under way looks when it is committed
        if (locked(() -> inFlight.isEmpty() && own.isStale(unfinished))) sendWaiting();
    }

    /// Takes a request out of the queue.
    ///
    /// @return whether it still waited: then it certainly will not be written
    boolean withdraw(Proposal proposal) {
        return locked(() -> waiting.remove(proposal));
    }

    @Override
    public void applied(long number, long index, List<RequestResult> results) {
        @Nullable Batch done = null;
        lock.lock();
        try {
            var pending = inFlight.stream().filter(batch -> batch.owns(number)).findFirst();
            if (pending.isEmpty()) return; // given up earlier
            if (!pending.get().hasNext()) {
                done = pending.get();
                inFlight.remove(done);
                completed(done, System.nanoTime());
            }
        } finally {
            lock.unlock();
        }
        if (done == null) {
            sendNextPiece(number);
        } else {
            sendWaiting();
            done.succeed(index, results);
        }
    }

    /// Leadership is gone, or an entry takes too long: ends it and refuses all that wait.
    public void giveUp(String why) {
        fail(Optional.empty(), new CommitUnknownException(why), new NotLeaderException());
    }

    /// Gives up what is in flight if the oldest of it has been for too long; called now and then.
    public void giveUpAfter(long nanos) {
        if (locked(() -> inFlight.isEmpty() || !inFlight.peek().isLate(System.nanoTime(), nanos))) return;
        fail(Optional.empty(), new CommitUnknownException("timed out committing log"), new NotReadyException());
    }

    /// Tells that committed entries are being applied, however long that takes: what is in flight is not late.
    public void applying(long nowNanos) {
        change(() -> inFlight.forEach(batch -> batch.applying(nowNanos)));
    }

    /// Ends the wait of each request whose time is over or that was cancelled; called now and then.
    public void expire(long nowNanos) {
        List<Proposal> unsent;
        Optional<Proposal> running;
        boolean reserved;
        var sent = new ArrayList<Proposal>();
        lock.lock();
        try {
            running = drafts.running();
            running.ifPresent(proposal -> proposal.running(nowNanos));
            reserved = waiting.isParking();
            unsent = waiting.takeOver(nowNanos);
            inFlight.forEach(batch -> sent.addAll(batch.over(nowNanos)));
        } finally {
            lock.unlock();
        }
        for (var proposal : unsent) proposal.end(running.equals(Optional.of(proposal)), reserved);
        sent.forEach(proposal ->
                proposal.outcome().completeExceptionally(new CommitUnknownException("timed out committing log")));
    }

    /// Sends nothing until [#release()], so that leadership can be handed over with nothing in flight,
    /// hence nothing of unknown fate.
    public void hold() {
        change(() -> held = true);
    }

    /// Lets what waits be sent again.
    public void release() {
        change(() -> held = false);
        sendWaiting();
    }

    /// Takes no more requests. What is in flight may still be committed.
    public void close() {
        List<Proposal> refused;
        List<NodeEntry> ended;
        lock.lock();
        try {
            closed = true;
            drafts.close();
            ended = own.takeAwaited();
            own.clear();
            refused = waiting.takeAll();
        } finally {
            lock.unlock();
        }
        ended.forEach(entry -> entry.outcome().completeExceptionally(new NotOpenException()));
        refused.forEach(proposal -> proposal.outcome().completeExceptionally(new NotOpenException()));
    }

    /// Whether an entry was sent and is neither applied nor given up.
    public boolean hasEntriesInFlight() {
        return locked(() -> !inFlight.isEmpty());
    }

    /// How many requests wait.
    public int waiting() {
        return locked(waiting::total);
    }

    /// What holds requests back for transactions.
    public Parking parking() {
        return parking;
    }

    /// The last entry applied here, counted from 1.
    long appliedIndex() {
        return applied.get().at().index() + 1;
    }

    DraftTurn draftTurn() {
        return drafts;
    }

    /// Whether no entry that was given up can still be applied, so that a draft sees the state that counts.
    boolean isSettled() {
        return givenUp.isDone();
    }

    /// Sends what may be sent now, in order.
    private void sendWaiting() {
        sending.lock();
        try {
            for (var batch = takeNext(); batch.isPresent(); batch = takeNext()) send(batch.get());
        } finally {
            sending.unlock();
        }
    }

    /// Sends the next piece of an upload.
    private void sendNextPiece(long number) {
        sending.lock();
        try {
            locked(() -> inFlight.stream()
                            .filter(batch -> batch.owns(number) && batch.hasNext())
                            .findFirst())
                    .ifPresent(this::send);
        } finally {
            sending.unlock();
        }
    }

    private Optional<Batch> takeNext() {
        lock.lock();
        try {
            if (!maySend()) return Optional.empty();
            var batch = nextBatch();
            batch.ifPresent(next -> {
                if (inFlight.isEmpty()) commitDelay.sent(next.requests());
                inFlight.add(next);
                window.sent(System.nanoTime());
            });
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /// Whether a batch may be sent now; if one may be sent later, sets a timer for it.
    private boolean maySend() {
        if (held || (waiting.isEmpty() && own.isEmpty() && !inFlight.isEmpty())) return false;
        if (drafts.isBusy() && own.isEmpty() && !waiting.isEmpty()) return false;
        if (!inFlight.isEmpty() && (inFlight.peekLast().isAlone() || !own.isEmpty())) return false;
        var wait = waitNanos(System.nanoTime());
        if (wait > 0 && wait < InFlightWindow.NEVER && !timerSet) {
            timerSet = true;
            Thread.ofVirtual().name("proposer-timer").start(() -> sendAfter(wait));
        }
        return wait == 0;
    }

    private long waitNanos(long nowNanos) {
        if (!inFlight.isEmpty()) return window.waitNanos(inFlight.size(), nowNanos);
        var mayDelay = own.isEmpty() && !waiting.isEmpty() && !waiting.isParking();
        return mayDelay ? commitDelay.waitNanos(waiting.size(), nowNanos) : 0;
    }

    private void sendAfter(long nanos) {
        LockSupport.parkNanos(nanos);
        change(() -> timerSet = false);
        sendWaiting();
    }

    private Optional<Batch> nextBatch() {
        var state = applied.get();
        var mine = own.next(state.record().flatMap(record -> record.upload()));
        if (mine.isPresent()) return Optional.of(Batch.of(++numbers, mine.get(), System.nanoTime()));
        var drafted = drafts.takeEnded();
        if (!drafted.isEmpty()) return Optional.of(batch(drafted).drafted());
        if (waiting.isEmpty() || drafts.isBusy()) return Optional.empty();
        var proposals = waiting.nextBatch();
        var needsDraft = proposals.stream().anyMatch(Proposal::needsDraft);
        if (needsDraft && !inFlight.isEmpty()) return Optional.empty(); // a draft must see all that comes before it
        var time =
                times.next(state.record().map(record -> record.lastTimeMillis()).orElse(0L));
        for (var proposal : proposals) proposal.request().stamp(time, seeds.next());
        if (needsDraft) drafts.offer(proposals);
        return !needsDraft && waiting.takeFirst(proposals) ? Optional.of(batch(proposals)) : Optional.empty();
    }

    private Batch batch(List<Proposal> proposals) {
        var content = EntryCodec.batch(proposals.stream().map(Proposal::request).toList());
        var upload = new UUID(seeds.next(), seeds.next());
        var batch = new Batch(numbers + 1, proposals, content, upload, System.nanoTime());
        numbers += batch.pieces();
        return batch;
    }

    private void send(Batch batch) {
        try {
            var level =
                    applied.get().record().map(record -> record.featureLevel()).orElse(1);
            appended = log.append(batch.nextNumber(), EntryCodec.mark(batch.nextEntry(), level))
                    .whenComplete((_, error) -> {
                        if (error != null) failed(batch, error);
                    });
        } catch (NotAppendedException _) {
            // of an upload the last piece is missing, so nothing of it is executed
            fail(Optional.of(batch), new NotLeaderException(), new NotLeaderException());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot append to the log", e);
            fail(Optional.of(batch), new CommitUnknownException("cannot append to the log"), new NotLeaderException());
        }
    }

    private void completed(Batch batch, long nowNanos) {
        var latencyNanos = batch.ageNanos(nowNanos);
        window.completed(latencyNanos);
        if (inFlight.isEmpty()) commitDelay.completed(batch.requests(), waiting.size(), latencyNanos, nowNanos);
    }

    private void failed(Batch batch, Throwable error) {
        LOG.log(Level.DEBUG, "an entry failed", error);
        fail(
                Optional.of(batch),
                new CommitUnknownException("leadership lost while committing log"),
                new NotLeaderException());
    }

    /// Gives up `only`, or all in flight, and refuses all that wait.
    private void fail(Optional<Batch> only, DatabaseException sent, DatabaseException unsent) {
        List<Batch> failed;
        List<NodeEntry> ended;
        List<Proposal> refused;
        lock.lock();
        try {
            if (only.isPresent() && !inFlight.contains(only.get())) return; // ended before
            failed = only.map(List::of).orElseGet(() -> List.copyOf(inFlight));
            inFlight.removeAll(failed);
            if (!failed.isEmpty()) givenUp = appended;
            ended = own.takeAwaited();
            refused = waiting.takeAll();
        } finally {
            lock.unlock();
        }
        failed.forEach(batch -> batch.fail(sent));
        ended.forEach(entry -> entry.outcome().completeExceptionally(unsent));
        refused.forEach(proposal -> proposal.outcome().completeExceptionally(unsent));
    }

    private <T> T locked(Supplier<T> read) {
        lock.lock();
        try {
            return read.get();
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable write) {
        lock.lock();
        try {
            write.run();
        } finally {
            lock.unlock();
        }
    }
}
