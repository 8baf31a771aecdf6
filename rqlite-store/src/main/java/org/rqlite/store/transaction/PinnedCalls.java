// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.ResultSink;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.engine.sqlite.Pins;
import org.rqlite.engine.sqlite.SqliteEngine;

/// Runs the statements of a transaction before its first write, on a pin. Any thread; blocks.
record PinnedCalls(SqliteEngine engine, TransactionCounters counters) {
    /// Runs steps up to the first that fails, and hands their results over as they come.
    ///
    /// @param timeMax for all; zero for no limit
    /// @throws TransactionFailedException if the transaction had lost its pin, and a result has changed
    void run(
            Transaction transaction,
            List<Step> steps,
            Duration timeMax,
            Cancellation cancellation,
            ResultSink results) {
        engine.pinned(transaction, timeMax, cancellation, pin -> {
            if (pin.isFresh()) recheck(transaction, pin);
            var transcript = transaction.transcript;
            for (var step : steps) {
                var digest = new Digest(step.check().rowid(), step.isExpected() ? null : results);
                var held = pin.read(step.request(transcript.lastInsertIdBefore(transcript.size())), digest);
                transcript.add(step, digest, true);
                var failure = digest.failure();
                if (!step.isExpected()) {
                    if (failure != null) return held;
                } else if (failure != null && digest.text().isEmpty()) {
                    results.failed(failure.code(), failure.message());
                    return held;
                } else if (held) {
                    results.executed(0, 0, 0);
                } else {
                    throw TransactionFailedException.lost("SQLite has ended the transaction; run it again");
                }
            }
            return true;
        });
    }

    /// Rechecks the reads of the pin on the present state, and keeps no pin.
    void recheck(Transaction transaction, Cancellation cancellation) {
        engine.pins().release(transaction);
        engine.pinned(transaction, Duration.ZERO, cancellation, pin -> {
            recheck(transaction, pin);
            return false;
        });
    }

    // also under the same fence: a pin may show a later state than its fence says
    private void recheck(Transaction transaction, Pins.Pin pin) {
        var transcript = transaction.transcript;
        if (transcript.pinned() > 0) counters.rechecked();
        for (var i = 0; i < transcript.pinned(); i++) {
            var step = transcript.step(i);
            var digest = new Digest(step.check().rowid(), null);
            var held = pin.read(step.request(transcript.lastInsertIdBefore(i)), digest);
            var failure = digest.failure();
            if (failure != null && (digest.text().isEmpty() || !held)) {
                throw new OverloadedException(
                        (failure.code() & 0xff) == Transaction.INTERRUPT ? ErrorCode.STOPPED : ErrorCode.UNAVAILABLE,
                        failure.message() + ", while the earlier reads of the transaction were repeated");
            }
            transcript.recheck(i, digest);
        }
        transaction.pinnedAt = OptionalLong.of(pin.fence());
    }
}
