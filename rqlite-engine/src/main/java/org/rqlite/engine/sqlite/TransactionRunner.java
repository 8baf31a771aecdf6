// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.List;
import java.util.Optional;
import org.rqlite.api.Changes;
import org.rqlite.api.Request;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.sql.ScriptCache;

/// Keeps the fence, and runs the statements of drafted transactions as they ran in their drafts (T1). Apply thread
/// only.
record TransactionRunner(Writer writer, ScriptCache scripts, TextRunner texts) {
    private static final Failed SUCCEEDED =
            new Failed(0, "a statement that had failed in the transaction succeeded at its commit");

    /// Whether a request is a transaction that was drafted on another state than the present one.
    boolean refuses(LoggedRequest request) {
        return request.drafted().isPresent() && request.drafted().get().fence() != writer.fence();
    }

    /// Moves the fence on after a request. Only a transaction that has succeeded leaves the fence that it has named,
    /// for
    /// others may have been drafted on top of it.
    RequestResult stir(LoggedRequest request, RequestResult result) {
        if (request.drafted().isPresent()
                && result instanceof RequestResult.Answered(var results)
                && !(results.getLast() instanceof Failed)) {
            writer.fence(request.drafted().get().nextFence());
        } else if (mayWrite(request, scripts)) {
            writer.fence(LoggedTransaction.stir(writer.fence(), request.seed()));
        }
        return result;
    }

    static boolean mayWrite(LoggedRequest request, ScriptCache scripts) {
        if (request.drafted().isPresent()) return true;
        if (request.kind() != Request.Kind.REQUEST) return request.kind() == Request.Kind.EXECUTE;
        for (var text : request.statements()) if (!scripts.script(text.sql()).readOnly()) return true;
        return false;
    }

    /// The mode of a step, after whose failure its transaction goes on.
    Mode forStep(Mode mode) {
        return writer.undoesFailures() ? mode.withSavepoints() : mode;
    }

    /// Runs the statements within SQLite's transaction, up to one that ends otherwise than in the draft.
    ///
    /// @return what they have changed together, or why all must be undone
    StatementResult run(LoggedRequest request, Mode mode) {
        var steps = request.drafted().orElseThrow().steps();
        var all = Changes.NONE;
        for (var i = 0; i < steps.size(); i++) {
            var step = request.step(i);
            texts.beginStep(step);
            // in a group there are no virtual tables, so only a failure can tell whether there was a savepoint
            var stepMode = mode.grouped() && !steps.get(i).fails() ? mode : forStep(mode);
            var result = texts.run(request.statements().get(i), step.kind(), stepMode);
            if (writer.refusal().isPresent()) return writer.refusal().get();
            if (writer.steps().reached()) return StepBudget.usedUp(false);
            if (result instanceof Selected selected) {
                if (steps.get(i).fails()) return SUCCEEDED;
                var own = selected.changes().orElse(Changes.NONE);
                all = new Changes(
                        all.rowsAffected() + own.rowsAffected(), own.rowid().isPresent() ? own.rowid() : all.rowid());
            } else if (!steps.get(i).fails() || writer.rolledBack()) {
                return result;
            }
        }
        return new Selected(List.of(), List.of(), 0, Optional.of(all));
    }
}
