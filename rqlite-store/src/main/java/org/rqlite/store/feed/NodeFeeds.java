// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.feed;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import org.rqlite.api.Feed;
import org.rqlite.api.FeedPosition;
import org.rqlite.api.FeedRefusedException;
import org.rqlite.api.Feeds;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.change.ChangeFolder;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.wait.Polling;

/// Opens the feeds of one node, and bounds what they take together (I9).
public final class NodeFeeds implements Feeds, AutoCloseable {
    private static final int FEEDS_MAX = 256;
    private static final Duration LEADERLESS_MAX = Duration.ofSeconds(10);
    private static final long MEMORY_PER_LARGE_PART = 256 << 20; // one takes up to 40 MB with its copies

    private final Parts parts;
    private final Semaphore places = new Semaphore(FEEDS_MAX);
    private final Semaphore largeParts;
    private volatile long ledNanos = System.nanoTime() - LEADERLESS_MAX.toNanos(); // when a leader was known last
    private volatile boolean closed;

    /// What feeds need.
    ///
    /// @param queries answers a read and tells its position
    public record Parts(
            RaftNode raft,
            ChangeFolder folder,
            StoreConfig config,
            BiFunction<Request, ResultSink, FeedPosition> queries) {}

    public NodeFeeds(Parts parts, Metrics metrics) {
        this.parts = parts;
        largeParts = new Semaphore(
                Math.clamp(parts.config().host().memoryBytes() / MEMORY_PER_LARGE_PART, 1, FEEDS_MAX), true);
        metrics.level(
                Metric.of("rqlite_changes_feeds", "Change feeds that are open."),
                () -> FEEDS_MAX - places.availablePermits());
        metrics.level(
                Metric.of("rqlite_changes_size_bytes", "Size of the change files.")
                        .inRqlite("cdc.service.fifo_size"),
                parts.folder()::bytes);
        metrics.total(
                Metric.of(
                        "rqlite_changes_dropped_files_total",
                        "Change files that were deleted before the webhook had confirmed them."),
                parts.folder()::dropped);
    }

    /// Called often.
    public void look() {
        if (places.availablePermits() < FEEDS_MAX) lookForLeader();
    }

    // a learner never forgets its last leader, so the last contact counts
    private void lookForLeader() {
        var raft = parts.raft();
        if (raft.servingLeader().isEmpty()) return;
        var silence = raft.isLeader() ? Optional.of(Duration.ZERO) : raft.view().sinceContact();
        silence.ifPresent(time -> ledNanos = System.nanoTime() - time.toNanos());
    }

    @Override
    public Feed follow(Subscription subscription) {
        if (!places.tryAcquire())
            throw new OverloadedException(
                    "too many change feeds on this node, at most " + FEEDS_MAX + ": ask another node");
        try {
            return new NodeFeed(this, subscription, start(subscription));
        } catch (RuntimeException e) {
            places.release();
            throw e;
        }
    }

    private FeedPosition start(Subscription subscription) {
        var deadline = System.nanoTime() + subscription.timeout().toNanos();
        var folder = parts.folder();
        requireFeed(subscription.timeout());
        var asked = subscription.after().orElseGet(() -> position(folder.applied()));
        var own = position(asked.index());
        var isOurs = asked.cluster().isEmpty() || asked.equals(own);
        if (isOurs && !parts.raft().awaitApplied(asked.index() - 1, Polling.left(deadline)))
            throw FeedRefusedException.ahead(asked, position(folder.applied()));
        var oldest = Math.max(folder.state().feedAfter(), folder.oldest());
        if (!isOurs || asked.index() < oldest) throw FeedRefusedException.gone(asked, position(oldest));
        return own;
    }

    @Override
    public FeedPosition query(Request request, ResultSink results) {
        requireFeed(request.timeout());
        return parts.queries().apply(request, results);
    }

    // a node that has just started may not have applied its own wish yet
    private void requireFeed(Duration timeout) {
        lookForLeader();
        requireLeader();
        var patience = parts.config().capture().wish().keep().isZero()
                ? Duration.ZERO
                : Collections.min(List.of(timeout, LEADERLESS_MAX));
        if (!Polling.until(() -> parts.folder().state().hasFeed(), patience)) throw FeedRefusedException.off();
    }

    /// A node that is cut off ends its feeds, so that their clients go on elsewhere.
    void requireLeader() {
        if (closed || parts.raft().isHalted()) throw new NotOpenException();
        if (System.nanoTime() - ledNanos >= LEADERLESS_MAX.toNanos()) throw new LeaderNotFoundException();
    }

    private FeedPosition position(long index) {
        return FeedPosition.of(
                parts.raft()
                        .applied()
                        .record()
                        .orElseThrow(NotReadyException::new)
                        .clusterId(),
                index);
    }

    Parts parts() {
        return parts;
    }

    Semaphore largeParts() {
        return largeParts;
    }

    void ended() {
        places.release();
    }

    /// Makes all feeds end within a second.
    @Override
    public void close() {
        closed = true;
    }
}
