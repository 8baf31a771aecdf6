// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Runs one logged request, within a transaction shared with others or alone, with the same outcome.
/// Apply thread only.
final class RequestRunner {
    private static final Failed LEFT_OPEN =
            new Failed(0, "transaction was left open and has been rolled back: end it within the same request");
    static final Failed ENDS_TRANSACTION =
            new Failed(0, "cannot end a transaction that the request itself was asked to be");

    private final Writer writer;
    private final ScriptCache scripts;
    private final TextRunner texts;
    private final TransactionRunner transactions;

    RequestRunner(Writer writer, ScriptCache scripts) {
        this.writer = writer;
        this.scripts = scripts;
        texts = new TextRunner(writer, scripts, StatementRunner.Drafting.NONE);
        transactions = new TransactionRunner(writer, scripts, texts);
    }

    /// No request runs.
    void end() {
        texts.end();
    }

    /// Runs a request within the open transaction.
    ///
    /// @return empty if the whole transaction must be given up: this request needs to run alone
    Optional<RequestResult> inGroup(LoggedRequest request, Mode mode) {
        if (transactions.refuses(request)) return Optional.of(LoggedTransaction.REFUSED);
        begin(request);
        if (request.transaction()) writer.run("SAVEPOINT rqlite_request");

        var results = new ArrayList<StatementResult>();
        if (request.drafted().isPresent()) results.add(transactions.run(request, mode));
        for (var text : plainTexts(request)) {
            if (text.sql().isEmpty()) continue;
            results.add(texts.run(text, request.kind(), mode));
            if (isTroubled() || writer.needsUndo() || failed(request, results)) break;
        }
        if (isTroubled() || (writer.needsUndo() && !request.transaction())) return Optional.empty();
        if (request.transaction()) {
            if (failed(request, results)) {
                writer.run("ROLLBACK TO rqlite_request");
                writer.statisticsRolledBack();
                if (has(request, statement -> statement.verb().changesSchema()))
                    writer.schema().invalidate();
            }
            writer.run("RELEASE rqlite_request");
        }
        return Optional.of(transactions.stir(request, new RequestResult.Answered(results)));
    }

    /// The texts that are not those of a drafted transaction.
    private static List<Statement> plainTexts(LoggedRequest request) {
        return request.drafted().isPresent() ? List.of() : request.statements();
    }

    /// Whether the last request has done what no savepoint can keep from the others in its group.
    boolean isTroubled() {
        return writer.rolledBack()
                || writer.refusal().isPresent()
                || writer.steps().reached();
    }

    /// Runs a request in its own right, with statements compiled for it: what it answers is final (S6).
    RequestResult alone(LoggedRequest request) {
        if (transactions.refuses(request)) return LoggedTransaction.REFUSED;
        var touches = mayTouchShadowTable(request);
        if (touches) writer.reconnectVirtualTables();
        begin(request);
        writer.beginStatistics();
        var result = request.transaction() ? asTransaction(request) : eachAlone(request);
        // what it changed it may have undone as well
        if (has(request, statement -> statement.verb().changesSchema()))
            writer.schema().invalidate();
        if (has(request, SqlStatement::lastsForRequest)) writer.endSettings();
        writer.capture().drain();
        if (has(request, statement -> statement.features().contains(Feature.TEMPORARY))) writer.dropTemporary();
        if (has(request, statement -> statement.verb() == Verb.PRAGMA)) writer.readState();
        if (touches || mayHaveUndone(request, result) || mayTouchShadowTable(request)) writer.reconnectVirtualTables();
        return transactions.stir(request, result);
    }

    /// A virtual table does not notice that its shadow tables change, unless it has only just been connected.
    private boolean mayTouchShadowTable(LoggedRequest request) {
        return request.statements().stream().anyMatch(text -> writer.schema().mayTouchShadowTable(text.sql()));
    }

    /// A virtual table may remember what was rolled back, as FTS4 does with `automerge`.
    private boolean mayHaveUndone(LoggedRequest request, RequestResult result) {
        return !(result instanceof RequestResult.Answered(var results))
                || results.stream().anyMatch(Failed.class::isInstance)
                || request.drafted()
                        .filter(drafted -> drafted.steps().stream().anyMatch(LoggedTransaction.Step::fails))
                        .isPresent()
                || has(request, statement -> statement.verb() == Verb.ROLLBACK);
    }

    private boolean has(LoggedRequest request, Predicate<SqlStatement> trait) {
        return request.statements().stream()
                .anyMatch(
                        text -> scripts.script(text.sql()).statements().stream().anyMatch(trait));
    }

    private RequestResult asTransaction(LoggedRequest request) {
        writer.run("BEGIN IMMEDIATE");
        writer.clearTrouble();
        var results = new ArrayList<StatementResult>();
        if (request.drafted().isPresent()) results.add(transactions.run(request, Mode.alone(writer)));
        for (var text : plainTexts(request)) {
            if (text.sql().isEmpty()) continue;
            var ends = scripts.script(text.sql()).endsTransaction();
            var result = ends ? ENDS_TRANSACTION : runAlone(text, request.kind(), Mode.alone(writer));
            results.add(writer.refusal().<StatementResult>map(why -> why).orElse(result));
            if (stops(request, results.getLast()) || writer.rolledBack()) break;
        }
        if (failed(request, results) || writer.rolledBack()) {
            if (!writer.rolledBack()) writer.run("ROLLBACK");
            writer.statisticsRolledBack();
            return new RequestResult.Answered(results);
        }
        var refused = writer.attempt("COMMIT");
        if (refused.isEmpty()) return new RequestResult.Answered(results);
        writer.attempt("ROLLBACK");
        writer.statisticsRolledBack();
        return new RequestResult.Failed(
                refused.get().code(), String.valueOf(refused.get().getMessage()));
    }

    private RequestResult eachAlone(LoggedRequest request) {
        var results = new ArrayList<StatementResult>();
        for (var text : request.statements()) {
            if (text.sql().isEmpty()) continue;
            results.add(runAlone(text, request.kind(), Mode.alone(writer).withSavepoints()));
            if (failed(request, results)) break;
        }
        var control = has(request, statement -> statement.verb().controlsTransaction());
        // it succeeds only if one is open
        var leftOpen = control && writer.attempt("ROLLBACK").isEmpty();
        if (leftOpen) writer.statisticsRolledBack();
        // the fault of the one text tells more: it is why the text did not come to its end
        var told = results.size() == 1 && results.getFirst() instanceof Failed;
        if (leftOpen && !told) results.set(results.size() - 1, LEFT_OPEN);
        return new RequestResult.Answered(results);
    }

    private StatementResult runAlone(Statement text, Request.Kind kind, Mode mode) {
        var reads = kind == Request.Kind.QUERY || scripts.script(text.sql()).readOnly();
        if (writer.steps().reached()) return StepBudget.usedUp(reads);
        return texts.run(text, kind, mode);
    }

    private void begin(LoggedRequest request) {
        texts.begin(request);
        writer.capture().beginRequest(request);
    }

    private static boolean stops(LoggedRequest request, StatementResult result) {
        return request.stopsAtFailure() && result instanceof Failed;
    }

    private static boolean failed(LoggedRequest request, List<StatementResult> results) {
        return !results.isEmpty() && stops(request, results.getLast());
    }
}
