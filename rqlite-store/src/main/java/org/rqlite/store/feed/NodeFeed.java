// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.feed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.rqlite.api.Change;
import org.rqlite.api.Feed;
import org.rqlite.api.FeedMessage;
import org.rqlite.api.FeedPosition;
import org.rqlite.api.Feeds;
import org.rqlite.api.OverloadedException;
import org.rqlite.store.KeptChanges;

/// One client's way through the change files. It holds no queue: a slow client only falls behind.
final class NodeFeed implements Feed {
    private static final int LARGE_PART_BYTES = 64 << 10;
    private static final Duration LARGE_PART_WAIT = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofSeconds(1); // at the node, while nothing is applied

    private final NodeFeeds feeds;
    private final Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean rowIdsOnly;
    private final KeptChanges kept;
    private final FeedPosition start;
    private long index; // all up to it is told
    private boolean begun;
    private boolean withinEntry; // a part of it was told
    private boolean holdsLargePart; // until the client asks for the next message
    private Optional<FeedMessage> reset = Optional.empty();
    private boolean closed;

    NodeFeed(NodeFeeds feeds, Feeds.Subscription subscription, FeedPosition start) {
        this.feeds = feeds;
        this.start = start;
        tables.addAll(subscription.tables());
        rowIdsOnly = subscription.rowIdsOnly();
        index = start.index();
        kept = feeds.parts().folder().read(index, this::reserve);
    }

    @Override
    public FeedMessage next(Duration wait) throws InterruptedException {
        var deadline = System.nanoTime() + wait.toNanos();
        while (begun) {
            if (Thread.interrupted()) throw new InterruptedException();
            feeds.requireLeader();
            release();
            var message = isReset() ? reset : read(deadline);
            // asked again, because what was just read may lie behind a load
            if (isReset()) return reset.orElseThrow();
            if (message.isPresent()) return message.get();
            if (!withinEntry && System.nanoTime() - deadline >= 0) break;
        }
        begun = true;
        return new FeedMessage.Progress(position(index));
    }

    private boolean isReset() {
        var state = feeds.parts().folder().state();
        if (!state.hasFeed()) reset("the change feed was switched off");
        else if (state.feedAfter() > start.index())
            reset("the database was replaced, or capture was interrupted, before position "
                    + position(state.feedAfter()).text());
        return reset.isPresent();
    }

    private void reset(String why) {
        reset = Optional.of(new FeedMessage.Reset(why));
    }

    private Optional<FeedMessage> read(long deadline) {
        switch (kept.next()) {
            case KeptChanges.Part part -> {
                return message(part);
            }
            case KeptChanges.Gap(var first, var last) ->
                reset("changes " + first + " to " + last + " were dropped before this feed had read them");
            case KeptChanges.End(var end) -> {
                index = end;
                var left = Math.min(deadline - System.nanoTime(), LOOK.toNanos());
                if (left > 0) feeds.parts().raft().awaitApplied(end, Duration.ofNanos(left)); // it counts from 0
            }
        }
        return Optional.empty();
    }

    private Optional<FeedMessage> message(KeptChanges.Part part) {
        var changes = new ArrayList<Change>(part.changes().size());
        for (var change : part.changes()) {
            if (!(change instanceof Change.OfRow row)) changes.add(change);
            else if (tables.isEmpty() || tables.contains(row.table()))
                changes.add(rowIdsOnly ? row.withoutValues() : row);
        }
        if (!part.more()) index = part.index();
        if (changes.isEmpty() && (part.more() || !withinEntry)) return Optional.empty();
        withinEntry = part.more();
        return Optional.of(new FeedMessage.Changed(position(part.index()), part.timeMillis(), changes, part.more()));
    }

    private FeedPosition position(long at) {
        return new FeedPosition(start.cluster(), at);
    }

    private void reserve(int bytes) {
        if (bytes < LARGE_PART_BYTES) return;
        try {
            holdsLargePart = feeds.largeParts().tryAcquire(LARGE_PART_WAIT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (!holdsLargePart)
            throw new OverloadedException(
                    "too many change feeds are reading large rows: try again, or ask another node");
    }

    private void release() {
        if (holdsLargePart) feeds.largeParts().release();
        holdsLargePart = false;
    }

    @Override
    public void close() {
        if (closed) return;
        closed = true;
        release();
        kept.close();
        feeds.ended();
    }
}
