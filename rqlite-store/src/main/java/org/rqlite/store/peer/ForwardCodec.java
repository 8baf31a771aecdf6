// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.Exact;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Origin;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.Stamp;
import org.rqlite.api.TransactionCall;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.RequestCodec;
import org.rqlite.engine.log.StatementCodec;

/// The bytes of a request that one node forwards to another: kind, flags, number, origin, read policy, times,
/// statements.
///
/// The flags `FIRM`, `TRACKED`, `EXACT`, `KEYED` and `CALL`, with the parts that they announce, exist from feature
/// level 4.
/// Earlier releases refuse them.
final class ForwardCodec {
    private static final int TRANSACTION = 1;
    private static final int STRICT = 2;
    private static final int QUALIFIED = 4;
    private static final int FIRM = 8;
    private static final int TRACKED = 16;
    private static final int EXACT = 32;
    private static final int KEYED = 64;
    private static final int CALL = 128;
    // of a check
    private static final int ROWID = 1;
    private static final int STAMPED = 2; // clients get stamps from feature level 5
    // numbered by their places here
    private static final List<TransactionCall.Action> ACTIONS = List.of(
            TransactionCall.Action.BEGIN_DEFERRED,
            TransactionCall.Action.BEGIN_IMMEDIATE,
            TransactionCall.Action.BEGIN_READ,
            TransactionCall.Action.RUN,
            TransactionCall.Action.COMMIT,
            TransactionCall.Action.ROLLBACK);

    private ForwardCodec() {}

    static byte[] encode(Request request) {
        return encode(request, 0);
    }

    /// @param number under which the sender lists the request as running; 0 for none
    static byte[] encode(Request request, long number) {
        var tracked = number != 0 || !request.origin().equals(Origin.UNKNOWN);
        var out = new ByteWriter(sizeGuess(request));
        out.put(tag(request.kind()));
        out.put((request.transaction() ? TRANSACTION : 0)
                | (request.read().strict() ? STRICT : 0)
                | (request.qualified() ? QUALIFIED : 0)
                | (request.firmTimeout() ? FIRM : 0)
                | (tracked ? TRACKED : 0)
                | (request.exact().isPresent() ? EXACT : 0)
                | (request.key().isPresent() ? KEYED : 0)
                | (request.call().isPresent() ? CALL : 0));
        if (tracked) {
            out.putVar(number);
            out.putText(request.origin().user());
            out.putText(request.origin().client());
        }
        request.exact().ifPresent(exact -> RequestCodec.put(out, exact));
        request.call().ifPresent(call -> put(out, call));
        request.key().ifPresent(key -> put(out, key));
        out.put(tag(request.read().level()));
        putTime(out, request.read().freshness());
        putTime(out, request.read().linearizableTimeout());
        putTime(out, request.dbTimeout());
        putTime(out, request.timeout());
        StatementCodec.putAll(out, request.statements());
        return out.toArray();
    }

    /// @throws EntryFormatException if the bytes are no request
    static Request decode(byte[] bytes) {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        var kind = kind(in.get());
        var flags = in.get();
        if ((flags & (CALL | EXACT)) == CALL) throw new EntryFormatException("unknown flags: " + flags);
        var origin = Origin.UNKNOWN;
        if ((flags & TRACKED) != 0) {
            var _ = in.getVar(); // the number
            origin = new Origin(in.getText(), in.getText());
        }
        var exact = (flags & EXACT) == 0 ? Optional.<Exact>empty() : Optional.of(getExact(in, flags));
        var key = (flags & KEYED) == 0 ? Optional.<IdempotencyKey>empty() : Optional.of(getKey(in));
        var level = level(in.get());
        var freshness = getTime(in);
        var linearizableTimeout = getPositiveTime(in);
        var dbTimeout = getTime(in);
        var timeout = getPositiveTime(in);
        var statements = StatementCodec.getAll(in);
        in.end();
        if (exact.flatMap(Exact::call)
                .filter(call -> call.checks().size() != statements.size())
                .isPresent()) throw new EntryFormatException("a call with other checks than statements");
        var read = new ReadPolicy(level, freshness, (flags & STRICT) != 0, linearizableTimeout);
        var transaction = (flags & TRANSACTION) != 0;
        var qualified = (flags & QUALIFIED) != 0;
        var firm = (flags & FIRM) != 0;
        return new Request(
                kind, statements, transaction, read, dbTimeout, timeout, qualified, firm, origin, exact, key);
    }

