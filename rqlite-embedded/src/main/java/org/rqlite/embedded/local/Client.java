// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Origin;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.Services;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.security.Caller;
import org.rqlite.security.Credentials;
import org.rqlite.security.Permission;
import org.rqlite.security.TooManyGuessesException;

/// What all calls of one connection share: the node, the user and the keys. Any thread.
final class Client {
    private static final Duration TIMEOUT = Duration.ofSeconds(30); // as the HTTP API has it
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final LocalNode node;
    private final Credentials credentials;
    private final Origin origin;
    private final ReadPolicy policy;
    private final Duration failoverTimeout;
    private final String name = UUID.randomUUID().toString();
    private final AtomicLong number = new AtomicLong();
    private final Set<Attempt> running = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    Client(LocalNode node, Settings settings, Credentials credentials) {
        this.node = node;
        this.credentials = credentials;
        origin = new Origin(credentials.username(), "embedded");
        var wait = settings.duration(Setting.LINEARIZABLE_TIMEOUT);
        policy = new ReadPolicy(
                ConsistencyLevel.valueOf(settings.text(Setting.LEVEL).toUpperCase(Locale.ROOT)),
                settings.duration(Setting.FRESHNESS),
                settings.isOn(Setting.FRESHNESS_STRICT),
                wait.isZero() ? ReadPolicy.DEFAULT.linearizableTimeout() : wait);
        failoverTimeout = settings.duration(Setting.FAILOVER_TIMEOUT);
    }

    /// The kind of request that the user may send. The leader checks again, so a user who could work only while this
    /// node leads is refused from the start.
    ///
    /// @param writes whether the call asks to write
    Request.Kind kind(boolean writes) throws SQLException {
        if (writes && allows(Set.of(Permission.QUERY, Permission.EXECUTE))) return Request.Kind.REQUEST;
        if (allows(Set.of(Permission.QUERY))) return Request.Kind.QUERY;
        throw new SQLInvalidAuthorizationSpecException(
                "the user or the password is wrong or missing, or the user lacks the permission query", "28000");
    }

    private boolean allows(Set<Permission> needed) throws SQLException {
        try {
            return node.authorizer().allows(credentials, HERE, granted -> granted.containsAll(needed));
        } catch (TooManyGuessesException e) {
            throw new SQLTransientConnectionException(e.getMessage(), "08004", e);
        }
    }

    /// A key that has never been used.
    ///
    /// @param sinceMin an index that the cluster has reached, even if this node has not
    IdempotencyKey key(long sinceMin) {
        var since = Math.max(sinceMin, services().database().keyIndex().orElse(0));
        return new IdempotencyKey(credentials.username(), name, number.incrementAndGet(), since);
    }

    /// Prepares one try of a call.
    ///
    /// @param writes whether the call asks to write
    Attempt attempt(Content content, boolean writes, IdempotencyKey key, Limits limits) throws SQLException {
        if (content.bytes() > node.callBytesMax()) {
            throw new SQLNonTransientException(
                    "the call is larger than " + (node.callBytesMax() >> 20)
                            + " MB; send less at a time. The limit is a quarter of the node's memory, and 64 MB at most",
                    "54000");
        }
        var limited = limits.remainingNanos() < Long.MAX_VALUE / 2;
        // a little later than ours, so that the application is told of its own timeout
        var timeout =
                limited ? Duration.ofNanos(Math.max(0, limits.remainingNanos())).plusMillis(1) : TIMEOUT;
        var request = new Request(
                kind(writes),
                content.statements(),
                false,
                policy,
                Duration.ZERO,
                timeout,
                false,
                limited,
                origin,
                Optional.of(content.exact()),
                Optional.of(key));
        return new Attempt(this, request, limits);
    }

    Services services() {
        return node.services().get();
    }

    /// Does work for which the node may have to ask another one in the name of the user.
    <T> T asUser(Supplier<T> work) {
        if (credentials.isAnonymous()) return work.get();
        return ScopedValue.where(Caller.CURRENT, credentials).call(work::get);
    }

    /// The attempts that run, for [#close].
    Set<Attempt> running() {
        return running;
    }

    /// Cancels the call that has these limits.
    void cancel(Limits limits) {
        limits.cancel();
        for (var attempt : running) if (attempt.isLimitedBy(limits)) attempt.stop();
    }

    /// The error of a call that has ended early and has written nothing.
    SQLException stopped(Limits.Stop stop) {
        return Failures.stopped(stop, reason(stop));
    }

    String reason(Limits.Stop stop) {
        return node.ending().get().filter(_ -> stop == Limits.Stop.CLOSED).orElse(stop.text());
    }

    Duration failoverTimeout() {
        return failoverTimeout;
    }

    boolean isClosed() {
        return closed || node.hasEnded();
    }

    void close() {
        closed = true;
        running.forEach(Attempt::stop);
    }
}
