// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rqlite.store.LogPosition;
import org.rqlite.store.StoreException;
import org.rqlite.store.inspect.ListedEntry;
import org.rqlite.store.inspect.LogListing;

/// What a recovery does with a log.
///
/// @param lastIndex of the log, counted from 1
/// @param skipped the requests to leave out
record ReplayPlan(long lastIndex, Map<LogPosition, ListedEntry.Request> skipped) {
    private static final int CHOICES_MAX = 20;

    /// Reads the log, and finds the requests that the operator named.
    ///
    /// @throws StoreException if a position does not name exactly one request that is still to be applied
    static ReplayPlan of(LogListing log, List<LogPosition> skips) throws IOException {
        var indexes = skips.stream().map(LogPosition::index).collect(Collectors.toSet());
        var named = new HashMap<Long, ListedEntry>();
        var last = new AtomicLong();
        log.read(entry -> {
            last.set(entry.index());
            if (indexes.contains(entry.index())) named.put(entry.index(), entry);
        });
        var skipped = new LinkedHashMap<LogPosition, ListedEntry.Request>();
        for (var skip : skips) {
            if (skip.index() <= log.snapshotIndex()) {
                throw refusal(
                        skip,
                        "the snapshot already contains the entries up to %d, so this node does not apply it again"
                                .formatted(log.snapshotIndex()));
            }
            var request = request(skip, named.get(skip.index()), last.get());
            skipped.put(request.position(), request);
        }
        return new ReplayPlan(last.get(), skipped);
    }

    private static ListedEntry.Request request(LogPosition skip, @Nullable ListedEntry entry, long lastIndex) {
        if (entry == null) throw refusal(skip, "the log has no such entry, its last one is " + lastIndex);
        var requests = entry.requests();
        if (requests.isEmpty()) {
            throw refusal(skip, "the entry is not a request (%s: %s)".formatted(entry.kind(), entry.description()));
        }
        if (skip.request() > requests.size()) {
            throw refusal(
                    skip,
                    "the last request of the entry is " + requests.getLast().position());
        }
        // the others are writes of other clients (A16)
        if (skip.request() == 0 && requests.size() > 1) throw refusal(skip, choices(entry));
        return requests.get(Math.max(0, skip.request() - 1));
    }

    private static String choices(ListedEntry entry) {
        var text = new StringBuilder("the entry holds %d requests, so name the one to skip:"
                .formatted(entry.requests().size()));
        entry.requests().stream()
                .limit(CHOICES_MAX)
                .forEach(request -> text.append("\n  " + request.position() + "  " + request.summary()));
        if (entry.requests().size() > CHOICES_MAX) text.append("\n  ... \"rqlited log\" lists them all");
        return text.toString();
    }

    private static StoreException refusal(LogPosition skip, String why) {
        return new StoreException("cannot skip " + skip + ": " + why);
    }
}
