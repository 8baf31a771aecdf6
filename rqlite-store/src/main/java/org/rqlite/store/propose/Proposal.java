// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.EncodedRequest;
import org.rqlite.engine.log.LoggedKey;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sqlite.Cancellation;

/// One request on its way into the log.
public final class Proposal {
    private static final long SLACK_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Duration TIMEOUT_MAX = Duration.ofDays(10_000); // more would overflow as nanoseconds

    private final EncodedRequest request;
    private final Optional<Subject> subject;
    private final Commit commit;
    private final long timeoutNanos;
    private final CompletableFuture<Committed> outcome = new CompletableFuture<>();
    private long deadlineNanos; // guarded by the proposer's lock

    /// What is needed to draft a client's request, and to stop it.
    ///
    /// @param logged the request without its time and seed
    /// @param readsOnly whether it is a read at level `strong`
    /// @param needsDraft asked when the request is next in line
    /// @param dbTimeout as the client gave it; zero for none
    /// @param firmTimeout whether the time for which the request runs counts towards its timeout
    public record Subject(
            LoggedRequest logged,
            boolean readsOnly,
            BooleanSupplier needsDraft,
            Duration dbTimeout,
            boolean firmTimeout,
            Cancellation cancellation) {}

    /// Whether a request commits a transaction that holds the reservation, and so is never parked.
    public enum Commit {
        /// It does not.
        NO,
        /// It does, and may share its entry.
        SHARED,
        /// It does, and may change the schema by which the requests behind it are judged (S16).
        ALONE
    }

    private Proposal(EncodedRequest request, Duration timeout, Optional<Subject> subject, Commit commit) {
        this.commit = commit;
        this.request = request;
        this.subject = subject;
        timeoutNanos = (timeout.compareTo(TIMEOUT_MAX) < 0 ? timeout : TIMEOUT_MAX).toNanos();
        deadlineNanos = System.nanoTime() + timeoutNanos;
    }

    /// A request that needs no draft and begins to wait now.
    ///
    /// @param timeout longest wait for the outcome; positive
    public static Proposal of(EncodedRequest request, Duration timeout) {
        return new Proposal(request, timeout, Optional.empty(), Commit.NO);
    }

    /// A transaction that was drafted and begins to wait now.
    public static Proposal of(EncodedRequest request, Duration timeout, Commit commit) {
        return new Proposal(request, timeout, Optional.empty(), commit);
    }

    /// A client's request that begins to wait now.
    ///
    /// @param timeout longest wait for the outcome; positive
    public static Proposal of(EncodedRequest request, Duration timeout, Subject subject) {
        return new Proposal(request, timeout, Optional.of(subject), Commit.NO);
    }

    /// The request, stamped when it gets its place.
    public EncodedRequest request() {
        return request;
    }

    /// Present for every proposal that may be drafted.
    public Optional<Subject> subject() {
        return subject;
    }

    /// Completed with the result after COMMIT here (I4), with a [org.rqlite.api.DatabaseException] that says what is
    /// certain, or with an [OutOfBudgetException].
    public CompletableFuture<Committed> outcome() {
        return outcome;
    }

    /// Why nobody wants the request to run any more. Any thread.
    public Optional<String> cancelled() {
        var reason = subject.flatMap(known -> known.cancellation().reason());
        return reason.isEmpty() && outcome.isDone() ? Optional.of("stopped: it is no longer awaited") : reason;
    }

    /// Tells the client of a request that was taken out of the queue, cancelled or late.
    ///
    /// @param wasRunning whether it was being drafted
    /// @param reserved whether a transaction has the reservation
    void end(boolean wasRunning, boolean reserved) {
        var holder = reserved ? ": a transaction holds the database, see /db/running at the leader" : "";
        var late = "stopped: the request was still running when its timeout passed";
        var why = wasRunning ? cancelled().or(() -> Optional.of(late)) : cancelled();
        outcome.completeExceptionally(
                why.isPresent()
                        ? new TransactionFailedException(ErrorCode.STOPPED, 0, why.get() + DraftLoop.NOTHING_WRITTEN)
                        : new OverloadedException("timed out waiting to append to the log" + holder));
    }

    Optional<LoggedKey> key() {
        return subject.flatMap(known -> known.logged().key());
    }

    boolean needsDraft() {
        return commit == Commit.ALONE
                || (subject.isPresent() && subject.get().needsDraft().getAsBoolean());
    }

    boolean commits() {
        return commit != Commit.NO;
    }

    boolean isFirm() {
        return subject.isEmpty() || subject.get().firmTimeout();
    }

    boolean isOver(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    /// The request has run for so long in a draft, and will take about as long again when it is applied.
    void drafted(long nanos) {
        deadlineNanos += 2 * nanos;
    }

    /// The request is running now, in a draft or from the log, which only a firm timeout counts.
    void running(long nowNanos) {
        var least = nowNanos + Math.min(timeoutNanos, SLACK_NANOS);
        if (!isFirm() && least - deadlineNanos > 0) deadlineNanos = least;
    }
}
