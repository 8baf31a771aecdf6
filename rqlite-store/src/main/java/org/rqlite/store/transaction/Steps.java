// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.rqlite.api.Request;
import org.rqlite.api.Stamp;
import org.rqlite.api.Statement;
import org.rqlite.api.Value;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.engine.sqlite.StepBudget;

/// Makes steps of the statements of a call.
///
/// @param logTimeMillis the time of the last request applied
/// @param writeBudget of a statement whose client gave no `db_timeout`
record Steps(SqliteEngine engine, InstantSource clock, LongSupplier logTimeMillis, Duration writeBudget) {
    private static final long BEHIND_MILLIS_MAX = 60_000; // for which the time of the log holds (S9)
    private static final long STEP_BYTES = 300; // the objects of one, besides its text
    private static final long PARAMETER_BYTES = 80;

    List<Step> of(Transaction transaction, Request request) {
        var now = clock.millis();
        var last = logTimeMillis.getAsLong();
        var time = last > now && last - now <= BEHIND_MILLIS_MAX ? last : now;
        var kind = transaction.readsOnly ? Request.Kind.QUERY : request.kind();
        var budget = StepBudget.of(request.dbTimeout(), writeBudget);
        var checks = request.call().orElseThrow().checks();
        var steps = new ArrayList<Step>();
        for (var text : request.statements()) {
            var writes = kind != Request.Kind.QUERY
                    && engine.statements(List.of(text)).anyMatch(statement -> !statement.readOnly());
            var check = checks.get(steps.size());
            var stamp = check.stamp().orElseGet(() -> new Stamp(time, transaction.seeds.nextLong()));
            steps.add(
                    new Step(text, kind, writes, check, stamp.timeMillis(), stamp.seed(), request.dbTimeout(), budget));
        }
        return steps;
    }

    /// The memory that statements take in a transcript, roughly.
    static long bytes(List<Statement> texts) {
        var bytes = 0L;
        for (var text : texts) {
            bytes += STEP_BYTES + text.sql().length();
            for (var parameter : text.parameters()) {
                bytes += PARAMETER_BYTES
                        + switch (parameter.value()) {
                            case Value.Text(var string) -> string.length();
                            case Value.Blob(var blob) -> blob.size();
                            case Value.Null _, Value.Int _, Value.Real _ -> 0;
                        };
            }
        }
        return bytes;
    }
}
