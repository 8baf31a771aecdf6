// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Exact;
import org.rqlite.api.Request;

/// The bytes of a [LoggedRequest] inside a batch: time (8), seed (8), flags (1), step budget, key, settings of
/// the exact form, fences and steps of a transaction, statements.
public final class RequestCodec {
    private static final int REQUEST_SIZE_MIN = 8 + 8 + 1 + 1 + 1;

    // flags of a request
    private static final int KIND = 0b0011;
    private static final int TRANSACTION = 0b0100;
    private static final int TEXT = 0b1000; // a text that no release has written or used
    private static final int KEY = 0b1_0000;
    private static final int EXACT = 0b10_0000;
    private static final int DRAFTED = 0b100_0000;

    private RequestCodec() {}

    static EncodedRequest encode(LoggedRequest request) {
        var out = new ByteWriter(sizeGuess(request));
        out.putLong(request.timeMillis());
        out.putLong(request.seed());
        out.put(kindTag(request.kind())
                | (request.transaction() ? TRANSACTION : 0)
                | (request.key().isPresent() ? KEY : 0)
                | (request.exact().isPresent() ? EXACT : 0)
                | (request.drafted().isPresent() ? DRAFTED : 0));
        out.putVar(request.stepBudget());
        request.key().ifPresent(key -> key.put(out));
        request.exact().ifPresent(exact -> put(out, exact));
        request.drafted().ifPresent(drafted -> drafted.put(out));
        StatementCodec.putAll(out, request.statements());
        return new EncodedRequest(out.toArray());
    }

    static List<LoggedRequest> decodeAll(ByteReader in) {
        var count = in.getCount(REQUEST_SIZE_MIN);
        if (count == 0) throw new EntryFormatException("a batch without requests");
        var requests = new ArrayList<LoggedRequest>(count);
        for (var i = 0; i < count; i++) requests.add(decode(in));
        return requests;
    }

    private static LoggedRequest decode(ByteReader in) {
        var time = in.getLong();
        var seed = in.getLong();
        var flags = in.get();
        if ((flags & ~(KIND | TRANSACTION | TEXT | KEY | EXACT | DRAFTED)) != 0)
            throw new EntryFormatException("unknown flags: " + flags);
        var budget = in.getVar();
        if (budget < 1) throw new EntryFormatException("step budget out of range: " + budget);
        if ((flags & TEXT) != 0) {
            var _ = in.getText();
        }
        var key = (flags & KEY) == 0 ? Optional.<LoggedKey>empty() : Optional.of(LoggedKey.get(in));
        var exact = (flags & EXACT) == 0 ? Optional.<Exact>empty() : Optional.of(getExact(in));
        var drafted =
                (flags & DRAFTED) == 0 ? Optional.<LoggedTransaction>empty() : Optional.of(LoggedTransaction.get(in));
        var statements = StatementCodec.getAll(in);
        if (drafted.isPresent() && drafted.get().steps().size() != statements.size())
            throw new EntryFormatException("a transaction with other steps than statements");
        return new LoggedRequest(
                kind(flags & KIND), statements, (flags & TRANSACTION) != 0, time, seed, budget, key, exact, drafted);
    }

    /// Writes the settings of the exact form.
    public static void put(ByteWriter out, Exact exact) {
        out.putSigned(exact.lastInsertId());
        out.putVar(exact.rowsMax());
        out.putFlag(exact.describes());
    }

    /// Reads them.
    ///
    /// @throws EntryFormatException if they are damaged
    public static Exact getExact(ByteReader in) {
        var lastInsertId = in.getSigned();
        var rowsMax = in.getVar();
        if (lastInsertId == Long.MAX_VALUE || rowsMax < 0) throw new EntryFormatException("settings out of range");
        return new Exact(lastInsertId, rowsMax, in.getFlag());
    }

    // numbers of our own: the order of an enum's constants is no format
    static int kindTag(Request.Kind kind) {
        return switch (kind) {
            case EXECUTE -> 0;
            case QUERY -> 1;
            case REQUEST -> 2;
        };
    }

    private static Request.Kind kind(int tag) {
        return switch (tag) {
            case 0 -> Request.Kind.EXECUTE;
            case 1 -> Request.Kind.QUERY;
            case 2 -> Request.Kind.REQUEST;
            default -> throw new EntryFormatException("no kind of request: " + tag);
        };
    }

    private static int sizeGuess(LoggedRequest request) {
        var size = 64L;
        for (var statement : request.statements()) {
            size += statement.sql().length() + 8L + 16L * statement.parameters().size();
        }
        return (int) Math.min(size, 1 << 24);
    }
}
