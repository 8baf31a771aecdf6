// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.rqlite.api.Changes;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.log.RequestResult;

/// What a snapshot keeps of the answer to a request with a key: the number of its results, and the last one without
/// rows and texts. That is the whole answer to a single write.
///
/// @param results how many there were
/// @param last what kind the last one was
/// @param whole whether nothing is missing
/// @param count the rows that the last one affected, or its error code
/// @param rowid that the last one told of
record ShortOutcome(int results, Last last, boolean whole, long count, long rowid) {
    private static final String FAILED = "it failed when it was carried out, and the message is no longer known";

    /// The order of the constants is part of the format of snapshots.
    enum Last {
        NONE,
        REQUEST_FAILED,
        FAILED,
        EXECUTED,
        CHANGED,
        INSERTED,
        FENCED
    }

    static ShortOutcome of(RequestResult result) {
        if (result.equals(LoggedTransaction.REFUSED)) return new ShortOutcome(0, Last.FENCED, true, 0, 0);
        if (result instanceof RequestResult.Failed(var code, var _))
            return new ShortOutcome(0, Last.REQUEST_FAILED, false, code, 0);
        if (!(result instanceof RequestResult.Answered(var results)))
            return new ShortOutcome(0, Last.REQUEST_FAILED, false, 0, 0);
        if (results.isEmpty()) return new ShortOutcome(0, Last.NONE, true, 0, 0);
        var count = results.size();
        return switch (results.getLast()) {
            case StatementResult.Failed failed -> new ShortOutcome(count, Last.FAILED, false, failed.code(), 0);
            case StatementResult.Executed done ->
                new ShortOutcome(count, Last.EXECUTED, count == 1, done.rowsAffected(), done.lastInsertId());
            case StatementResult.Selected selected -> {
                var changes = selected.changes().orElse(Changes.NONE);
                yield new ShortOutcome(
                        count,
                        changes.rowid().isPresent() ? Last.INSERTED : Last.CHANGED,
                        count == 1 && selected.columns().isEmpty(),
                        changes.rowsAffected(),
                        changes.rowid().orElse(0));
            }
        };
    }

    /// As much of the answer as is known.
    RequestResult answer() {
        return switch (last) {
            case FENCED -> LoggedTransaction.REFUSED;
            case NONE -> new RequestResult.Answered(List.of());
            case REQUEST_FAILED ->
                new RequestResult.Failed((int) count, "nothing of the request was written: " + FAILED);
            case FAILED ->
                endingWith(new StatementResult.Failed((int) count, "the statement was run before: " + FAILED));
            case EXECUTED -> endingWith(new StatementResult.Executed(rowid, count, 0));
            case CHANGED -> endingWith(changed(OptionalLong.empty()));
            case INSERTED -> endingWith(changed(OptionalLong.of(rowid)));
        };
    }

    private StatementResult changed(OptionalLong inserted) {
        return new StatementResult.Selected(List.of(), List.of(), 0, Optional.of(new Changes(count, inserted)));
    }

    private RequestResult endingWith(StatementResult result) {
        var all =
                new ArrayList<StatementResult>(Collections.nCopies(results - 1, new StatementResult.Executed(0, 0, 0)));
        all.add(result);
        return new RequestResult.Answered(all);
    }

    @SuppressWarnings("EnumOrdinal") // see Last
    void put(ByteWriter out) {
        out.putVar(results);
        out.put(last.ordinal());
        out.putFlag(whole);
        out.putSigned(count);
        out.putSigned(rowid);
    }

    @SuppressWarnings("EnumOrdinal") // see Last
    static ShortOutcome get(ByteReader in) {
        var results = in.getSmall();
        var last = in.get();
        if (last >= Last.values().length) throw new EntryFormatException("no kind of outcome: " + last);
        return new ShortOutcome(results, Last.values()[last], in.getFlag(), in.getSigned(), in.getSigned());
    }
}
