// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Runs requests as [RequestRunner] would, but inside one transaction that is never committed. A client's own
/// transaction becomes a savepoint. One thread.
final class DraftRunner implements StatementRunner.Drafting {
    private static final int VALUE_OVERHEAD = 32;
    // The work of further passes grows with the square of a request's rollbacks, and other writes wait meanwhile.
    private static final int PASSES_ALWAYS = 3;
    private static final long PASSES_NANOS_MAX = Duration.ofSeconds(1).toNanos();
    private static final String SHADOW_TRIGGERS = "SELECT count(*) FROM (SELECT type, tbl_name FROM main.sqlite_schema"
            + " UNION ALL SELECT type, tbl_name FROM temp.sqlite_schema) WHERE type = 'trigger'"
            + " AND tbl_name COLLATE NOCASE IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')";

    private final Writer writer;
    private final ScriptCache scripts;
    private final TextRunner texts;
    private final TransactionRunner transactions;
    private final NestedTransaction nested;
    private final KnownRollbacks knownRollbacks;
    private final ValueLimit valueLimit = new ValueLimit();
    private final long heapValueBytesMax;
    private List<StatementResult> results = new ArrayList<>(); // of the request that runs
    private int lastCounted; // the last text of that request whose rows the watch has counted
    private boolean inStep; // of a transaction of several calls, whose savepoints outlast it
    private boolean spoiled; // the draft holds rows that the log will undo
    private boolean untouched; // no statement has run in this draft
    private long shadowTriggersBefore = -1; // counted before a CREATE that is not yet checked
    private long rollbacks; // of the connection when the transaction began
    private boolean restarted; // SQLite has rolled this draft back

