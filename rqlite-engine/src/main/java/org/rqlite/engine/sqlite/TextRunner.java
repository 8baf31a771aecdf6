// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.rqlite.engine.sqlite.StatementRunner.EMPTY;
import static org.rqlite.engine.sqlite.StatementRunner.NO_ROWS;

import java.util.List;
import java.util.Optional;
import org.rqlite.api.Changes;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Executed;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlScript;
import org.rqlite.engine.sql.Verb;

/// Runs one text of a request on the writer and tells its result. Apply thread only.
final class TextRunner {
    static final String WRITE_IN_QUERY = "attempt to change database via query operation";
    static final String EXECUTE_TIMEOUT = "execute timeout";
    static final String QUERY_TIMEOUT = "query timeout";

    private final Writer writer;
    private final ScriptCache scripts;
    private final StatementRunner statements;
    private boolean exact; // the form of the request

    TextRunner(Writer writer, ScriptCache scripts, StatementRunner.Drafting drafting) {
        this.writer = writer;
        this.scripts = scripts;
        statements = new StatementRunner(writer, scripts, drafting);
    }

    /// From now on texts are of this request.
    void begin(LoggedRequest request) {
        writer.like().beginRequest();
        statements.begin(request);
        beginStep(request);
        writer.clearTrouble();
    }

    /// Gives the texts that follow the counters, time, seed, budget and form of a request, or of a step of a
    /// transaction.
    void beginStep(LoggedRequest step) {
        beginCounters(step);
        writer.functions().begin(step.timeMillis(), step.seed());
        writer.steps().begin(step.stepBudget());
        statements.answerAs(step);
        exact = step.exact().isPresent();
    }

    /// Sets SQLite's counters where they can show. An exact request begins with the last rowid of its own client.
    private void beginCounters(LoggedRequest of) {
        var readsCounters = readsCounters(of);
        writer.counters().beginRequest(readsCounters);
        if (of.exact().isPresent() && (readsCounters || writer.schema().insertsOfTheirOwn())) {
            writer.counters().begin(of.exact().get().lastInsertId());
        } else if (readsCounters) {
            writer.beginCounters();
        }
    }

    /// Whether a request or the schema calls a function that tells of earlier changes.
    private boolean readsCounters(LoggedRequest of) {
        if (writer.schema().readsCounters()) return true;
        for (var text : of.statements()) {
            if (scripts.script(text.sql()).callsAnyOf(SchemaFacts.COUNTER_FUNCTIONS)) return true;
        }
        return false;
    }

    /// No request runs.
    void end() {
        statements.end();
    }

    /// Runs a text.
    StatementResult run(Statement text, Request.Kind kind, Mode mode) {
        var fault = Arguments.fault(text.parameters());
        if (fault.isPresent()) return new Failed(0, fault.get());
        var script = scripts.script(text.sql());
        if (exact) return exactly(script, text, kind, mode);
        var reads = kind == Request.Kind.QUERY || (kind == Request.Kind.REQUEST && script.readOnly());
        if (reads) return script.isBlank() && kind == Request.Kind.REQUEST ? EMPTY : read(script, text, mode);
        StatementResult result = EMPTY;
        var arguments = new Arguments(text.parameters());
        for (var statement : script.statements()) {
            if (!arguments.suffice(statement)) {
                return new Failed(0, missing(statement.parameterCount(), arguments.total()));
            }
            result = statements.write(statement, arguments.next(statement), mode);
            if (result instanceof Failed) return result;
        }
        return script.blankTail() ? EMPTY : result;
    }

    private StatementResult exactly(SqlScript script, Statement text, Request.Kind kind, Mode mode) {
        var arguments = new Arguments(text.parameters());
        var mismatch = arguments.mismatch(script);
        if (mismatch.isPresent()) return new Failed(ResultCodes.RANGE, mismatch.get());
        var last = NO_ROWS;
        var changes = Changes.NONE;
        var nanos = 0L;
        for (var statement : script.statements()) {
            if (kind == Request.Kind.QUERY && !statement.readOnly()) {
                var fault =
                        statement.verb() == Verb.OTHER ? statements.compileOnly(statement, mode.compiled()) : NO_ROWS;
                return fault instanceof Failed ? fault : new Failed(ResultCodes.READ_ONLY, WRITE_IN_QUERY);
            }
            var before = writer.counters().beginStatement();
            var values = arguments.next(statement);
            var result = statement.readOnly()
                    ? statements.read(statement, values, mode)
                    : statements.write(statement, values, mode);
            switch (result) {
                case Failed failed -> {
                    return failed;
                }
                case Selected selected -> last = selected;
                case Executed executed -> last = new Selected(List.of(), List.of(), executed.elapsedNanos());
            }
            nanos += last.elapsedNanos();
            if (statement.verb().changesRows()) changes = writer.counters().add(changes, before);
        }
        return new Selected(
                last.columns(), last.rows(), nanos, script.readOnly() ? Optional.empty() : Optional.of(changes));
    }

    static String missing(int wanted, int given) {
        return "not enough args to execute query: want " + wanted + " got " + given;
    }

    // all are compiled, the last one runs
    private StatementResult read(SqlScript script, Statement text, Mode mode) {
        StatementResult result = NO_ROWS;
        var arguments = new Arguments(text.parameters());
        var last = script.statements().size() - (script.blankTail() ? 0 : 1);
        for (var i = 0; i < script.statements().size(); i++) {
            var statement = script.statements().get(i);
            if (statement.verb() == Verb.OTHER)
                return statements.compileOnly(statement, mode.compiled()); // SQLite says what is wrong
            if (statement.changesConnectionState() || statement.lastsForRequest()) continue; // as a reader does
            if (!statement.readOnly()) return new Failed(ResultCodes.READ_ONLY, WRITE_IN_QUERY);
            if (!arguments.suffice(statement)) {
                return new Failed(0, missing(statement.parameterCount(), arguments.left()));
            }
            var values = arguments.next(statement);
            result = i == last
                    ? statements.read(statement, values, mode)
                    : statements.compileOnly(statement, mode.compiled());
            if (result instanceof Failed) return result;
        }
        return result;
    }
}
