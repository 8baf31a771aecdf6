// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.rqlite.api.Request;
import org.rqlite.api.RunningRequests.Listing;
import org.rqlite.api.Served;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.Question;
import org.rqlite.store.peer.RequestHandle;

/// The requests that are running or waiting on this node. Any thread; does not block.
///
/// A request costs one insertion into a map and one removal. The limits on clients and on calls of other nodes bound
/// the size of the map.
public final class RequestRegistry {
    /// The error of a request that an operator has cancelled.
    public static final String BY_OPERATOR = "stopped: cancelled by an operator";

    private static final String BY_CLIENT = "stopped: cancelled by its client";

    static final int LISTED_MAX = 100; // so many fit into one message between nodes

    private final Greeting self;
    private final SlowLog slowLog;
    private final StatementTable statements = new StatementTable();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, TrackedRequest> requests = new ConcurrentHashMap<>();

    /// @param self this node
    /// @param slowLog hears of each request of this node's own clients that ends
    public RequestRegistry(Greeting self, SlowLog slowLog) {
        this.self = self;
        this.slowLog = slowLog;
    }

    /// Lists a request of this node's own client while it runs.
    Served run(Request request, Function<TrackedRequest, Served> work) {
        var tracked =
                new TrackedRequest(self, numbers.incrementAndGet(), request, new Cancellation(), System.nanoTime());
        requests.put(tracked.number(), tracked);
        try {
            return work.apply(tracked);
        } finally {
            requests.remove(tracked.number());
            slowLog.ended(tracked, System.nanoTime());
        }
    }

    /// Lists a request that another node has forwarded, under the id that it has there.
    ///
    /// @return to be run when the request has ended
    public Runnable add(Greeting from, Request request, RequestHandle handle) {
        var key = numbers.incrementAndGet();
        var named = handle.senderNumber() != 0; // not below feature level 4
        var number = named ? handle.senderNumber() : key;
        requests.put(
                key,
                new TrackedRequest(named ? from : self, number, request, handle.cancellation(), System.nanoTime()));
        return () -> requests.remove(key);
    }

    /// Lists a transaction until [#remove].
    public TrackedRequest add(Request first) {
        var tracked = new TrackedRequest(self, numbers.incrementAndGet(), first, new Cancellation(), System.nanoTime());
        requests.put(tracked.number(), tracked);
        return tracked;
    }

    /// A transaction has ended.
    public void remove(TrackedRequest transaction) {
        requests.remove(transaction.number());
    }

    /// Answers a question of this node or of another.
    public Answer answer(Question.OfRunning question) {
        return switch (question) {
            case Question.Running _ -> new Answer.Running(list());
            case Question.Cancel(var id) ->
                cancel(tracked -> tracked.id().equals(id), it -> it.cancelAsOperator(BY_OPERATOR));
            case Question.CancelOwn(var key) -> cancel(tracked -> tracked.has(key), it -> it.cancel(BY_CLIENT));
        };
    }

    StatementTable statements() {
        return statements;
    }

    String nodeId() {
        return self.member().id();
    }

    Listing list() {
        var all = List.copyOf(requests.values());
        var now = System.nanoTime();
        var oldest = all.stream()
                .sorted(Comparator.comparingLong(tracked -> -tracked.ageNanos(now)))
                .limit(LISTED_MAX)
                .map(tracked -> tracked.entry(now))
                .toList();
        return new Listing(nodeId(), all.size(), oldest);
    }

    private Answer.Cancelled cancel(Predicate<TrackedRequest> meant, Consumer<Cancellation> how) {
        var answer = new Answer.Cancelled(false, "");
        // a read that was sent again can be here twice for a moment
        for (var tracked : requests.values()) {
            if (!meant.test(tracked)) continue;
            how.accept(tracked.cancellation());
            answer = new Answer.Cancelled(true, tracked.forwardedTo()); // in this order: see Forwarding
        }
        return answer;
    }
}
