// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Statement;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.LoggedKey;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;

/// The statements of a transaction so far, each with the digest of its result. One thread at a time.
final class Transcript {
    private static final long HEAVY_BYTES = 8 << 20; // of results; the drafter would have to hold them

    private final List<Line> lines = new ArrayList<>();
    private final long firstInsertId;
    private int pinned; // so many of the first lines ran on a pin
    private long pinnedBytes;
    private boolean pinnedFailure; // a pin hands over the rows before an error, and a draft does not
    private boolean writes;
    private boolean logsRowLimits;

    /// @param lastInsertId after the step. It may change in a recheck, if the client was not told.
    private record Line(Step step, String digest, boolean failed, long lastInsertId) {}

    Transcript(long firstInsertId) {
        this.firstInsertId = firstInsertId;
    }

    int size() {
        return lines.size();
    }

    int pinned() {
        return pinned;
    }

    /// Whether the reads of the pin are better rechecked on a pin.
    boolean isHeavy() {
        return pinnedBytes > HEAVY_BYTES || pinnedFailure;
    }

    boolean writes() {
        return writes;
    }

    /// Notes the feature level of its draft. Raising the level moves the fence, so that is the level of its commit
    /// too.
    void draftedAtLevel(int level) {
        logsRowLimits = level >= LoggedTransaction.ROW_LIMITS;
    }

    Step step(int index) {
        return lines.get(index).step();
    }

    /// What `last_insert_rowid()` starts with in a step, which may be the next one.
    long lastInsertIdBefore(int index) {
        return index == 0 ? firstInsertId : lines.get(index - 1).lastInsertId();
    }

    /// Adds a step that has run for the first time, unless it has failed by accident.
    ///
    /// @throws TransactionFailedException if the client has expected another result
    void add(Step step, Digest result, boolean onPin) {
        if (result.text().isEmpty()) return;
        if (step.isExpected() && !step.check().expected().equals(result.text()))
            throw TransactionFailedException.conflict(size() + 1);
        lines.add(line(size(), step, result));
        writes |= step.writes();
        if (!onPin) return;
        pinned = size();
        pinnedBytes += result.size();
        pinnedFailure |= result.failure() != null;
    }

    /// How far a transcript had come.
    record Mark(int size, int pinned, long pinnedBytes, boolean writes) {}

    Mark mark() {
        return new Mark(size(), pinned, pinnedBytes, writes);
    }

    /// Forgets the steps that were added since.
    void backTo(Mark mark) {
        lines.subList(mark.size(), size()).clear();
        pinned = mark.pinned();
        pinnedBytes = mark.pinnedBytes();
        writes = mark.writes();
    }

    /// Takes the result of a step that has run again.
    ///
    /// @throws TransactionFailedException if it is another than before
    void recheck(int index, Digest result) {
        if (!result.text().equals(lines.get(index).digest())) throw TransactionFailedException.conflict(index + 1);
        lines.set(index, line(index, step(index), result));
    }

    private Line line(int index, Step step, Digest result) {
        return new Line(
                step, result.text(), result.failure() != null, result.rowid().orElse(lastInsertIdBefore(index)));
    }

    /// The request that commits it: reads and digests stay out of the log (T1).
    LoggedRequest commit(long fence, long nextFence, Optional<LoggedKey> key) {
        var texts = new ArrayList<Statement>();
        var steps = new ArrayList<LoggedTransaction.Step>();
        var budget = 1L;
        for (var i = 0; i < size(); i++) {
            var step = step(i);
            if (!step.writes()) continue;
            texts.add(step.text());
            steps.add(new LoggedTransaction.Step(
                    step.timeMillis(),
                    step.seed(),
                    lastInsertIdBefore(i),
                    lines.get(i).failed(),
                    logsRowLimits ? step.check().rowsMax() : 1));
            budget = Math.max(budget, step.stepBudget());
        }
        // a statement that is compiled anew takes a few steps more than in the draft
        return LoggedRequest.commit(texts, new LoggedTransaction(fence, nextFence, steps), 2 * budget, key);
    }
}
