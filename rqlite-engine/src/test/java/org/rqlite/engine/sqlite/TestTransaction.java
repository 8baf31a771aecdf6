// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Exact;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.sql.SqlScript;

/// A transaction of several calls, drafted and committed as the store does it.
final class TestTransaction {
    private static final long BUDGET = 1_000_000_000;
    private static final long ROOM = 1L << 40;

    private final TestEngine db;
    private final long fence;
    private final List<Statement> texts = new ArrayList<>();
    private final List<LoggedTransaction.Step> steps = new ArrayList<>();
    private long lastInsertId;

    /// Begins a new draft, in which the pending transactions are redone.
    TestTransaction(TestEngine db, TestTransaction... pending) {
        this.db = db;
        fence = db.engine.drafts().fence() + pending.length;
        db.engine.drafts().inTurn(false, draft -> {
            draft.begin(ROOM);
            for (var earlier : pending)
                assertThat(draft.redo(unlimited(earlier.logged()))).isTrue();
            draft.goOn(fence + 1);
            return true;
        });
    }

    StatementResult run(String sql) {
        return run(sql, 0);
    }

    StatementResult run(String sql, long rowsMax) {
        var seed = texts.size();
        var request = step(sql, seed, new Exact(lastInsertId, rowsMax, false));
        var ran =
                (TransactionDraft.Outcome.Ran) db.engine.drafts().inTurn(null, draft -> draft.run(unlimited(request)));
        if (!SqlScript.split(sql).readOnly()) {
            texts.add(Statement.of(sql));
            steps.add(new LoggedTransaction.Step(
                    TestEngine.TIME, seed, lastInsertId, ran.result() instanceof Failed, rowsMax));
        }
        lastInsertId = ran.rowid().orElse(lastInsertId);
        return ran.result();
    }

    /// Runs the first text of a transaction on a pin.
    static StatementResult pinned(TestEngine db, String sql, long rowsMax) {
        var sink = new RecordingSink();
        db.engine.pinned(
                sink,
                Duration.ZERO,
                new Cancellation(),
                pin -> pin.read(step(sql, 0, new Exact(0, rowsMax, false)), sink));
        db.engine.pins().release(sink);
        return sink.results.getFirst();
    }

    private static LoggedRequest step(String sql, long seed, Exact exact) {
        return new LoggedRequest(
                Request.Kind.REQUEST,
                List.of(Statement.of(sql)),
                false,
                TestEngine.TIME,
                seed,
                BUDGET,
                Optional.empty(),
                Optional.of(exact),
                Optional.empty());
    }

    List<String> rows(String sql) {
        return TestEngine.lines((Selected) run(sql));
    }

    void commit() {
        assertThat(TestEngine.results(db.apply(List.of(logged())).getFirst()))
                .singleElement()
                .isInstanceOf(Selected.class);
    }

    private LoggedRequest logged() {
        return LoggedRequest.commit(texts, new LoggedTransaction(fence, fence + 1, steps), BUDGET, Optional.empty());
    }

    static DraftRequest unlimited(LoggedRequest request) {
        return new DraftRequest(request, Duration.ofHours(1), Duration.ofHours(1), ROOM, Optional::empty);
    }
}
