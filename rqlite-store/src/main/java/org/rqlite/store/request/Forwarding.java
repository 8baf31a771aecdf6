// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.Origin;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Peer;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.store.peer.Outbound;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.wait.Polling;

/// Serves requests that need the leader: here if this node leads, else at the node that does. Any thread; blocks.
///
/// A request that certainly did nothing yet may go to the next leader (S9). One whose fate is unknown is sent
/// again only if it only reads or has a key, so a write that has none is forwarded under a key of this node (R2).
public final class Forwarding {
    /// The feature level from which nodes tell each other of origins, firm timeouts, running requests, exact
    /// requests and keys.
    static final int TRACKING_LEVEL = 4;

    private static final System.Logger LOG = System.getLogger(Forwarding.class.getName());
    private static final Duration GRACE = Duration.ofMillis(500); // so that the leader's own word on a timeout arrives
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration LEVEL_WAIT = Duration.ofSeconds(2); // a new cluster takes a moment to raise it
    private static final Duration READ_MAX = Duration.ofHours(1); // a connection whose other end dies is noticed before

    private final LeaderSearch search;
    private final PeerClient client;
    private final ForwardCounters counters;
    private final IntSupplier featureLevel;
    private final LongSupplier index;
    private final NodeKeys keys = new NodeKeys();

    /// Serves requests of one node.
    ///
    /// @param search finds the leader
    /// @param client reaches the leader
    /// @param counters of what is forwarded
    /// @param featureLevel of the cluster
    /// @param index of the last entry that this node has applied, counted from 1
    public Forwarding(
            LeaderSearch search,
            PeerClient client,
            ForwardCounters counters,
            IntSupplier featureLevel,
            LongSupplier index) {
        this.index = index;
        this.search = search;
        this.client = client;
        this.counters = counters;
        this.featureLevel = featureLevel;
    }

    /// Runs a request on this node.
    @FunctionalInterface
    public interface Here {
        /// Runs it.
        ///
        /// @param request as given, less time
        /// @param results takes the results
        /// @return as [org.rqlite.api.Database#run]
        /// @throws NotLeaderException if this node does not lead any more; nothing was appended
        /// @throws NotReadyException if this node cannot serve yet; nothing was appended
        Served run(Request request, ResultSink results);
    }

    /// Serves a request at the leader, wherever that is.
    ///
    /// @param tracked a request that the gate has let pass
    /// @param repeatable whether it only reads
    /// @param here how this node serves it if it leads
    /// @param results takes the results
    /// @return with the leader's address if that is another node
    /// @throws LeaderNotFoundException if no leader was found in time; nothing was done
    /// @throws CommitUnknownException if the leader went silent after it had got the request, and no other could
    ///     tell the outcome in time
    /// @throws DatabaseException as the leader said
    Served run(TrackedRequest tracked, boolean repeatable, Here here, ResultSink results) {
        var request = tracked.request();
        if (request.exact().isPresent() || (!repeatable && request.key().isPresent())) requireLevel(request.timeout());
        var attempts = new Attempts(tracked, repeatable, here, new WatchedSink(results));
        try {
            return attempts.run();
        } finally {
            if (attempts.own != null) keys.give(attempts.own);
        }
    }

    /// Has one node serve a call of its transaction, with one attempt.
    ///
    /// @throws LeaderNotFoundException if that node does not answer
    Served runAt(Peer home, TrackedRequest tracked, ResultSink results) {
        requireLevel(tracked.request().timeout());
        return new Attempts(tracked, true, (_, _) -> Served.LOCALLY, new WatchedSink(results)).runAt(home);
    }

    /// As [org.rqlite.api.Database#keyIndex].
    OptionalLong keyIndex() {
        return hasLevel() ? OptionalLong.of(index.getAsLong()) : OptionalLong.empty();
    }

    private boolean hasLevel() {
        return featureLevel.getAsInt() >= TRACKING_LEVEL;
    }

    /// Returns if all members know keys and the exact form (R3).
    ///
    /// @throws DatabaseException if they do not
    public void requireLevel(Duration timeout) {
        if (hasLevel()) return;
        var _ = search.run(timeout, () -> false, () -> true, _ -> true);
        if (Polling.until(this::hasLevel, LEVEL_WAIT)) return;
        throw new OverloadedException(
                ErrorCode.UPGRADING,
                "/db/statements and Idempotency-Key are not available until all nodes of the"
                        + " cluster have this version: finish the upgrade; nothing was done");
    }

    /// The attempts to serve one request. Its caller's thread only.
    private final class Attempts {
        private final TrackedRequest tracked;
        private final boolean repeatable;
        private final Here here;
        private final WatchedSink results;
        private final long startNanos = System.nanoTime();
        private Request request;
        private @Nullable IdempotencyKey own; // the key that this node has given it
        private boolean forwarded;
        private @Nullable CommitUnknownException unknown; // of the first attempt that may have been carried out

