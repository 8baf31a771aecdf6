// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.http.params.RequestFault;
import org.rqlite.security.Authorizer;
import org.rqlite.security.Credentials;
import org.rqlite.security.Permission;
import org.rqlite.security.TooManyGuessesException;

/// Which permission each endpoint asks for. A request is judged by its head alone (H13).
final class Access {
    private static final int UNAUTHORIZED = 401;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Set<Endpoint> OF_JSON = Set.of(
            Endpoint.EXECUTE,
            Endpoint.QUERY,
            Endpoint.REQUEST,
            Endpoint.STATEMENTS,
            Endpoint.TX,
            Endpoint.SQL,
            Endpoint.RUNNING,
            Endpoint.STATS,
            Endpoint.STATUS,
            Endpoint.NODES,
            Endpoint.LEADER,
            Endpoint.VARIABLES,
            Endpoint.VERIFY,
            Endpoint.OPENAPI);

    private final Authorizer authorizer;
    private final Counter allowed;
    private final Counter refused;

    Access(Authorizer authorizer, Metrics metrics) {
        var judged = Metric.of("rqlite_http_auth_total", "Requests that need a permission.");
        this.authorizer = authorizer;
        this.allowed = metrics.counter(judged.with("outcome", "ok").inRqlite("http.auth_ok"));
        this.refused = metrics.counter(judged.with("outcome", "fail").inRqlite("http.auth_fail"));
    }

    /// Whether a request is to be served; if not, it has been answered.
    boolean admits(Exchange exchange, Endpoint endpoint, Credentials credentials) {
        if (suffice(Set.of(), endpoint, exchange)) return true;
        if (allows(exchange, endpoint, credentials)) {
            allowed.increment();
            return true;
        }
        refused.increment();
        if (OF_JSON.contains(endpoint)) exchange.header(CommonHeaders.JSON);
        if (endpoint == Endpoint.LICENSES) exchange.header(CommonHeaders.TEXT);
        exchange.empty(Status.UNAUTHORIZED_401);
        return false;
    }

    /// Whether the client of a request that was admitted may write as well.
    boolean mayWrite(Exchange exchange) {
        return allows(exchange, Endpoint.REQUEST, exchange.credentials());
    }

    /// Tells whether a request that never ends is still allowed. It is judged again after each change of the
    /// users.
    BooleanSupplier staysAllowed(Exchange exchange, Endpoint endpoint) {
        if (!authorizer.isEnabled()) return () -> true;
        var judged = new AtomicReference<>(new Object());
        return () -> {
            var version = authorizer.version();
            try {
                return version.equals(judged.getAndSet(version))
                        || authorizer.allows(
                                exchange.credentials(),
                                exchange.clientAddress(),
                                granted -> suffice(granted, endpoint, exchange));
            } catch (TooManyGuessesException | OverloadedException _) {
                return false; // the client is told why when it connects again
            }
        };
    }

    /// Everything that a client with these credentials may do.
    List<Permission> permissions(Exchange exchange, Credentials credentials) {
        return Stream.of(Permission.values())
                .filter(one -> allows(exchange, credentials, granted -> granted.contains(one)))
                .toList();
    }

    private boolean allows(Exchange exchange, Endpoint endpoint, Credentials credentials) {
        return allows(exchange, credentials, granted -> suffice(granted, endpoint, exchange));
    }

    private boolean allows(Exchange exchange, Credentials credentials, Predicate<Set<Permission>> suffices) {
        try {
            return !authorizer.isEnabled() || authorizer.allows(credentials, exchange.clientAddress(), suffices);
        } catch (TooManyGuessesException e) {
            refused.increment();
            exchange.header(HeaderValues.create(HeaderNames.RETRY_AFTER, e.seconds()));
            throw new RequestFault(TOO_MANY_REQUESTS, String.valueOf(e.getMessage()));
        } catch (OverloadedException e) {
            throw new RequestFault(503, String.valueOf(e.getMessage()));
        }
    }

    private static boolean suffice(Set<Permission> granted, Endpoint endpoint, Exchange exchange) {
        return switch (endpoint) {
            case EXECUTE -> granted.contains(Permission.EXECUTE);
            case QUERY, STATEMENTS, TX, SQL, CHANGES -> granted.contains(Permission.QUERY);
            case REQUEST -> granted.contains(Permission.EXECUTE) && granted.contains(Permission.QUERY);
            case BACKUP -> granted.contains(Permission.BACKUP);
            case LOAD, BOOT -> granted.contains(Permission.LOAD);
            case STATUS -> granted.contains(Permission.STATUS) || asksWhereToJoin(granted, exchange);
            case NODES, LICENSES, VARIABLES, PROFILE, METRICS, OPENAPI -> granted.contains(Permission.STATUS);
            case RUNNING, STATS -> granted.containsAll(Permission.LISTING);
            case CANCEL -> granted.containsAll(Permission.CANCELLING);
            case READYZ -> granted.contains(Permission.READY);
            case REMOVE -> granted.contains(Permission.REMOVE);
            case LEADER -> granted.contains(Permission.LEADER_OPS);
            case SNAPSHOT, REAP -> granted.contains(Permission.SNAPSHOT);
            case VERIFY -> granted.contains(exchange.isPost() ? Permission.SNAPSHOT : Permission.STATUS);
            case CONSOLE ->
                granted.contains(Permission.UI)
                        && (granted.contains(Permission.STATUS)
                                || !exchange.path().equals(ConsoleEndpoint.CLUSTER));
            case ROOT, CONSOLE_REDIRECT, OTHER -> true;
        };
    }

    // all that a node needs which joins by the URL of this API (A10)
    private static boolean asksWhereToJoin(Set<Permission> granted, Exchange exchange) {
        return exchange.parameters().text("key").equals("cluster.addr")
                && !Collections.disjoint(granted, Permission.JOINING);
    }

    /// Ends a request with 401 or 429 if the fault is that the leader does not allow it.
    ///
    /// @param what in rqlite's word
    static void checkLeader(DatabaseException fault, String what) {
        if (fault instanceof RefusedException refusal && refusal.isUnauthorized())
            throw new RequestFault(UNAUTHORIZED, "remote " + what + " not authorized");
        if (TooManyGuessesException.isFromPeer(fault))
            throw new RequestFault(TOO_MANY_REQUESTS, String.valueOf(fault.getMessage()));
    }
}
