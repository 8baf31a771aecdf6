// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Origin;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.RunningRequests.Entry;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.store.peer.Greeting;

/// A request that is running or waiting on this node, or an open transaction. Its texts are made only when somebody
/// looks. Any thread.
public final class TrackedRequest {
    static final int SQL_LENGTH_MAX = 1000;
    private static final int NAME_LENGTH_MAX = 128;
    private static final Pattern ID = Pattern.compile("(.{1,255})-[0-9a-f]{8}-[0-9]{1,19}", Pattern.DOTALL);

    private final Greeting receiver;
    private final long number;
    private volatile Request request; // of a transaction, its last call with statements
    private volatile Supplier<String> transaction = () -> "";
    private final Cancellation cancellation;
    private final long begunNanos;
    private volatile String forwardedTo = "";

    /// @param receiver the node that received the request from its client
    /// @param number unique on that node since its start
    /// @param begunNanos when it reached this node
    TrackedRequest(Greeting receiver, long number, Request request, Cancellation cancellation, long begunNanos) {
        this.receiver = receiver;
        this.number = number;
        this.request = request;
        this.cancellation = cancellation;
        this.begunNanos = begunNanos;
    }

    /// The node that an id names; empty if the text is not an id.
    static Optional<String> nodeOf(String id) {
        var parts = ID.matcher(id);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /// `NODE-START-NUMBER`, where `START` differs after each restart, also with a new data directory.
    String id() {
        var start = receiver.member().incarnation().hashCode() + (int) receiver.starts();
        return receiver.member().id() + "-" + HexFormat.of().toHexDigits(start) + "-" + number;
    }

    /// Whether its key has the same user, name and number.
    boolean has(IdempotencyKey key) {
        return transaction.get().isEmpty()
                && request.key()
                        .filter(own -> own.number() == key.number()
                                && own.name().equals(key.name())
                                && own.user().equals(key.user()))
                        .isPresent();
    }

    long number() {
        return number;
    }

    Request request() {
        return request;
    }

    /// Shows it as a transaction.
    ///
    /// @param state asked by whoever lists it
    public void show(Request call, Supplier<String> state) {
        if (!call.statements().isEmpty()) request = call;
        transaction = state;
    }

    /// Is cancelled by whoever wants it to stop.
    public Cancellation cancellation() {
        return cancellation;
    }

    long ageNanos(long nowNanos) {
        return Math.max(0, nowNanos - begunNanos);
    }

    /// The id of the node that runs the request in place of this one; else empty.
    String forwardedTo() {
        return forwardedTo;
    }

    void forwardedTo(String nodeId) {
        forwardedTo = nodeId;
    }

    /// @throws RefusedException if the request was cancelled
    void requireNotCancelled() {
        var reason = cancellation.reason();
        if (reason.isPresent()) throw new RefusedException(ErrorCode.STOPPED, reason.get());
    }

    /// The request as an operator sees it, with texts of bounded length.
    Entry entry(long nowNanos) {
        var origin = new Origin(
                cut(request.origin().user(), NAME_LENGTH_MAX),
                cut(request.origin().client(), NAME_LENGTH_MAX));
        var age = Duration.ofNanos(ageNanos(nowNanos));
        return new Entry(
                id(), request.kind(), sql(), request.statements().size(), origin, age, forwardedTo, transaction.get());
    }

    private String sql() {
        var text = new StringBuilder();
        for (var statement : request.statements()) {
            if (text.length() > SQL_LENGTH_MAX) break;
            if (!text.isEmpty()) text.append("; ");
            text.append(statement.sql(), 0, Math.min(statement.sql().length(), SQL_LENGTH_MAX + 1));
        }
        return cut(text.toString(), SQL_LENGTH_MAX);
    }

    private static String cut(String text, int lengthMax) {
        if (text.length() <= lengthMax) return text;
        var end = Character.isHighSurrogate(text.charAt(lengthMax - 1)) ? lengthMax - 1 : lengthMax;
        return text.substring(0, end) + "...";
    }
}
