// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Peer;
import org.rqlite.api.Request;
import org.rqlite.api.Services;
import org.rqlite.http.params.RequestFault;

/// Sends a client to the leader, if it would rather go there itself than have its request passed on: the parameter
/// `redirect`.
final class Redirects {
    private static final String PARAMETER = "redirect";
    // means nothing without a zone, which only the client knows: such requests are passed on
    private static final String LINK_LOCAL = "://[fe80:";

    private final Supplier<Services> services;
    private final HttpCounters counters;

    Redirects(Supplier<Services> services, HttpCounters counters) {
        this.services = services;
        this.counters = counters;
    }

    /// Answers a request that the client wants to take to the leader itself.
    ///
    /// @return whether it was answered; if not, it is to be served here
    /// @throws RequestFault if nobody knows where the leader is
    boolean answers(Exchange exchange, Request request) {
        if (!exchange.parameters().has(PARAMETER) || !needsLeader(request)) return false;
        exchange.header(CommonHeaders.JSON);
        return answers(exchange);
    }

    /// The same for what only the leader can do. The caller has set the type of its answers.
    boolean answers(Exchange exchange) {
        if (!exchange.parameters().has(PARAMETER)) return false;
        var leader = services.get().cluster().awaitLeader(exchange.parameters().timeout());
        var self = services.get().cluster().self();
        if (leader.filter(peer -> peer.id().equals(self.id())).isPresent()) return false;
        if (leader.isEmpty()) {
            counters.leaderNotFound();
            throw RequestFault.ofServer("leader not found");
        }
        var api = leader.get().apiUrl(); // an embedded node may have none: the request is then passed on
        if (api.isEmpty() || api.contains(LINK_LOCAL)) return false;
        exchange.header(location(api, exchange.target()));
        exchange.empty(Status.MOVED_PERMANENTLY_301);
        return true;
    }

    private static Header location(String api, String target) {
        var location = HeaderValues.create(HeaderNames.LOCATION, api + target);
        try {
            location.validate();
        } catch (IllegalArgumentException _) {
            throw new RequestFault("control character in the URL: it must be percent-encoded");
        }
        return location;
    }

    /// The leader; empty if none is known, or it is this node.
    Optional<Peer> otherLeader() {
        var self = services.get().cluster().self().id();
        return services.get().cluster().leader().filter(peer -> !peer.id().equals(self));
    }

    /// The URL of the leader's API; empty if there is none that a client could use, or it is this node's.
    String leaderUrl() {
        return otherLeader()
                .map(Peer::apiUrl)
                .filter(api -> !api.contains(LINK_LOCAL))
                .orElse("");
    }

    /// Whether only the leader may serve it. A mixed request at level `none` that turns out to write is passed on.
    private boolean needsLeader(Request request) {
        return switch (request.kind()) {
            case EXECUTE -> true;
            case QUERY, REQUEST ->
                switch (request.read().level()) {
                    case NONE -> false;
                    case AUTO -> services.get().cluster().self().voter();
                    case WEAK, LINEARIZABLE, STRONG -> true;
                };
        };
    }
}
