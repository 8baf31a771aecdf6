// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Halt;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;

/// The one connection that changes the database, and what belongs to it. Apply thread only.
///
/// Its WAL is never trusted over a restart, so nothing is forced (A2); the main file changes in
/// [#checkpoint] alone (I5).
final class Writer implements AutoCloseable {
    static final Failed HIGHEST_ROWID =
            new Failed(0, "rowid 9223372036854775807 is not supported: SQLite would choose later ones at random");

    private static final System.Logger LOG = System.getLogger(Writer.class.getName());

    // feature levels
    private static final int WITHOUT_SAMPLES = 2;
    private static final int KEEPS_LAST_INSERT_ID = 2;
    private static final int OWN_LIMITS = 2;
    private static final int FLUSHES_VIRTUAL_TABLES = 4;
    private static final int RECONNECTS_VIRTUAL_TABLES = 4;
    private static final int REFUSES_LOCAL_TABLES = 4;
    private static final int KEEPS_FENCE = 4;
    private static final int UNDOES_FAILURES = 5;

    // or a request would be charged for loading it
    private static final String LOADS_SCHEMA = "SELECT count(*) FROM sqlite_schema";
    private static final int BUSY_TIMEOUT_MILLIS = 5000;
    private static final int CHECKPOINT_TIMEOUT_MILLIS = 250;

    private final SqliteConnection connection;
    private final EngineConfig config;
    private final StatementCache statements;
    private final StepCounter steps = new StepCounter();
    private final RequestFunctions functions;
    private final Counters counters;
    private final SchemaFacts schema;
    private final LocalTables localTables;
    private final Capture capture;
    private final LikeSetting like;
    private volatile ConnectionState state; // read by any thread; its last id is the one before the first request
    private long fence; // after the last request; that of `state` is the one after the last commit
    private boolean rolledBack; // a whole transaction, by SQLite or by us
    private long rollbacks; // how often that has happened
    private Optional<Failed> refusal = Optional.empty(); // of what the last statement did
    private boolean halfway; // the last statement has failed, and may have left rows
    private final IndexedTimes indexedTimes;
    private boolean statisticsChanged; // since the last call of `beginStatistics`
    private volatile ReadSettings readSettings; // read by any thread
    private int level = 1;
    private volatile Optional<Applying> applying = Optional.empty(); // read by any thread
    private volatile boolean stopped; // set by any thread

    private Writer(SqliteConnection connection, ConnectionState state, EngineConfig config) {
        this.config = config;
        this.connection = connection;
        this.state = state;
        fence = state.fence();
        statements = new StatementCache(connection);
        functions = RequestFunctions.install(connection);
        counters = Counters.install(connection, statements);
        schema = new SchemaFacts(statements);
        localTables = new LocalTables(connection, schema);
        indexedTimes = new IndexedTimes(statements, functions.timeFunctions(), schema);
        capture = new Capture(this);
        like = new LikeSetting(this, state.caseSensitiveLike());
        readSettings = currentReadSettings();
        connection.onProgress(StepCounter.INTERVAL, () -> stopped || steps.getAsBoolean());
        connection.onRollback(() -> {
            rolledBack = true;
            rollbacks++;
        });
        connection.onRowChange(this::changed);
    }

    private void changed(boolean inserted, String table, long rowid) {
        if (undoesFailures() && counters.isSetting()) return;
        if (rowid == Long.MAX_VALUE) refusal = Optional.of(HIGHEST_ROWID);
        indexedTimes.changed(table, rowid);
        if (inserted) counters.inserted(rowid);
    }

