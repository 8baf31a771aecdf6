// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Changes;
import org.rqlite.api.Exact;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Executed;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlScript;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Runs one text of a request on the writer and tells its result. Apply thread only.
final class TextRunner {
    static final String WRITE_IN_QUERY = "attempt to change database via query operation";
    static final String EXECUTE_TIMEOUT = "execute timeout";
    static final String QUERY_TIMEOUT = "query timeout";

    // decides by the whole table set, not by what this connection happened to ask before
    private static final String OPTIMIZE = "PRAGMA optimize(0x10012)";

    private static final Failed PAGES =
            new Failed(1, "dbstat is not supported in writes: it differs from node to node");

    private final Writer writer;
    private final ScriptCache scripts;
    private final Predicate<SqlStatement> replaced;
    private @Nullable LoggedRequest request; // that the texts are of
    private @Nullable Exact exact; // of that request
    private boolean foundSound; // the files were checked during this request

    TextRunner(Writer writer, ScriptCache scripts) {
        this(writer, scripts, _ -> false);
    }

    /// @param replaced is offered each statement that may write, and returns true if it has done its work instead
    TextRunner(Writer writer, ScriptCache scripts, Predicate<SqlStatement> replaced) {
        this.replaced = replaced;
        this.writer = writer;
        this.scripts = scripts;
    }

    /// From now on texts are of this request.
    void begin(LoggedRequest of) {
        request = of;
        foundSound = false;
        exact = of.exact().orElse(null);
    }