    DraftRunner(Writer writer, ScriptCache scripts) {
        this.writer = writer;
        this.scripts = scripts;
        texts = new TextRunner(writer, scripts, this);
        transactions = new TransactionRunner(writer, scripts, texts);
        nested = new NestedTransaction(writer);
        knownRollbacks = new KnownRollbacks(writer);
        heapValueBytesMax = writer.config().memory().bytes() / 4;
        writer.functions().limitBlobs(heapValueBytesMax);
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
        spoiled = false;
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

    /// Whether the state of the draft is not the one that its requests will leave, so that no other may follow.
    boolean isSpoiled() {
        return spoiled || restarted;
    }

    /// The results of the texts of the last request that came to their end.
    List<StatementResult> results() {
        return List.copyOf(results);
    }

    /// Runs a request.
    ///
    /// @param watch is told of each text, and of each reason to stop
    void run(LoggedRequest request, DraftWatch watch) {
        inStep = false;
        var first = untouched; // otherwise a rollback takes other requests along, and this one gets its own draft
        var lastInsertId = writer.counters().lastInsertId();
        beginRequest(request);
        var begun = System.nanoTime();
        for (var passes = 1; ; passes++) {
            var last = passes >= PASSES_ALWAYS && System.nanoTime() - begun > PASSES_NANOS_MAX;
            if (!pass(request, watch, last) || !first) return;
            rollBack();
            writer.restoreSettings();
            begin(lastInsertId);
            texts.begin(request);
        }
    }

    /// Runs the texts of a request from the first.
    ///
    /// @param last whether it goes on after a rollback, without the earlier statements
    /// @return whether it has ended at a rollback, and needs another pass
    private boolean pass(LoggedRequest request, DraftWatch watch, boolean last) {
        if (request.transaction()) nested.begin();
        var mode = needsSavepoints(request) ? Mode.inDraft(writer).withSavepoints() : Mode.inDraft(writer);
        var failed = false;
        for (var i = 0; i < request.statements().size() && !failed; i++) {
            var text = request.statements().get(i);
            if (text.sql().isEmpty()) continue;
            writer.steps().begin(request.stepBudget());
            var wasWhole = !restarted;
            var ends = request.transaction() && scripts.script(text.sql()).endsTransaction();
            if (!watched(i, watch, () -> ends ? RequestRunner.ENDS_TRANSACTION : texts.run(text, request.kind(), mode)))
                return false;
            spoiled |= writer.needsUndo() || writer.refusal().isPresent();
            failed = request.stopsAtFailure() && results.getLast() instanceof StatementResult.Failed;
            var repeats = wasWhole
                    && restarted
                    && !failed
                    && !last
                    && i + 1 < request.statements().size();
            if (repeats && !scripts.script(text.sql()).readOnly() && knownRollbacks.add(results.getLast())) return true;
        }
        if (failed || !request.transaction()) nested.rollBack();
        else nested.commit();
        return false;
    }

    /// Runs one step of a transaction of several calls, or redoes a whole commit.
    void step(LoggedRequest request, DraftWatch watch) {
        inStep = true;
        beginRequest(request);
        var mode = transactions.forStep(Mode.inDraft(writer));
        var _ = watched(
                0,
                watch,
                () -> request.drafted().isPresent()
                        ? transactions.run(request, mode)
                        : texts.run(request.statements().getFirst(), request.kind(), mode));
    }

    private void beginRequest(LoggedRequest request) {
        knownRollbacks.clear();
        lastCounted = -1;
        results = new ArrayList<>();
        texts.begin(request);
    }

    /// A savepoint copies each page that its statement changes, so a request does without if nothing of it follows a
    /// failure. But a savepoint also makes virtual tables write, which can fail.
    private boolean needsSavepoints(LoggedRequest request) {
        if (request.transaction()) return false;
        var all = request.statements();
        return writer.schema().virtualTables()
                || (all.size() > 1 && !request.stopsAtFailure())
                || all.stream()
                        .anyMatch(text -> scripts.script(text.sql()).statements().stream()
                                .anyMatch(statement -> statement.features().contains(Feature.VIRTUAL)));
    }

    /// Runs a text and adds its result.
    ///
    /// @return false if the request was stopped
    private boolean watched(int index, DraftWatch watch, Supplier<StatementResult> text) {
        if (!watch.beginText(index)) return false;
        writer.clearTrouble();
        var result = text.get();
        checkShadowTriggers();
        if (writer.capture().lacksRoom()) watch.stop(new Draft.OutOfRoom());
        if (writer.steps().reached()) watch.outOfBudget();
        if (!watch.endText(index > lastCounted ? size(result) : 0)) return false;
        lastCounted = Math.max(lastCounted, index);
        results.add(result);
        if (isRolledBack()) restart();
        return true;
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
        nested.forget();
        restarted = true;
    }

    /// Stands in for the statements that would end the draft's transaction, or that do not work inside one.
    @Override
    public Optional<StatementResult> imitate(SqlStatement statement) {
        // outside the transaction the statement would commit
        if (isRolledBack()) throw new SqliteException(ResultCodes.ERROR, "SQLite has ended the transaction");
        checkShadowTriggers();
        var rollback = knownRollbacks.next();
        if (rollback.isPresent()) {
            nested.rollBack();
            return rollback;
        }
        if (statement.verb() == Verb.CREATE) shadowTriggersBefore = shadowTriggers();
        if (isForeignKeys(statement) && !nested.isOpen()) {
            setForeignKeys(statement);
            return Optional.of(StatementRunner.EMPTY);
        }
        untouched = false;
        // it always ends, and the store knows how much room it needs
        if (statement.verb() == Verb.VACUUM && !nested.isOpen()) return Optional.of(StatementRunner.EMPTY);
        var imitates = inStep ? statement.endsTransaction() : statement.verb().controlsTransaction();
        return imitates ? nested.imitate(statement) : Optional.empty();
    }

    /// Lowers the largest size of a value to what this node can hold. The log has no such limit, so meeting it
    /// is not the statement's result: it stops the draft.
    @Override
    public StatementResult limit(SqlStatement statement, Supplier<StatementResult> steps) {
        var connection = writer.connection();
        var bytesMax = statement.readOnly() || statement.returning() ? heapValueBytesMax : Long.MAX_VALUE;
        var schema = writer.schema().computing();
        if (schema.mayEnlarge(statement)) {
            long share = writer.counters().unseen(() -> valueLimit.bytesMax(connection, statement, schema));
            bytesMax = Math.min(bytesMax, share);
        }
        if (bytesMax >= writer.config().valueSizeMax()) return steps.get();
        connection.limit(SqliteConnection.Limit.LENGTH, (int) bytesMax);
        try {
            return steps.get();
        } catch (SqliteException e) {
            throw e.code() == ResultCodes.TOO_BIG
                    ? new SqliteException(ResultCodes.NO_MEMORY, ValueLimit.exceeded(bytesMax))
                    : e;
        } finally {
            connection.limit(SqliteConnection.Limit.LENGTH, writer.config().valueSizeMax());
        }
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

    private static long size(StatementResult result) {
        if (!(result instanceof StatementResult.Selected selected)) return 0;
        var bytes = 0L;
        for (var row : selected.rows()) {
            for (var value : row) bytes += VALUE_OVERHEAD + GroupApplier.size(value);
        }
        return bytes;
    }
}