    /// Opens the database; settings in the order that each needs.
    static Writer open(EngineConfig config, ConnectionState state) {
        var connection = config.extensions().active().forWriting(() -> LowLevelSqlite.readWrite(config.databaseFile()));
        try {
            return on(connection, config, state);
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static Writer on(SqliteConnection connection, EngineConfig config, ConnectionState state) {
        connection.run("PRAGMA page_size = 4096");
        expect(connection, "PRAGMA journal_mode = WAL", "wal");
        connection.run("PRAGMA synchronous = OFF");
        expect(connection, "PRAGMA wal_autocheckpoint = 0", "0");
        connection.busyTimeoutMillis(BUSY_TIMEOUT_MILLIS);
        connection.run("PRAGMA cache_size = -65536");
        connection.run("PRAGMA temp_store = FILE");
        ClientLimits.set(connection, config);
        var writer = new Writer(connection, state, config);
        for (var pragma : state.pragmas()) if (!pragma.contains(LikeSetting.NAME)) connection.run(pragma);
        connection.run("BEGIN IMMEDIATE"); // makes -wal and -shm, which readers cannot
        connection.run("ROLLBACK");
        connection.run(LOADS_SCHEMA);
        ClientLimits.allowWhatTheDriverDoes(connection); // until the level is raised
        return writer;
    }

    /// Opens a connection that goes on where this one is, and closes this one. No transaction may be open.
    Writer reopen() {
        var next = open(config, state().withFence(fence));
        next.raise(level);
        next.counters.restore(counters.lastInsertId(), counters.rowsAffected());
        next.capture.follow(capture);
        schema.invalidate(); // so that the drafter is replaced
        close(); // not the last connection, so this is no checkpoint (I5)
        return next;
    }

    SqliteConnection connection() {
        return connection;
    }

    StatementCache statements() {
        return statements;
    }

    StepCounter steps() {
        return steps;
    }

    RequestFunctions functions() {
        return functions;
    }

    Counters counters() {
        return counters;
    }

    SchemaFacts schema() {
        return schema;
    }

    Capture capture() {
        return capture;
    }

    DamageCheck damage() {
        return config.damage();
    }

    EngineConfig config() {
        return config;
    }

    int level() {
        return level;
    }

    ConnectionState state() {
        return level < KEEPS_LAST_INSERT_ID ? state : state.withLastInsertId(counters.lastInsertId());
    }

    /// The state for the sake of its three settings; its numbers may be out of date.
    ConnectionState settings() {
        return state;
    }

    LikeSetting like() {
        return like;
    }

    /// Any thread.
    ReadSettings readSettings() {
        return readSettings;
    }

    private ReadSettings currentReadSettings() {
        return new ReadSettings(
                state.foreignKeys(), state.caseSensitiveLike() && like.isPossible(), schema.computing());
    }

    long fence() {
        return fence;
    }

    void fence(long next) {
        if (level >= KEEPS_FENCE) fence = next;
    }

    /// All requests so far are committed: whoever reads this fence and then the database sees them (T1).
    void publishFence() {
        readSettings = currentReadSettings();
        state = state.withFence(fence);
    }

    Optional<Applying> applying() {
        return applying;
    }

    void applying(Optional<Applying> statement) {
        applying = statement;
    }

    /// Interrupts the statement that runs, and all later ones. Any thread.
    void stop() {
        stopped = true;
    }

    /// Throws after [#stop], so that an interrupted statement never yields a result.
    void checkNotStopped() {
        if (stopped) throw new ApplyStoppedException();
    }

    /// Whether a transaction was rolled back since the last call of [#clearTrouble].
    boolean rolledBack() {
        return rolledBack;
    }

    /// The number of transactions that were rolled back on this connection.
    long rollbacks() {
        return rollbacks;
    }

    /// Why what was done since the last call of [#clearTrouble] must be undone, though SQLite has done it.
    Optional<Failed> refusal() {
        return refusal;
    }

    /// What the last statement did must be undone.
    void refuse(Failed why) {
        refusal = Optional.of(why);
    }

    /// Whether the level is one at which a failed statement is undone, and our savepoints leave no trace (S18).
    boolean undoesFailures() {
        return level >= UNDOES_FAILURES;
    }

    /// The last statement has failed, and may have left rows.
    void failedHalfway() {
        halfway = undoesFailures();
    }

    /// Whether the transaction holds rows of a statement that has failed halfway.
    boolean needsUndo() {
        return halfway;
    }

    /// The rows of the last statement were taken back.
    void undone() {
        halfway = false;
        counters.undone();
    }

    void clearTrouble() {
        halfway = false;
        rolledBack = false;
        refusal = Optional.empty();
    }

    /// Goes by the rules of a feature level from now on (S5).
    void raise(int featureLevel) {
        // until then each node went by what it had seen since its start
        if (level < KEEPS_LAST_INSERT_ID && featureLevel >= KEEPS_LAST_INSERT_ID)
            counters.restore(state.lastInsertId(), 0);
        var first = level < RECONNECTS_VIRTUAL_TABLES;
        level = featureLevel;
        if (level >= OWN_LIMITS) ClientLimits.allowWhatSqliteDoes(connection);
        if (like.isRuledOut()) {
            LOG.log(
                    Level.WARNING,
                    "case_sensitive_like is switched off: the schema indexes LIKE, or an extension replaces it");
            state = state.withoutCaseSensitiveLike();
        }
        if (like.needsNewConnection()) return; // which does the rest
        if (first) reconnectVirtualTables();
        if (level >= WITHOUT_SAMPLES && schema.hasSamples()) dropSamples();
    }

    /// Before a request whose SQL looks at the counters.
    void beginCounters() {
        counters.begin(level < KEEPS_LAST_INSERT_ID ? 0 : counters.lastInsertId());
    }

    /// Why a statement must not run, although SQLite would run it.
    Optional<Failed> objection(SqlStatement statement) {
        var aboutLike = like.objection(statement);
        if (aboutLike.isPresent() || level < REFUSES_LOCAL_TABLES) return aboutLike;
        var reserved = capture.objection(statement);
        return reserved.isPresent() ? reserved : localTables.refusal(statement);
    }

    /// Whether the text of a statement suggests that it reads `dbstat`, which takes a column of that name for the
    /// table.
    /// Entries of earlier levels keep that rule (S5); now [LocalTables] asks SQLite.
    boolean guessesPages(SqlStatement statement) {
        return level < REFUSES_LOCAL_TABLES
                && statement.features().contains(Feature.READS_PAGES)
                && !schema.hidesPages();
    }

    /// Makes the virtual tables forget what they keep in memory, as a restart would. Called between requests.
    void reconnectVirtualTables() {
        if (level < RECONNECTS_VIRTUAL_TABLES || !schema.virtualTables()) return;
        if (like.hidesSchema()) return;
        connection.run("PRAGMA writable_schema = RESET");
        connection.run(LOADS_SCHEMA);
    }

    /// Before a statement runs.
    void beginStatement(SqlStatement statement) {
        if (undoesFailures()) counters.align(statement, schema.virtualTables());
        var functions = schema.indexedTimeFunctions();
        if (!statement.indexedTimeFunctions().isEmpty()) {
            functions = new HashSet<>(functions);
            functions.addAll(statement.indexedTimeFunctions());
        }
        // an index of rows that are there cannot be undone row by row
        var indexes = switch (statement.verb()) {
            case ALTER, REINDEX -> true;
            case CREATE -> !statement.indexedTimeCalls().isEmpty();
            default -> false;
        };
        indexedTimes.begin(functions, level < WITHOUT_SAMPLES || indexes);
    }

    /// After a statement has changed rows.
    void checkRows() {
        if (level >= WITHOUT_SAMPLES && refusal.isEmpty() && indexedTimes.frozen())
            refusal = Optional.of(IndexedTimes.FROZEN);
    }

    /// Brings what SQLite remembers of the schema and its statistics into the state that a restart would find: it keeps
    /// more in mind than it writes down, and plans depend on it.
    void statisticsChanged(boolean analyzed) {
        statisticsChanged = true;
        if (analyzed && level >= WITHOUT_SAMPLES && schema.hasSamples()) dropSamples();
        else if (schema.hasStatistics()) readSchemaAnew();
    }

    /// From here on a rollback takes changes of statistics back.
    void beginStatistics() {
        statisticsChanged = false;
    }

    /// After a rollback: SQLite takes back what it wrote, not what it remembers.
    void statisticsRolledBack() {
        if (statisticsChanged) readSchemaAnew();
    }

    /// After a rollback to a savepoint, which may have taken back a change of the schema.
    void schemaRolledBack() {
        if (statisticsChanged) schema.invalidate();
    }

    /// With samples of values the planner calls functions while it compiles, and a kept plan would remember what they
    /// said.
    private void dropSamples() {
        run("DELETE FROM main.sqlite_stat4 WHERE rowid > 0"); // without WHERE it writes to an empty table, too
        readSchemaAnew();
    }

    /// A reset disconnects the virtual tables. A savepoint first makes FTS write the terms that it holds in memory.
    void readSchemaAnew() {
        if (level >= FLUSHES_VIRTUAL_TABLES && attempt("SAVEPOINT rqlite_flush").isEmpty()) run("RELEASE rqlite_flush");
        connection.run("PRAGMA writable_schema = RESET");
    }

    /// Runs a statement of our own, kept for the next time.
    void run(String sql) {
        var statement = statements.take(sql);
        try {
            statement.execute(SqliteStatement.NO_VALUES);
        } finally {
            statements.give(sql, statement);
        }
    }

    /// Runs a statement of our own.
    ///
    /// @return what SQLite said against it
    Optional<SqliteException> attempt(String sql) {
        try {
            run(sql);
            return Optional.empty();
        } catch (SqliteException e) {
            checkNotStopped();
            ResultCodes.haltIfBroken(e);
            damage().notice(e);
            return Optional.of(e);
        }
    }

    /// Takes settings back that last as long as a request.
    void endSettings() {
        for (var setting : List.of("defer_foreign_keys", "ignore_check_constraints", "legacy_alter_table"))
            connection.run("PRAGMA " + setting + " = OFF");
    }

    /// Takes back all settings that the draft of a request has changed. Not within a transaction.
    void restoreSettings() {
        endSettings();
        for (var pragma : state.pragmas()) {
            if (!pragma.contains(LikeSetting.NAME) || like.isOn() != state.caseSensitiveLike()) connection.run(pragma);
        }
    }

    /// Drops all temporary objects, however they hang together: SQLite does so when it is told to keep
    /// them elsewhere. Not within a transaction.
    void dropTemporary() {
        connection.run("PRAGMA temp_store = MEMORY");
        connection.run("PRAGMA temp_store = FILE");
        counters.installAgain();
        capture.installAgain();
        schema.invalidate();
    }

    /// Reads from SQLite which of the replicated settings are on (S4), after a request may have changed
    /// them.
    void readState() {
        state = new ConnectionState(
                number("PRAGMA foreign_keys") == 1,
                number("PRAGMA recursive_triggers") == 1,
                like.isOn(),
                state.lastInsertId(),
                state.fence());
        readSettings = currentReadSettings(); // before a later request indexes LIKE
    }

    /// Writes all of the WAL into the main file and forces it.
    ///
    /// @return false if a reader still needs the WAL; then the main file is between two states
    boolean checkpoint() {
        run("PRAGMA synchronous = FULL");
        connection.busyTimeoutMillis(CHECKPOINT_TIMEOUT_MILLIS);
        try {
            return number("PRAGMA wal_checkpoint(TRUNCATE)") == 0;
        } catch (SqliteException e) {
            ResultCodes.haltIfBroken(e);
            throw new BrokenDatabaseException(Halt.Reason.DISK, "checkpoint failed, error=" + e.getMessage());
        } finally {
            connection.busyTimeoutMillis(BUSY_TIMEOUT_MILLIS);
            run("PRAGMA synchronous = OFF");
        }
    }

    @Override
    public void close() {
        statements.close();
        connection.close();
        functions.close();
    }

    long number(String sql) {
        try (var statement = connection.prepare(sql)) {
            statement.execute(SqliteStatement.NO_VALUES);
            return statement.columnLong(0);
        }
    }

    private static void expect(SqliteConnection connection, String pragma, String wanted) {
        try (var statement = connection.prepare(pragma)) {
            statement.execute(SqliteStatement.NO_VALUES);
            var answer = Texts.fromUtf8(statement.columnBytes(0));
            if (!answer.equals(wanted)) {
                throw new SqliteException(1, pragma + " answered " + answer);
            }
        }
    }
}
