// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Exact;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Executed;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.api.StatementResult.Selected;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Runs one statement of a client on a writing connection, whether in a draft, in a redo or from the log (S18).
/// One thread.
final class StatementRunner {
    static final StatementResult EMPTY = new Executed(0, 0, 0);
    static final Selected NO_ROWS = new Selected(List.of(), List.of(), 0);

    // decides by the whole table set, not by what this connection happened to ask before
    private static final String OPTIMIZE = "PRAGMA optimize(0x10012)";

    private static final Pattern PLAIN_INSERT = Pattern.compile("(?i)\\s*INSERT\\s+INTO\\b");
    private static final Failed PAGES =
            new Failed(1, "dbstat is not supported in writes: it differs from node to node");

    private final Writer writer;
    private final ScriptCache scripts;
    private final Drafting drafting;
    private final Sequences sequences;
    private @Nullable LoggedRequest request; // that the statements are of
    private @Nullable Exact exact; // of that request, or of its step that runs
    private boolean foundSound; // the files were checked during this request

    /// What a draft does differently.
    interface Drafting {
        /// For the log.
        Drafting NONE = new Drafting() {};

        /// Is offered each statement that may write.
        ///
        /// @return its result if the draft has imitated it; empty if it is to run
        default Optional<StatementResult> imitate(SqlStatement statement) {
            return Optional.empty();
        }

        /// Wraps the steps of each statement.
        default StatementResult limit(SqlStatement statement, Supplier<StatementResult> steps) {
            return steps.get();
        }
    }

    StatementRunner(Writer writer, ScriptCache scripts, Drafting drafting) {
        this.writer = writer;
        this.scripts = scripts;
        this.drafting = drafting;
        sequences = new Sequences(writer);
    }

    /// From now on statements are of this request.
    void begin(LoggedRequest of) {
        request = of;
        foundSound = false;
    }

    /// From now on results have the form of this request or step.
    void answerAs(LoggedRequest step) {
        exact = step.exact().orElse(null);
    }

    /// Forgets the request: it may be large.
    void end() {
        request = null;
        writer.applying(Optional.empty());
    }

    /// Runs a statement that only reads.
    StatementResult read(SqlStatement statement, @Nullable Object[] values, Mode mode) {
        return step(statement, values, mode, true);
    }

    /// Finds the errors of a statement without running it.
    StatementResult compileOnly(SqlStatement statement, Compiled compiled) {
        try {
            compiled.give(statement.text(), compiled.take(statement.text()));
            return NO_ROWS;
        } catch (SqliteException e) {
            return failed(e);
        }
    }

    /// Runs a statement that may write.
    StatementResult write(SqlStatement statement, @Nullable Object[] values, Mode mode) {
        var imitated = drafting.imitate(statement);
        if (imitated.isPresent()) return imitated.get();
        var rowidBefore = writer.counters().lastInsertId();
        var guards = statement.verb().changesRows() && (mode.guarded() || pendingTermsMayShow(statement));
        var result = guards ? guarded(statement, values, mode) : unguarded(statement, values, mode);
        if (!writer.undoesFailures()
                || !statement.verb().changesRows()
                || writer.refusal().isEmpty()) return result;
        writer.counters().restore(rowidBefore, 0); // after the highest rowid, SQLite may have chosen one at random
        return writer.refusal().get();
    }

    /// Whether a full-text table must write its pending terms before the counters are set, and not within
    /// the statement. FTS5 moves only `changes()`; FTS3 and FTS4 also move the rowid that the client is told.
    private boolean pendingTermsMayShow(SqlStatement statement) {
        return writer.undoesFailures()
                && writer.schema().virtualTables()
                && (writer.counters().areVisible() || (writer.schema().hasFts3() && !setsRowidLast(statement)));
    }

    /// Whether a statement sets the rowid after any pending terms are written. A savepoint for each row would
    /// make a bulk load of a full-text table four times slower.
    private boolean setsRowidLast(SqlStatement statement) {
        return exact == null
                && PLAIN_INSERT.matcher(statement.text()).lookingAt()
                && statement
                        .target()
                        .filter(target -> writer.schema().isVirtual(target.table()))
                        .isPresent();
    }