        Attempts(TrackedRequest tracked, boolean repeatable, Here here, WatchedSink results) {
            this.tracked = tracked;
            this.repeatable = repeatable;
            this.here = here;
            this.results = results;
            request = tracked.request();
        }

        Served run() {
            while (true) {
                try {
                    var served = search.run(left(), results::isUsed, this::runHere, this::runAt);
                    return own == null ? served : new Served(served.raftIndex(), served.servedBy());
                } catch (DatabaseException e) {
                    if (isOutcome(e)) throw e;
                    if (unknown == null && e instanceof CommitUnknownException first) unknown = first;
                    if (!mayGoOn(e)) throw unknown == null ? e : unknown;
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }

        /// Whether the fault tells what became of the request, and not only of one attempt.
        private static boolean isOutcome(DatabaseException fault) {
            return fault.code() == ErrorCode.CARRIED_OUT || fault.code().endsTransaction();
        }

        private boolean mayGoOn(DatabaseException fault) {
            if (repeatable || !forwarded || request.key().isEmpty() || results.isUsed()) return false;
            if (System.nanoTime() - startNanos >= request.timeout().toNanos() - PAUSE.toNanos()) return false;
            if (Thread.currentThread().isInterrupted()) return false;
            if (fault instanceof CommitUnknownException) return true;
            if (own == null) return false; // the client can ask another node, which may find a leader sooner
            if (unknown != null) return fault instanceof LeaderNotFoundException || fault instanceof NotReadyException;
            if (!(fault instanceof RefusedException refusal)
                    || refusal.expiredAt().isEmpty()) return false;
            use(own.next(refusal.expiredAt().getAsLong())); // this node is far behind, and nothing has run
            return true;
        }

        private void use(IdempotencyKey key) {
            own = key;
            request = request.with(key);
        }

        private Served runHere() {
            tracked.requireNotCancelled();
            results.from("");
            return here.run(rest(true), results);
        }

        private Served runAt(Peer leader) {
            var tracking = hasLevel();
            // a key of this node could not tell of a commit that the client has sent before
            if (tracking
                    && !repeatable
                    && request.key().isEmpty()
                    && request.call().isEmpty()) use(keys.take(index.getAsLong()));
            forwarded = true;
            // set before the check: whoever cancels the request is either seen here or sees where it goes
            tracked.forwardedTo(leader.id());
            try {
                tracked.requireNotCancelled();
                var rest = rest(tracking);
                // the leader answers a long write after its timeout, so the wait goes on while this node follows it
                var timeout = repeatable ? READ_MAX : rest.timeout().plus(GRACE);
                var outbound =
                        new Outbound(rest, tracking ? tracked.number() : 0, timeout, () -> search.follows(leader));
                return forward(leader, outbound, repeatable, results);
            } catch (NotOpenException e) { // that node is stopping, and another will lead
                throw results.isUsed() ? e : new LeaderNotFoundException();
            } finally {
                tracked.forwardedTo("");
            }
        }

        private Duration left() {
            return Duration.ofNanos(
                    Math.max(1_000_000, request.timeout().toNanos() - (System.nanoTime() - startNanos)));
        }

        /// The request with the time that is left.
        ///
        /// @param tracking whether its receiver knows origins and firm timeouts
        private Request rest(boolean tracking) {
            return new Request(
                    request.kind(),
                    request.statements(),
                    request.transaction(),
                    request.read(),
                    request.dbTimeout(),
                    left(),
                    request.qualified(),
                    tracking && request.firmTimeout(),
                    tracking ? request.origin() : Origin.UNKNOWN,
                    request.exact(),
                    tracking ? request.key() : Optional.empty());
        }
    }

    private Served forward(Peer leader, Outbound outbound, boolean repeatable, WatchedSink results) {
        var request = outbound.request();
        results.from(leader.raftAddress());
        counters.sent(request.kind());
        var begun = System.nanoTime();
        try {
            var served = client.forward(leader.raftAddress(), outbound, results).by(leader.raftAddress());
            counters.answered(System.nanoTime() - begun);
            return served;
        } catch (PeerException e) {
            counters.failed(request.kind());
            throw switch (e.kind()) {
                case UNREACHABLE, TIMEOUT -> new LeaderNotFoundException();
                case REFUSED ->
                    e.isStopping()
                            ? new LeaderNotFoundException()
                            : new OverloadedException("the leader refused the request: " + e.getMessage());
                case UNKNOWN_FATE -> repeatable ? new LeaderNotFoundException() : unknown(e);
                case NOT_A_NODE, OTHER_PROTOCOL, OTHER_CLUSTER -> {
                    LOG.log(Level.WARNING, () -> "cannot forward to the leader: " + e.getMessage());
                    yield new LeaderNotFoundException();
                }
            };
        }
    }

    private static CommitUnknownException unknown(PeerException e) {
        return new CommitUnknownException(
                "the leader did not answer, the request may have been carried out: " + e.getMessage());
    }
}
