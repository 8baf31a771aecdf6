// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import java.util.List;
import java.util.function.Supplier;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Services;
import org.rqlite.api.Statement;
import org.rqlite.http.json.JsonWriter;
import org.rqlite.http.params.RequestFault;
import org.rqlite.http.params.StatementParser;
import org.rqlite.http.queue.Outcome;
import org.rqlite.http.queue.QueuedWrite;
import org.rqlite.http.queue.Work;
import org.rqlite.http.queue.WriteQueue;
import org.rqlite.security.Authorizer;
import org.rqlite.security.Caller;

/// `/db/execute` with `queue`: the write is answered once it is queued, or with `wait` once it is done.
final class QueueEndpoint {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int BAD_REQUEST = 400;

    private final WriteQueue queue;
    private final Supplier<Services> services;
    private final Authorizer authorizer;
    private final HttpCounters counters;

    QueueEndpoint(WriteQueue queue, Supplier<Services> services, Authorizer authorizer, HttpCounters counters) {
        this.authorizer = authorizer;
        this.queue = queue;
        this.services = services;
        this.counters = counters;
    }

    void execute(Exchange exchange) {
        var start = System.nanoTime();
        var parameters = exchange.parameters();
        if (!parameters.has("noleader")
                && services.get().cluster().awaitLeader(parameters.timeout()).isEmpty()) {
            counters.leaderNotFound();
            throw new RequestFault(503, "leader not found");
        }
        var waits = parameters.has("wait");
        var plain = Work.of(statements(exchange, waits), caller(exchange));
        var work = exchange.key().map(plain::with).orElse(plain);
        var deadline = start + parameters.timeout().toNanos();
        try {
            var write = put(exchange, work, deadline);
            var error = waits ? error(write, deadline) : "";
            exchange.json(json -> answer(exchange, json, error, write.sequence(), System.nanoTime() - start));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RequestFault(503, "this node is stopping");
        }
    }

    /// The leader takes the word of a voter, which might lead as well. So its clients share batches, and a password
    /// that changes meanwhile loses no write. Other nodes show the credentials of each client.
    private Caller caller(Exchange exchange) {
        return authorizer.isEnabled() && votes() ? Caller.Checked.ON_ARRIVAL : exchange.credentials();
    }

    private boolean votes() {
        var cluster = services.get().cluster();
        var self = cluster.self().id();
        try {
            return cluster.members().stream()
                    .anyMatch(member -> member.voter() && member.id().equals(self));
        } catch (NotOpenException _) { // nobody knows yet
            return false;
        }
    }

    // as in rqlite: what cannot be parsed is queued as nothing, only the empty array is refused
    private static List<Statement> statements(Exchange exchange, boolean waits) {
        var body = exchange.body();
        try {
            return StatementParser.parse(body, exchange.memory()::use);
        } catch (RequestFault e) {
            var refused = !waits && e.text().equals(StatementParser.NO_STATEMENTS);
            if (e.status() != BAD_REQUEST || refused) throw e;
            return List.of();
        }
    }

    private QueuedWrite put(Exchange exchange, Work work, long deadline) throws InterruptedException {
        var memory = exchange.memory().part(work.bytes());
        var queued = false;
        try {
            var write = queue.put(work, memory::close, deadline);
            queued = true;
            return write;
        } catch (OverloadedException e) {
            throw new RequestFault(503, String.valueOf(e.getMessage()));
        } finally {
            if (!queued) memory.close();
        }
    }

    /// Waits for a write.
    ///
    /// @return why it was not done; empty if it was
    private String error(QueuedWrite write, long deadline) throws InterruptedException {
        var outcome = write.await(deadline);
        queue.waited(outcome.isPresent());
        return switch (outcome.orElseThrow(() -> new RequestFault(408, "queue wait timeout"))) {
            case Outcome.Applied _ -> "";
            case Outcome.Dropped(var reason) -> reason;
            case Outcome.GivenUp(var reason) -> throw new RequestFault(503, reason);
        };
    }

    private static void answer(Exchange exchange, JsonWriter json, String error, long sequence, long elapsedNanos) {
        json.beginObject();
        json.name("results");
        json.beginArray();
        json.endArray();
        if (!error.isEmpty()) {
            json.name("error");
            json.value(error);
        }
        if (exchange.parameters().has("timings")) {
            json.name("time");
            json.value(elapsedNanos / NANOS_PER_SECOND);
        }
        json.name("sequence_number");
        json.value(sequence);
        json.endObject();
    }
}
