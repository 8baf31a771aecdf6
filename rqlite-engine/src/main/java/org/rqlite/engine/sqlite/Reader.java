// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.BackupSink;
import org.rqlite.api.Column;
import org.rqlite.api.Exact;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.Rebuild;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// A read-only connection that answers one request at a time, row by row from the cursor to the sink.
/// Used by one thread, except for [#interruptIfStopped].
final class Reader implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Reader.class.getName());
    private static final String READS_SCHEMA = "SELECT count(*) FROM sqlite_schema";
    private static final String BEGINS_READING = "SELECT 1 FROM sqlite_schema LIMIT 1";
    private static final String BEGINS = "SAVEPOINT rqlite_read"; // a transaction, unless one is open already
    private static final String SMALL_CACHE = "PRAGMA cache_size = -2048";

    private static final int INTERVAL = 1000; // steps between two looks at the clock
    private static final String PAGES_IN_USE =
            "SELECT page_count - freelist_count FROM pragma_page_count, pragma_freelist_count";
    private static final String PAGES_OF_INDEXES = "SELECT count(*) FROM (SELECT 1 FROM dbstat WHERE name IN"
            + " (SELECT name FROM sqlite_schema WHERE type = 'index') LIMIT ?1)";
    private static final String PAGES_OF_TABLE = "SELECT count(*) FROM (SELECT 1 FROM dbstat WHERE name ="
            + " ifnull((SELECT name FROM sqlite_schema WHERE type = 'table' AND name = ?1 COLLATE NOCASE), '')"
            + " LIMIT ?2)"; // for dbstat no name would mean every name

    private final EngineConfig config;
    private final ScriptCache scripts;
    private final LargeValues largeValues;
    private final int valueSizeMax;
    private final ValueLimit valueLimit = new ValueLimit();
    private final DamageCheck damage;
    private final Supplier<ReadSettings> settings;
    private SqliteConnection connection; // replaced only while no limit is set
    private StatementCache statements;
    private boolean extra;
    private boolean caseSensitiveLike;
    private boolean holdsState; // from beginReading to unpin
    private @Nullable RequestFunctions functions; // of a pin, whose reads must be repeatable
    private ReadLimit limit = ReadLimit.NONE; // of the request that runs; written under this object's monitor
    private long valueBytesMax; // of the statement that runs, or ran last
    private boolean qualified; // of the request that runs
    private @Nullable Exact exact; // likewise

    private Reader(EngineConfig config, ScriptCache scripts, Supplier<ReadSettings> settings, LargeValues largeValues) {
        this.config = config;
        connection = connect(config, settings.get().foreignKeys());
        this.settings = settings;
        this.scripts = scripts;
        this.largeValues = largeValues;
        valueSizeMax = config.valueSizeMax();
        damage = config.damage();
        statements = new StatementCache(connection);
        equip();
    }

    private void equip() {
        limitValuesToHeap();
        connection.define("last_insert_rowid", 0, false, call -> call.answer(exact == null ? 0 : exact.lastInsertId()));
        connection.onProgress(INTERVAL, () -> limit.reached());
    }

    /// Takes `case_sensitive_like` over from the writer. Switching it off needs a new connection, see
    /// [LikeSetting].
    private void followWriter() {
        var wanted = settings.get();
        if (holdsState || wanted.caseSensitiveLike() == caseSensitiveLike) return;
        if (wanted.caseSensitiveLike()) {
            connection.run(READS_SCHEMA); // the one that it remembers may still index LIKE
            connection.run(LikeSetting.ON);
        } else {
            var next = connect(config, wanted.foreignKeys());
            close();
            connection = next;
            statements = new StatementCache(next);
            functions = null;
            equip();
            if (extra) connection.run(SMALL_CACHE);
        }
        caseSensitiveLike = wanted.caseSensitiveLike();
    }

    static Reader open(
            EngineConfig config, ScriptCache scripts, Supplier<ReadSettings> settings, LargeValues largeValues) {
        return new Reader(config, scripts, settings, largeValues);
    }

    /// Opens a reader with a small cache, since there may be many of these.
    ///
    /// @throws OverloadedException if that fails, for example for lack of file descriptors
    static Reader openExtra(
            EngineConfig config, ScriptCache scripts, Supplier<ReadSettings> settings, LargeValues largeValues) {
        try {
            var reader = open(config, scripts, settings, largeValues);
            reader.extra = true;
            reader.connection.run(SMALL_CACHE);
            return reader;
        } catch (SqliteException e) {
            config.damage().notice(e);
            throw new OverloadedException("cannot open another read connection, try again later: " + e.getMessage());
        }
    }

    private static void setForeignKeys(SqliteConnection connection, boolean on) {
        connection.run("PRAGMA foreign_keys = " + (on ? "ON" : "OFF"));
    }

    /// Opens the file that a writer holds open, unable to change anything.
    static SqliteConnection connect(EngineConfig config, boolean foreignKeys) {
        var connection = config.extensions().active().forReading(() -> LowLevelSqlite.readOnly(config.databaseFile()));
        try {
            return configure(connection, config, foreignKeys);
        } catch (SqliteException e) {
            connection.close();
            throw e;
        }
    }

    private static SqliteConnection configure(SqliteConnection connection, EngineConfig config, boolean foreignKeys) {
        connection.run("PRAGMA query_only = ON");
        connection.busyTimeoutMillis(5000);
        connection.run("PRAGMA synchronous = OFF");
        setForeignKeys(connection, foreignKeys);
        connection.run("PRAGMA cache_size = -16384");
        connection.run("PRAGMA mmap_size = " + (config.mmap() ? 268_435_456 : 0));
        connection.run("PRAGMA temp_store = FILE");
        ClientLimits.set(connection, config);
        MathFunctions.install(connection); // an index holds what the writer has reckoned
        connection.run(READS_SCHEMA);
        return connection;
    }

    private void limitValuesToHeap() {
        connection.limit(SqliteConnection.Limit.LENGTH, usualValueBytesMax());
    }

    private int usualValueBytesMax() {
        return (int) Math.min(valueSizeMax, largeValues.valueBytesMax());
    }

    private synchronized void limitBy(ReadLimit next) {
        limit = next;
    }

    /// Interrupts the statement that runs if its limit is reached. Any thread.
    ///
    /// The progress handler is too late for costly steps: a thousand of them may allocate gigabytes.
    /// The monitor keeps the interrupt away from the `ROLLBACK` after a read, and from the next read.
    synchronized void interruptIfStopped() {
        if (limit.reached()) connection.interrupt();
    }

    boolean isBlank() {
        followWriter();
        try (var statement = connection.prepare(
                "SELECT 1 FROM sqlite_schema UNION ALL SELECT 1 FROM pragma_schema_version WHERE schema_version <> 0")) {
            return !statement.execute(SqliteStatement.NO_VALUES);
        }
    }

    /// Answers a request.
    void read(Request request, ReadLimit requestLimit, ResultSink results) {
        followWriter();
        if (request.transaction()) connection.run(BEGINS);
        limitBy(requestLimit);
        qualified = request.qualified();
        exact = request.exact().orElse(null);
        try {
            for (var text : request.statements()) {
                if (!text.sql().isEmpty() && !read(text, results) && exact != null) break;
            }
        } finally {
            limitBy(ReadLimit.NONE);
            if (request.transaction()) endTransaction();
        }
    }

    /// Stays with the present state of the database until [#unpin].
    void pin() {
        beginReading();
        if (functions == null) functions = RequestFunctions.install(connection);
        functions.limitBlobs(largeValues.valueBytesMax());
    }

    /// The same with SQLite's own functions of time and chance.
    void beginReading() {
        followWriter();
        holdsState = true;
        connection.run("BEGIN");
        var first = statements.take(BEGINS_READING);
        try {
            first.execute(SqliteStatement.NO_VALUES);
        } finally {
            statements.give(BEGINS_READING, first);
        }
    }

    /// Answers a request of one text in the exact form from the pinned state, with the request's time and seed.
    ///
    /// @return false if SQLite has let the state go, as it does after some errors
    boolean readPinned(LoggedRequest request, ReadLimit requestLimit, ResultSink results) {
        Objects.requireNonNull(functions).begin(request.timeMillis(), request.seed());
        limitBy(requestLimit);
        qualified = false;
        exact = request.exact().orElseThrow();
        try {
            if (read(request.statements().getFirst(), results)) return true;
        } finally {
            limitBy(ReadLimit.NONE);
        }
        try {
            connection.run("BEGIN"); // succeeds only outside of a transaction
            return false;
        } catch (SqliteException e) {
            return e.primaryCode() == ResultCodes.ERROR;
        }
    }

    void unpin() {
        holdsState = false;
        endTransaction();
    }

    /// Writes the database down as SQL text, from one state of it.
    ///
    /// @param tables the only ones; empty for all
    void dump(Set<String> tables, ReadLimit dumpLimit, BackupSink sink) {
        followWriter();
        connection.run(BEGINS);
        limitBy(dumpLimit);
        try {
            new SqlDump(connection, dumpLimit, sink).write(tables);
        } finally {
            limitBy(ReadLimit.NONE);
            endTransaction();
        }
    }

    /// See [PlatformIndexes].
    List<String> platformIndexes() {
        followWriter();
        return PlatformIndexes.in(connection);
    }

    /// Writes one state of the database into a new file, without gaps.
    void vacuumInto(Path file, ReadLimit vacuumLimit) {
        followWriter();
        connection.run("PRAGMA query_only = OFF"); // which means the new file, too
        connection.limit(SqliteConnection.Limit.ATTACHED, 1); // it needs one
        connection.limit(SqliteConnection.Limit.LENGTH, valueSizeMax); // no value passes through the heap
        limitBy(vacuumLimit);
        try (var statement = connection.prepare("VACUUM INTO ?1")) {
            statement.execute(new Object[] {file.toString()});
        } finally {
            limitBy(ReadLimit.NONE);
            limitValuesToHeap();
            connection.limit(SqliteConnection.Limit.ATTACHED, 0);
            connection.run("PRAGMA query_only = ON");
        }
    }

    /// How much there is of what a statement writes anew.
    ///
    /// @param enough bytes after which no more are counted: each page has to be looked at
    /// @return bytes, about
    long size(Rebuild rebuild, long enough, ReadLimit sizeLimit) {
        followWriter();
        var pageSize = number("PRAGMA page_size");
        var pages = enough / pageSize + 1;
        limitBy(sizeLimit);
        try {
            return pageSize
                    * switch (rebuild) {
                        case Rebuild.Everything _ -> number(PAGES_IN_USE);
                        case Rebuild.Indexes _ -> number(PAGES_OF_INDEXES, pages);
                        case Rebuild.Table(var name) -> number(PAGES_OF_TABLE, name, pages);
                    };
        } finally {
            limitBy(ReadLimit.NONE);
        }
    }

    private long number(String sql, Object... values) {
        try (var statement = connection.prepare(sql)) {
            statement.execute(values);
            return statement.columnLong(0);
        }
    }

    private void endTransaction() {
        try {
            connection.run("ROLLBACK"); // it only read
        } catch (SqliteException e) {
            LOG.log(Level.DEBUG, "transaction was ended by SQLite, error={0}", e.getMessage());
        }
    }

    /// @return whether it has succeeded
    private boolean read(Statement text, ResultSink results) {
        valueBytesMax = Long.MAX_VALUE;
        try {
            if (exact != null && exact.describes()) describe(text, results);
            else run(text, results);
            return true;
        } catch (SqliteException e) {
            damage.notice(e);
            var message = String.valueOf(e.getMessage());
            switch (e.primaryCode()) {
                case ResultCodes.READ_ONLY -> results.failed(e.code(), TextRunner.WRITE_IN_QUERY);
                case ResultCodes.INTERRUPT -> results.failed(e.code(), limit.reason());
                case ResultCodes.TOO_BIG ->
                    results.failed(
                            e.code(),
                            valueBytesMax < usualValueBytesMax()
                                    ? ValueLimit.exceeded(valueBytesMax)
                                    : message + largeValues.advice(valueSizeMax));
                default -> results.failed(e.code(), message);
            }
            return false;
        }
    }

    // a PRAGMA may take effect when it is compiled
    private void describe(Statement text, ResultSink results) {
        var all = scripts.script(text.sql()).statements();
        if (all.isEmpty()
                || (all.getLast().verb() == Verb.PRAGMA && !all.getLast().readOnly())) {
            noRows(results);
            return;
        }
        connection.run(READS_SCHEMA); // nothing else would notice that it has changed
        try (var compiled = connection.prepare(all.getLast().text())) {
            results.columns(columns(compiled));
            results.rowsEnd(0);
        }
    }

    // all statements of the text are compiled; in rqlite's form only the last one runs
    private void run(Statement text, ResultSink results) {
        var fault = Arguments.fault(text.parameters());
        if (fault.isPresent()) throw new SqliteException(0, fault.get());
        var script = scripts.script(text.sql());
        var arguments = new Arguments(text.parameters());
        var mismatch = exact == null ? Optional.<String>empty() : arguments.mismatch(script);
        if (mismatch.isPresent()) throw new SqliteException(ResultCodes.RANGE, mismatch.get());
        var last = script.statements().size() - (script.blankTail() && exact == null ? 0 : 1);
        for (var i = 0; i < script.statements().size(); i++) {
            var statement = script.statements().get(i);
            if (!arguments.suffice(statement)) {
                throw new SqliteException(0, TextRunner.missing(statement.parameterCount(), arguments.left()));
            }
            var values = arguments.next(statement);
            if (exact == null && (statement.changesConnectionState() || statement.lastsForRequest())) {
                // of this connection it would change nothing that matters, and it must not outlive the request
                if (i == last) noRows(results);
                continue;
            }
            if (!statement.readOnly()) throw refusal(statement);
            if (statement
                    .pragma()
                    .filter(pragma -> pragma.name().equals("foreign_keys"))
                    .isPresent())
                setForeignKeys(connection, settings.get().foreignKeys()); // whoever asks means the writes
            if (statement.features().contains(Feature.CHECKS_INTEGRITY)) {
                reconnectVirtualTables();
                damage.suspect().run(); // the check reports damage as rows, not as an error
            }
            if (i == last) stepWithinMemory(statement, () -> step(statement, values, results));
            else if (exact != null) stepWithinMemory(statement, () -> skip(statement, values));
            else statements.give(statement.text(), compile(statement.text()));
        }
        if (script.isBlank() || last == script.statements().size()) noRows(results);
    }

    /// FTS5 checks an index against the list of segments that this connection saw last, and would report those that
    /// the writer has merged since as corruption. A search refreshes the list, but a check does not.
    private void reconnectVirtualTables() {
        connection.run("PRAGMA writable_schema = RESET");
    }

    // what is wrong with it anyway is said first; it is never run, whatever SQLite would make of it here
    private SqliteException refusal(SqlStatement statement) {
        if (statement.verb().changesRows() || statement.verb() == Verb.OTHER)
            statements.give(statement.text(), compile(statement.text()));
        return new SqliteException(ResultCodes.READ_ONLY, TextRunner.WRITE_IN_QUERY);
    }

    /// SQLite compiles by the schema that it remembers, and looks whether that is the present one only when a statement
    /// runs. So an error is believed when it comes again after one has run.
    private SqliteStatement compile(String sql) {
        try {
            return statements.take(sql);
        } catch (SqliteException _) {
            connection.run(READS_SCHEMA);
            return statements.take(sql);
        }
    }

    private void stepWithinMemory(SqlStatement statement, Runnable step) {
        var schema = settings.get().schema();
        valueBytesMax =
                schema.mayEnlarge(statement) ? valueLimit.bytesMax(connection, statement, schema) : Long.MAX_VALUE;
        var lowered = valueBytesMax < usualValueBytesMax();
        if (lowered) connection.limit(SqliteConnection.Limit.LENGTH, (int) valueBytesMax);
        try {
            step.run();
        } finally {
            if (lowered) limitValuesToHeap();
        }
    }

    /// Runs a statement whose rows nobody gets, as far as the writer would (S18).
    private void skip(SqlStatement statement, @Nullable Object[] values) {
        limit.check();
        var running = compile(statement.text());
        try {
            var left = rowsMax();
            for (var row = running.execute(values); row; ) row = --left > 0 && running.step();
        } finally {
            statements.give(statement.text(), running);
        }
    }

    private long rowsMax() {
        return exact == null || exact.rowsMax() == 0 ? Long.MAX_VALUE : exact.rowsMax();
    }

    private void step(SqlStatement statement, @Nullable Object[] values, ResultSink results) {
        var begun = System.nanoTime();
        limit.check();
        var sql = statement.text();
        var running = compile(sql);
        try {
            var row = running.execute(values);
            var columns = columns(running);
            results.columns(columns);
            try (var cursor = new CursorRow(running, columns.size(), limit, largeValues)) {
                var left = rowsMax();
                while (row) {
                    limit.check();
                    results.row(cursor);
                    cursor.release();
                    row = --left > 0 && running.step();
                }
            }
            results.rowsEnd(System.nanoTime() - begun);
        } finally {
            statements.give(sql, running);
        }
    }

    private List<Column> columns(SqliteStatement running) {
        if (exact != null) return WrittenRows.columnsOfTables(running);
        if (!qualified) return WrittenRows.columns(running);
        return WrittenRows.columnsOfTables(running).stream()
                .map(Column::qualified)
                .toList();
    }

    private static void noRows(ResultSink results) {
        results.columns(List.of());
        results.rowsEnd(0);
    }

    @Override
    public void close() {
        statements.close();
        connection.close();
        if (functions != null) functions.close();
    }
}