    private StatementResult unguarded(SqlStatement statement, @Nullable Object[] values, Mode mode) {
        if (writer.guessesPages(statement)) return PAGES;
        var vacuum = statement.verb() == Verb.VACUUM && !statement.features().contains(Feature.INTO);
        if (vacuum) writer.connection().limit(SqliteConnection.Limit.ATTACHED, 1); // it needs one
        var analyzes = statement.verb() == Verb.ANALYZE || isOptimize(statement);
        // it goes through the tables in an order that the connection's past decides, unless the schema is read anew
        if (analyzes) writer.readSchemaAnew();
        var answersRows = statement.returning() || (exact != null && statement.verb() == Verb.PRAGMA);
        try {
            if (!writer.capture().isOn()) return step(statement, values, mode, answersRows);
            return writer.capture().around(statement, () -> step(statement, values, mode, answersRows));
        } finally {
            if (statement.verb().changesSchema() || analyzes) writer.schema().invalidate();
            if (statement.verb().changesSchema() || analyzes) writer.statisticsChanged(analyzes);
            if (statement.verb() == Verb.ROLLBACK) writer.statisticsRolledBack();
            if (statement.verb() == Verb.ROLLBACK && exact != null) writer.schemaRolledBack();
            if (vacuum) writer.connection().limit(SqliteConnection.Limit.ATTACHED, 0);
        }
    }

    // an outermost savepoint is a transaction of its own: releasing it commits
    private StatementResult guarded(SqlStatement statement, @Nullable Object[] values, Mode mode) {
        writer.run("SAVEPOINT rqlite_row");
        writer.clearTrouble();
        var result = unguarded(statement, values, mode);
        if (writer.rolledBack()) return result;
        if (writer.refusal().isPresent()) return undo(writer.refusal().get());
        if (writer.needsUndo()) return undo(result);
        var refused = writer.attempt("RELEASE rqlite_row");
        return refused.map(e -> undo(failed(e))).orElse(result);
    }

    private StatementResult undo(StatementResult result) {
        writer.run("ROLLBACK TO rqlite_row");
        writer.run("RELEASE rqlite_row");
        writer.undone();
        return result;
    }

    private StatementResult step(SqlStatement statement, @Nullable Object[] values, Mode mode, boolean answersRows) {
        var begun = System.nanoTime();
        var sql = isOptimize(statement) ? OPTIMIZE : statement.text();
        writer.checkNotStopped();
        writer.applying(Optional.of(new Applying(Objects.requireNonNull(request), sql)));
        SqliteStatement running;
        boolean exhausted;
        try {
            var objection = writer.objection(statement);
            if (objection.isPresent()) return objection.get();
            if (writer.like().isRedundant(statement)) return answersRows ? NO_ROWS : executed(begun);
            writer.beginStatement(statement);
            exhausted = !mode.grouped() && writer.counters().unseen(() -> sequences.mayBeExhausted(statement));
            running = mode.compiled().take(sql);
        } catch (SqliteException e) {
            return failed(e);
        }
        try {
            var result = drafting.limit(statement, () -> {
                writer.steps().counting(true);
                var row = running.execute(values);
                return answersRows ? rows(statement, running, row, begun) : counters(statement, running, row);
            });
            writer.steps().counting(false);
            if (statement.verb().changesRows()) writer.checkRows();
            count(statement, true);
            return answersRows ? result : executed(begun);
        } catch (SqliteException e) {
            writer.steps().counting(false);
            writer.checkNotStopped();
            var result = lacksRowids(e, exhausted, mode) ? new Failed(e.code(), message(e)) : failure(e, statement);
            var ran = hasRun(e, sql);
            count(statement, ran);
            if (ran && statement.verb().changesRows() && ResultCodes.mayLeaveRows(e)) writer.failedHalfway();
            return result;
        } finally {
            mode.compiled().give(sql, running);
        }
    }

    /// Whether an error means that `AUTOINCREMENT` has used up its numbers, which SQLite reports as a full disk.
    ///
    /// @param exhausted what [Sequences#mayBeExhausted] said before the statement; it is not asked within a group
    private boolean lacksRowids(SqliteException error, boolean exhausted, Mode mode) {
        if (error.primaryCode() != ResultCodes.FULL || !writer.schema().hasSequences()) return false;
        if (mode.grouped()) {
            writer.refuse(Writer.HIGHEST_ROWID); // gives the group up; the run of the request alone decides
            return true;
        }
        if (!writer.undoesFailures() && !sequences.exhausted().isEmpty()) return true; // as those entries ran (S5)
        return (exhausted || writer.refusal().isPresent()) && sequences.diskHasRoom();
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
        var before = writer.counters().lastInsertId();
        writer.counters().after(statement, ran, writer.schema().insertsOfTheirOwn());
        // a virtual table may take a rowid without storing a row under it
        if (writer.undoesFailures()
                && before != Long.MAX_VALUE
                && writer.counters().lastInsertId() == Long.MAX_VALUE) writer.refuse(Writer.HIGHEST_ROWID);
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
            if ((exact != null || writer.undoesFailures()) && statement.returning()) writer.refuse(tooLarge);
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
