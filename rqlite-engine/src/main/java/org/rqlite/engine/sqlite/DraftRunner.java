// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.List;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Runs requests as [RequestRunner] would, but inside one transaction that is never committed. A client's own
/// transaction becomes a savepoint. One thread.
final class DraftRunner {
    private static final int VALUE_OVERHEAD = 32;
    private static final String SHADOW_TRIGGERS = "SELECT count(*) FROM (SELECT type, tbl_name FROM main.sqlite_schema"
            + " UNION ALL SELECT type, tbl_name FROM temp.sqlite_schema) WHERE type = 'trigger'"
            + " AND tbl_name COLLATE NOCASE IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')";

    private final Writer writer;
    private final ScriptCache scripts;
    private final TextRunner texts;
    private final Compiled compiled;
    private List<StatementResult> results = new ArrayList<>(); // of the request that runs
    private boolean inTransaction; // one that the request has begun, or that it is
    private boolean untouched; // no statement has run in this draft
    private long shadowTriggersBefore = -1; // counted before a CREATE that is not yet checked
    private long rollbacks; // of the connection when the transaction began
    private boolean restarted; // SQLite has rolled this draft back

    DraftRunner(Writer writer, ScriptCache scripts) {
        this.writer = writer;
        this.scripts = scripts;
        texts = new TextRunner(writer, scripts, this::replaces);
        compiled = new Compiled.Kept(writer.statements());
    }

    /// Begins the transaction.
    ///
    /// @param lastInsertId of the writer that applies the log
    void begin(long lastInsertId) {
        beginTransaction();
        writer.counters().begin(lastInsertId);
        writer.capture().beginDraft();
        untouched = true;
        restarted = false;
    }

    /// Ends the transaction.
    void rollBack() {
        texts.end();
        results = new ArrayList<>();
        if (!isRolledBack()) writer.run("ROLLBACK");
    }

    /// Whether a request may leave something behind on the connection that a rollback does not undo.
    boolean leavesTraces(LoggedRequest request) {
        return request.statements().stream()
                .flatMap(text -> scripts.script(text.sql()).statements().stream())
                .anyMatch(statement -> statement.verb().changesSchema() || statement.verb() == Verb.PRAGMA);
    }

    /// Whether SQLite has rolled the draft back, as `OR ROLLBACK` does, so that it lacks what ran before.
    boolean wasRestarted() {
        return restarted;
    }

    /// The results of the texts of the last request that came to their end.
    List<StatementResult> results() {
        return List.copyOf(results);
    }

    /// Runs a request.
    ///
    /// @param watch is told of each text, and of each reason to stop
    void run(LoggedRequest request, DraftWatch watch) {
        results = new ArrayList<>();
        writer.functions().begin(request.timeMillis(), request.seed());
        if (request.exact().isPresent()) texts.beginCounters(request);
        texts.begin(request);
        inTransaction = false;
        if (request.transaction()) open();
        var failed = false;
        for (var i = 0; i < request.statements().size() && !failed; i++) {
            var text = request.statements().get(i);
            if (text.sql().isEmpty()) continue;
            if (!watch.beginText(i)) return;
            writer.clearTrouble();
            writer.steps().begin(request.stepBudget());
            // a savepoint makes virtual tables write, which can fail; otherwise it would only cost time
            var guarded = !request.transaction() && writer.schema().virtualTables();
            var result = texts.run(text, request.kind(), compiled, guarded);
            checkShadowTriggers();
            if (writer.capture().lacksRoom()) watch.stop(new Draft.OutOfRoom());
            if (writer.steps().reached()) watch.outOfBudget();
            if (!watch.endText(size(result))) return;
            results.add(result);
            if (isRolledBack()) restart();
            failed = request.stopsAtFailure() && result instanceof StatementResult.Failed;
        }
        close(failed || !request.transaction());
    }

    private void beginTransaction() {
        writer.run("BEGIN IMMEDIATE");
        writer.clearTrouble();
        rollbacks = writer.rollbacks();
    }

    private boolean isRolledBack() {
        return writer.rollbacks() != rollbacks;
    }

    private void restart() {
        beginTransaction();
        writer.schema().invalidate();
        inTransaction = false;
        restarted = true;
    }

    /// Stands in for the statements that would end the draft's transaction, or that do not work inside one.
    ///
    /// @return false if the statement is to run as it is
    private boolean replaces(SqlStatement statement) {
        // outside the transaction the statement would commit
        if (isRolledBack()) throw new SqliteException(ResultCodes.ERROR, "SQLite has ended the transaction");
        checkShadowTriggers();
        if (statement.verb() == Verb.CREATE) shadowTriggersBefore = shadowTriggers();
        if (isForeignKeys(statement) && !inTransaction) {
            setForeignKeys(statement);
            return true;
        }
        untouched = false;
        switch (statement.verb()) {
            case BEGIN -> open();
            case COMMIT, END -> close(false);
            case ROLLBACK -> {
                if (statement.features().contains(Feature.TO_SAVEPOINT)) return false;
                close(true);
            }
            case VACUUM -> {} // it always ends, and the store knows how much room it needs
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Refuses what the last `CREATE` has made, as SQLite's defensive mode would: if such a trigger fails, FTS5 can
    /// crash the process.
    private void checkShadowTriggers() {
        var before = shadowTriggersBefore;
        shadowTriggersBefore = -1;
        if (before >= 0 && shadowTriggers() > before)
            throw new SqliteException(
                    ResultCodes.ERROR, "cannot create triggers on the shadow tables of a virtual table");
    }

    private long shadowTriggers() {
        return writer.schema().virtualTables() ? writer.number(SHADOW_TRIGGERS) : 0;
    }

    private static boolean isForeignKeys(SqlStatement statement) {
        return statement.changesConnectionState()
                && statement.pragma().orElseThrow().name().equals("foreign_keys");
    }

    // Inside a transaction the setting cannot change; deferring the checks at least lets the same statements succeed.
    private void setForeignKeys(SqlStatement statement) {
        if (!untouched) {
            writer.connection().run("PRAGMA defer_foreign_keys = ON");
            return;
        }
        writer.run("ROLLBACK");
        writer.attempt(statement.text());
        beginTransaction();
    }

    private void open() {
        if (!inTransaction) writer.run("SAVEPOINT rqlite_draft");
        inTransaction = true;
    }

    // the client may have released an outer savepoint, and ours with it
    private void close(boolean undo) {
        if (!inTransaction) return;
        inTransaction = false;
        if (undo) writer.attempt("ROLLBACK TO rqlite_draft");
        writer.attempt("RELEASE rqlite_draft");
    }

    private static long size(StatementResult result) {
        if (!(result instanceof StatementResult.Selected selected)) return 0;
        var bytes = 0L;
        for (var row : selected.rows()) {
            for (var value : row) bytes += VALUE_OVERHEAD + GroupApplier.size(value);
        }
        return bytes;
    }
}