    private static void put(ByteWriter out, TransactionCall call) {
        out.put(ACTIONS.indexOf(call.action()));
        out.putText(call.id());
        out.putVar(call.number());
        out.putVar(call.checks().size());
        for (var check : call.checks()) {
            out.put((check.rowid() ? ROWID : 0) | (check.stamp().isPresent() ? STAMPED : 0));
            out.putVar(check.rowsMax());
            out.putText(check.expected());
            check.stamp().ifPresent(stamp -> out.putText(stamp.text()));
        }
    }

    private static Exact getExact(ByteReader in, int flags) {
        var exact = RequestCodec.getExact(in);
        if ((flags & CALL) == 0) return exact;
        var action = in.get();
        if (action >= ACTIONS.size()) throw new EntryFormatException("no action of a transaction: " + action);
        var id = in.getText();
        var number = in.getSmall();
        var checks = new ArrayList<TransactionCall.Check>();
        for (var left = in.getCount(3); left > 0; left--) checks.add(getCheck(in));
        var call = new TransactionCall(ACTIONS.get(action), id, number, checks);
        return new Exact(exact.lastInsertId(), exact.rowsMax(), exact.describes(), Optional.of(call));
    }

    private static TransactionCall.Check getCheck(ByteReader in) {
        var flags = in.get();
        if (flags > (ROWID | STAMPED)) throw new EntryFormatException("unknown flags of a check: " + flags);
        return new TransactionCall.Check(
                (flags & ROWID) != 0,
                Math.max(0, in.getVar()),
                in.getText(),
                (flags & STAMPED) == 0 ? Optional.empty() : Stamp.parse(in.getText()));
    }

    static void put(ByteWriter out, IdempotencyKey key) {
        out.putText(key.user());
        out.putText(key.name());
        out.putVar(key.number());
        out.putVar(key.since());
    }

    static IdempotencyKey getKey(ByteReader in) {
        try {
            return new IdempotencyKey(in.getText(), in.getText(), in.getVar(), in.getVar());
        } catch (IllegalArgumentException _) {
            throw new EntryFormatException("a key out of range");
        }
    }

    /// The number under which the sender lists a request as running, or 0.
    ///
    /// @param bytes that [#decode] has accepted
    static long number(byte[] bytes) {
        if ((bytes[1] & TRACKED) == 0) return 0;
        return new ByteReader(ByteBuffer.wrap(bytes, 2, bytes.length - 2)).getVar();
    }

    private static void putTime(ByteWriter out, Duration time) {
        // three centuries are as good as more
        var limit = Duration.ofNanos(Long.MAX_VALUE);
        out.putVar(time.compareTo(limit) > 0 ? Long.MAX_VALUE : time.toNanos());
    }

    private static Duration getTime(ByteReader in) {
        var nanos = in.getVar();
        if (nanos < 0) throw new EntryFormatException("time out of range: " + nanos);
        return Duration.ofNanos(nanos);
    }

    private static Duration getPositiveTime(ByteReader in) {
        var time = getTime(in);
        if (time.isZero()) throw new EntryFormatException("a timeout of zero");
        return time;
    }

    // numbers of our own: the order of an enum's constants is no format
    static int tag(Request.Kind kind) {
        return switch (kind) {
            case EXECUTE -> 1;
            case QUERY -> 2;
            case REQUEST -> 3;
        };
    }

    static Request.Kind kind(int tag) {
        return switch (tag) {
            case 1 -> Request.Kind.EXECUTE;
            case 2 -> Request.Kind.QUERY;
            case 3 -> Request.Kind.REQUEST;
            default -> throw new EntryFormatException("no kind of request: " + tag);
        };
    }

    private static int tag(ConsistencyLevel level) {
        return switch (level) {
            case NONE -> 1;
            case WEAK -> 2;
            case LINEARIZABLE -> 3;
            case STRONG -> 4;
            case AUTO -> 5;
        };
    }

    private static ConsistencyLevel level(int tag) {
        return switch (tag) {
            case 1 -> ConsistencyLevel.NONE;
            case 2 -> ConsistencyLevel.WEAK;
            case 3 -> ConsistencyLevel.LINEARIZABLE;
            case 4 -> ConsistencyLevel.STRONG;
            case 5 -> ConsistencyLevel.AUTO;
            default -> throw new EntryFormatException("no consistency level: " + tag);
        };
    }

    private static int sizeGuess(Request request) {
        var size = 128L;
        for (var statement : request.statements()) {
            size += statement.sql().length() + 8L + 16L * statement.parameters().size();
        }
        return (int) Math.min(size, 1 << 24);
    }
}