    /// Sets SQLite's counters where they can show. An exact request begins with the last rowid of its own client.
    void beginCounters(LoggedRequest of) {
        var readsCounters = readsCounters(of);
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

    /// Forgets it: it may be large.
    void end() {
        request = null;
        writer.applying(Optional.empty());
    }

    /// Runs a text.
    ///
    /// @param guarded whether each row change gets a savepoint, to be undone if it is not allowed after all
    StatementResult run(Statement text, Request.Kind kind, Compiled compiled, boolean guarded) {
        var fault = Arguments.fault(text.parameters());
        if (fault.isPresent()) return new Failed(0, fault.get());
        var script = scripts.script(text.sql());
        if (exact != null) return exactly(script, text, kind, compiled, guarded);
        var reads = kind == Request.Kind.QUERY || (kind == Request.Kind.REQUEST && script.readOnly());
        if (reads) return script.isBlank() && kind == Request.Kind.REQUEST ? EMPTY : read(script, text, compiled);
        StatementResult result = EMPTY;
        var arguments = new Arguments(text.parameters());
        for (var statement : script.statements()) {
            if (!arguments.suffice(statement)) {
                return new Failed(0, missing(statement.parameterCount(), arguments.total()));
            }
            result = write(statement, arguments.next(statement), compiled, guarded);
            if (result instanceof Failed) return result;
        }
        return script.blankTail() ? EMPTY : result;
    }

    private StatementResult exactly(
            SqlScript script, Statement text, Request.Kind kind, Compiled compiled, boolean guarded) {
        var arguments = new Arguments(text.parameters());
        var mismatch = arguments.mismatch(script);
        if (mismatch.isPresent()) return new Failed(ResultCodes.RANGE, mismatch.get());
        var last = NO_ROWS;
        var changes = Changes.NONE;
        var nanos = 0L;
        for (var statement : script.statements()) {
            if (kind == Request.Kind.QUERY && !statement.readOnly()) {
                var fault = statement.verb() == Verb.OTHER ? compileOnly(statement, compiled) : NO_ROWS;
                return fault instanceof Failed ? fault : new Failed(ResultCodes.READ_ONLY, WRITE_IN_QUERY);
            }
            var before = writer.counters().beginStatement();
            var values = arguments.next(statement);
            var result = statement.readOnly()
                    ? step(statement, values, compiled, true)
                    : write(statement, values, compiled, guarded);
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

    private static final StatementResult EMPTY = new Executed(0, 0, 0);
    private static final Selected NO_ROWS = new Selected(List.of(), List.of(), 0);

    // all are compiled, the last one runs
    private StatementResult read(SqlScript script, Statement text, Compiled compiled) {
        StatementResult result = NO_ROWS;
        var arguments = new Arguments(text.parameters());
        var last = script.statements().size() - (script.blankTail() ? 0 : 1);
        for (var i = 0; i < script.statements().size(); i++) {
            var statement = script.statements().get(i);
            if (statement.verb() == Verb.OTHER) return compileOnly(statement, compiled); // SQLite says what is wrong
            if (statement.changesConnectionState() || statement.lastsForRequest()) continue; // as a reader does
            if (!statement.readOnly()) return new Failed(ResultCodes.READ_ONLY, WRITE_IN_QUERY);
            if (!arguments.suffice(statement)) {
                return new Failed(0, missing(statement.parameterCount(), arguments.left()));
            }
            var values = arguments.next(statement);
            result = i == last ? step(statement, values, compiled, true) : compileOnly(statement, compiled);
            if (result instanceof Failed) return result;
        }
        return result;
    }

    private StatementResult compileOnly(SqlStatement statement, Compiled compiled) {
        try {
            compiled.give(statement.text(), compiled.take(statement.text()));
            return NO_ROWS;
        } catch (SqliteException e) {
            return failed(e);
        }
    }

    private StatementResult write(
            SqlStatement statement, @Nullable Object[] values, Compiled compiled, boolean guarded) {
        if (guarded && statement.verb().changesRows()) return guarded(statement, values, compiled);
        return write(statement, values, compiled);
    }

    private StatementResult write(SqlStatement statement, @Nullable Object[] values, Compiled compiled) {
        if (replaced.test(statement)) return EMPTY;
        if (writer.guessesPages(statement)) return PAGES;
        var vacuum = statement.verb() == Verb.VACUUM && !statement.features().contains(Feature.INTO);
        if (vacuum) writer.connection().limit(SqliteConnection.Limit.ATTACHED, 1); // it needs one
        var analyzes = statement.verb() == Verb.ANALYZE || isOptimize(statement);
        // it goes through the tables in an order that the connection's past decides, unless the schema is read anew
        if (analyzes) writer.readSchemaAnew();
        var answersRows = statement.returning() || (exact != null && statement.verb() == Verb.PRAGMA);
        try {
            if (!writer.capture().isOn()) return step(statement, values, compiled, answersRows);
            return writer.capture().around(statement, () -> step(statement, values, compiled, answersRows));
        } finally {
            if (statement.verb().changesSchema() || analyzes) writer.schema().invalidate();
            if (statement.verb().changesSchema() || analyzes) writer.statisticsChanged(analyzes);
            if (statement.verb() == Verb.ROLLBACK) writer.statisticsRolledBack();
            if (statement.verb() == Verb.ROLLBACK && exact != null) writer.schemaRolledBack();
            if (vacuum) writer.connection().limit(SqliteConnection.Limit.ATTACHED, 0);
        }
    }

    // an outermost savepoint is a transaction of its own: releasing it commits
    private StatementResult guarded(SqlStatement statement, @Nullable Object[] values, Compiled compiled) {
        writer.run("SAVEPOINT rqlite_row");
        writer.clearTrouble();
        var result = write(statement, values, compiled);
        if (writer.rolledBack()) return result;
        if (writer.refusal().isPresent()) return undo(writer.refusal().get());
        var refused = writer.attempt("RELEASE rqlite_row");
        return refused.map(e -> undo(failed(e))).orElse(result);
    }

    private StatementResult undo(Failed result) {
        writer.run("ROLLBACK TO rqlite_row");
        writer.run("RELEASE rqlite_row");
        writer.counters().undone();
        return result;
    }

    private StatementResult step(
            SqlStatement statement, @Nullable Object[] values, Compiled compiled, boolean answersRows) {
        var begun = System.nanoTime();
        var sql = isOptimize(statement) ? OPTIMIZE : statement.text();
        writer.checkNotStopped();
        writer.applying(Optional.of(new Applying(Objects.requireNonNull(request), sql)));
        SqliteStatement running;
        try {
            var objection = writer.objection(statement);
            if (objection.isPresent()) return objection.get();
            writer.beginStatement(statement);
            running = compiled.take(sql);
        } catch (SqliteException e) {
            return failed(e);
        }
        try {
            writer.steps().counting(true);
            var row = running.execute(values);
            var result = answersRows ? rows(statement, running, row, begun) : counters(statement, running, row);
            writer.steps().counting(false);
            if (statement.verb().changesRows()) writer.checkRows();
            count(statement, true);
            return answersRows ? result : executed(begun);
        } catch (SqliteException e) {
            writer.steps().counting(false);
            writer.checkNotStopped();
            var result = failure(e, statement);
            count(statement, hasRun(e, sql));
            return result;
        } finally {
            compiled.give(sql, running);
        }
    }

    /// Whether a statement that failed was at fault when it ran. One that was kept may be compiled anew
    /// then, where another node has compiled it before.
    private boolean hasRun(SqliteException fault, String sql) {
        if (fault.primaryCode() != ResultCodes.ERROR) return true;
        try (var _ = writer.connection().prepare(sql)) {
            return true;
        } catch (SqliteException _) {
            return false;
        }
    }

    private void count(SqlStatement statement, boolean ran) {
        writer.counters().after(statement, ran, writer.schema().insertsOfTheirOwn());
        var movesRowid = switch (statement.verb()) {
            case VACUUM, CREATE, DROP, ALTER, ANALYZE, REINDEX -> true;
            case UPDATE, DELETE -> writer.schema().virtualTables();
            default -> false;
        };
        if (movesRowid) writer.counters().keepRowid();
    }

    private StatementResult rows(SqlStatement statement, SqliteStatement running, boolean first, long begun) {
        // the log does not say how a client would like a read's columns named
        var withTables = statement.readOnly() || exact != null;
        var columns = withTables ? WrittenRows.columnsOfTables(running) : WrittenRows.columns(running);
        var rows = new WrittenRows();
        var fits = true;
        var left = exact == null || exact.rowsMax() == 0 ? Long.MAX_VALUE : exact.rowsMax();
        for (var row = first; row; row = running.step()) {
            if (left-- > 0) fits = fits && rows.add(running, columns.size());
            if (left == 0 && statement.readOnly()) break;
        }
        if (!fits) {
            var tooLarge = new Failed(0, WrittenRows.tooLarge());
            // in the exact form a statement that fails has changed nothing
            if (exact != null && statement.returning()) writer.refuse(tooLarge);
            return tooLarge;
        }
        return new Selected(columns, rows.rows(), System.nanoTime() - begun);
    }

    // a SELECT has done nothing by its first row and would do nothing by its last
    private static StatementResult counters(SqlStatement statement, SqliteStatement running, boolean first) {
        if (statement.verb().reads()) return EMPTY;
        for (var row = first; row; ) row = running.step();
        return EMPTY;
    }

    private Executed executed(long begun) {
        var counters = writer.counters();
        return new Executed(counters.lastInsertId(), counters.rowsAffected(), System.nanoTime() - begun);
    }

    private Failed failure(SqliteException e, SqlStatement statement) {
        if (e.primaryCode() == ResultCodes.INTERRUPT && writer.steps().reached())
            return StepBudget.usedUp(statement.readOnly());
        if (e.primaryCode() == ResultCodes.FULL && writer.sequenceExhausted()) return new Failed(e.code(), message(e));
        if (ResultCodes.lacksRoom(e) && onlyReads()) return new Failed(e.code(), message(e));
        if (ResultCodes.isInconsistency(e) && filesAreSound()) return inconsistent(e);
        return failed(e);
    }

    // once for each request, because it reads the whole database
    private boolean filesAreSound() {
        if (!foundSound) foundSound = !writer.damage().isDamaged().getAsBoolean();
        return foundSound;
    }

    /// The fault is in the content, so every node meets it. SQLite may have left the statement half done, and refuses
    /// further writes in this transaction.
    private Failed inconsistent(SqliteException e) {
        writer.attempt("ROLLBACK"); // fails if there is no transaction
        writer.schema().invalidate();
        writer.statisticsRolledBack();
        return new Failed(
                e.code(),
                message(e) + ": an index does not match its table; see PRAGMA integrity_check and run REINDEX");
    }

    /// Whether nothing depends on how the request ends: a read at level `strong` needs room for its sorts, which
    /// one node may lack.
    private boolean onlyReads() {
        if (request == null) return false;
        return switch (request.kind()) {
            case QUERY -> true;
            case EXECUTE -> false;
            case REQUEST ->
                request.statements().stream()
                        .allMatch(text -> scripts.script(text.sql()).readOnly());
        };
    }

    private Failed failed(SqliteException e) {
        ResultCodes.haltIfBroken(e);
        writer.damage().notice(e);
        return new Failed(e.code(), message(e));
    }

    private static String message(SqliteException e) {
        return String.valueOf(e.getMessage());
    }

    private static boolean isOptimize(SqlStatement statement) {
        return statement
                .pragma()
                .filter(pragma -> pragma.name().equals("optimize"))
                .isPresent();
    }
}
