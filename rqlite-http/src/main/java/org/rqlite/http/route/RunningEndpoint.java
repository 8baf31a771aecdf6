// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Status;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.RunningRequests.Entry;
import org.rqlite.api.RunningRequests.Listing;
import org.rqlite.api.Services;
import org.rqlite.api.StatementStatistics;
import org.rqlite.http.json.DiagnosticJson;
import org.rqlite.http.params.RequestFault;

/// `/db/running` lists the requests that are running or waiting, and `/db/running/ID` cancels one. `/db/stats` sums
/// up those that have ended.
final class RunningEndpoint {
    static final String PATH = "/db/running";

    private final Supplier<Services> services;

    RunningEndpoint(Supplier<Services> services) {
        this.services = services;
    }

    void list(Exchange exchange) {
        var running = services.get().running();
        var parameters = exchange.parameters();
        try {
            var listing = parameters.has("leader") ? running.atLeader(parameters.timeout()) : running.here();
            exchange.json(json -> DiagnosticJson.write(section(listing), json));
        } catch (DatabaseException e) {
            throw fault(e, "list");
        }
    }

    void statistics(Exchange exchange) {
        var statistics = services.get().running().statistics();
        var entries = statistics.entries().stream().map(RunningEndpoint::totals).toList();
        var section = Diagnostic.section(
                Map.of("evicted", Diagnostic.of(statistics.evicted()), "statements", new Diagnostic.Items(entries)));
        exchange.json(json -> DiagnosticJson.write(section, json));
    }

    private static Diagnostic totals(StatementStatistics.Entry entry) {
        return Diagnostic.section(Map.of(
                "sql", Diagnostic.of(entry.sql()),
                "calls", Diagnostic.of(entry.calls()),
                "errors", Diagnostic.of(entry.errors()),
                "rows", Diagnostic.of(entry.rows()),
                "total_time", seconds(entry.total()),
                "max_time", seconds(entry.max())));
    }

    private static Diagnostic seconds(Duration time) {
        return new Diagnostic.Measure(time.toNanos() / 1e9);
    }

    /// Answers 202, not 200: the request was only asked to stop, and a write that is in the log goes on.
    void cancel(Exchange exchange) {
        try {
            if (!services.get()
                    .running()
                    .cancel(id(exchange), exchange.parameters().timeout())) {
                throw new RequestFault(404, "no such request: it may have ended, see GET " + PATH);
            }
        } catch (DatabaseException e) {
            throw fault(e, "cancel");
        }
        exchange.empty(Status.ACCEPTED_202);
    }

    /// The same for the request of this client that has the same key.
    void cancelOwn(Exchange exchange) {
        var key = exchange.key()
                .orElseThrow(() ->
                        new RequestFault("give the Idempotency-Key of the request to cancel, as NAME.NUMBER.SINCE"));
        try {
            if (!services.get().running().cancel(key, exchange.parameters().timeout()))
                throw new RequestFault(404, "no request with this key is running on this node");
        } catch (DatabaseException e) {
            throw fault(e, "cancel");
        }
        exchange.empty(Status.ACCEPTED_202);
    }

    private static String id(Exchange exchange) {
        var escaped = exchange.path().substring(PATH.length() + 1);
        try {
            return URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new RequestFault("invalid URL escape in the id of the request");
        }
    }

    private static RequestFault fault(DatabaseException fault, String what) {
        Access.checkLeader(fault, what);
        return new RequestFault(503, String.valueOf(fault.getMessage()));
    }

    private static Diagnostic section(Listing listing) {
        var requests = listing.oldest().stream().map(RunningEndpoint::section).toList();
        return Diagnostic.section(Map.of(
                "node", Diagnostic.of(listing.node()),
                "total", Diagnostic.of(listing.total()),
                "requests", new Diagnostic.Items(requests)));
    }

    private static Diagnostic section(Entry entry) {
        var facts = new HashMap<String, Diagnostic>(Map.of(
                "id", Diagnostic.of(entry.id()),
                "kind", Diagnostic.of(entry.kind().name().toLowerCase(Locale.ROOT)),
                "sql", Diagnostic.of(entry.sql()),
                "statements", Diagnostic.of(entry.statements()),
                "user", Diagnostic.of(entry.origin().user()),
                "client", Diagnostic.of(entry.origin().client()),
                "age", new Diagnostic.Measure(entry.age().toMillis() / 1000.0)));
        if (!entry.forwardedTo().isEmpty()) facts.put("forwarded_to", Diagnostic.of(entry.forwardedTo()));
        if (!entry.transaction().isEmpty()) facts.put("transaction", Diagnostic.of(entry.transaction()));
        return Diagnostic.section(facts);
    }
}
