// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.util.ArrayList;
import java.util.List;
import org.rqlite.api.TransactionFailedException;

/// What a [LoggedRequest] has besides its statements if it commits a transaction that the leader has drafted (T1).
///
/// @param fence of the state on which it was drafted; it is refused on any other
/// @param nextFence of the state that it leaves if it succeeds
/// @param steps one for each statement
public record LoggedTransaction(long fence, long nextFence, List<Step> steps) {
    /// The result of a transaction that its fence refuses.
    public static final RequestResult REFUSED = new RequestResult.Failed(String.valueOf(TransactionFailedException.lost(
                    "the transaction was not committed, and never will be: its leader has changed or has lost it; run it again")
            .getMessage()));

    /// The feature level from which on each step has the limit of rows that it had in the draft.
    public static final int ROW_LIMITS = 5;

    private static final int STEP_SIZE_MIN = 11;
    // flags of a step
    private static final int FAILS = 1;
    private static final int HAS_LIMIT = 2;

    /// What one statement saw in the draft, and sees again in the log.
    ///
    /// @param lastInsertId what `last_insert_rowid()` starts with
    /// @param fails whether it has failed; it is logged all the same, since `OR FAIL` keeps rows
    /// @param rowsMax at which reads within its text stop; zero for none, and 1 below level [#ROW_LIMITS]
    public record Step(long timeMillis, long seed, long lastInsertId, boolean fails, long rowsMax) {}

    /// Copies `steps`.
    public LoggedTransaction {
        steps = List.copyOf(steps);
    }

    /// The fence after a write with this seed. It is another one for each earlier fence, and for each seed.
    public static long stir(long fence, long seed) {
        var mixed = (fence + 0x9e3779b97f4a7c15L) ^ seed; // the rest is the finalizer of SplitMix64
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    void put(ByteWriter out) {
        out.putLong(fence);
        out.putLong(nextFence);
        out.putVar(steps.size());
        for (var step : steps) {
            out.putSigned(step.timeMillis());
            out.putLong(step.seed());
            out.putSigned(step.lastInsertId());
            out.put((step.fails() ? FAILS : 0) | (step.rowsMax() == 1 ? 0 : HAS_LIMIT));
            if (step.rowsMax() != 1) out.putVar(step.rowsMax());
        }
    }

    static LoggedTransaction get(ByteReader in) {
        var fence = in.getLong();
        var nextFence = in.getLong();
        var steps = new ArrayList<Step>();
        for (var left = in.getCount(STEP_SIZE_MIN); left > 0; left--) steps.add(getStep(in));
        return new LoggedTransaction(fence, nextFence, steps);
    }

    private static Step getStep(ByteReader in) {
        var timeMillis = in.getSigned();
        var seed = in.getLong();
        var lastInsertId = in.getSigned();
        if (lastInsertId == Long.MAX_VALUE) throw new EntryFormatException("a rowid out of range");
        var flags = in.get();
        if ((flags & ~(FAILS | HAS_LIMIT)) != 0) throw new EntryFormatException("unknown flags of a step: " + flags);
        var rowsMax = (flags & HAS_LIMIT) == 0 ? 1 : in.getVar();
        if (rowsMax < 0) throw new EntryFormatException("a limit of rows out of range");
        return new Step(timeMillis, seed, lastInsertId, (flags & FAILS) != 0, rowsMax);
    }
}
