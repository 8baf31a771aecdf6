// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.BackupSink;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.Halt;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.sql.Rebuild;
import org.rqlite.engine.sql.ScriptCache;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.StatementGate;

/// One node's SQLite database: one connection that applies the log, several that read.
///
/// The writer belongs to one thread at a time: [#apply], [#connectionState] and [#checkpoint] are called
/// by whoever holds the turn in the apply queue, which hands it on with all that was written before.
/// Everything else may be called by any thread.
public final class SqliteEngine implements AutoCloseable {
    private static final int GROUP_REQUESTS_MAX = 512;
    private static final int CONTENT_REST = 9; // so it takes a tenth of a processor

    private final EngineConfig config;
    private final ScriptCache scripts;
    private final StatementGate gate;
    private final Drafts drafts;
    private final CurrentReaders readers;
    private final int groupRequestsMax;
    private final ReentrantLock swapping = new ReentrantLock(); // held while they are exchanged
    private volatile Connections connections; // of the file in use; written by the apply thread
    private final AtomicBoolean entered = new AtomicBoolean(); // by whoever uses the writer
    private boolean exchanging; // an exchange has begun, and was not finished: nothing is open
    private boolean lastCheckpointBusy;
    private @Nullable ContentRead content; // the last one begun; written by the apply thread
    private volatile int level = 1; // written by the apply thread

    private SqliteEngine(EngineConfig config, ConnectionState state, int groupRequestsMax) {
        this.config = config;
        this.groupRequestsMax = groupRequestsMax;
        scripts = new ScriptCache();
        gate = new StatementGate(scripts, () -> level);
        connections = Connections.open(config, scripts, state, groupRequestsMax);
        drafts = new Drafts(config, scripts, () -> connections.writer());
        readers = new CurrentReaders(config, () -> connections, this::settled);
    }

    /// Exchanges the file while nothing has it open.
    @FunctionalInterface
    public interface Swap {
        /// Puts another main file in place, without `-wal` and `-shm`.
        ///
        /// @return settings of the connection as they were when that file was written (S4)
        /// @throws IOException if the disk refuses
        ConnectionState swap() throws IOException;
    }

    /// Says where SQLite keeps what does not fit into its caches: large sorts, copies of the database, what a
    /// statement may have to undo. SQLite has one such folder for the process: of several stores in one JVM the
    /// last one's counts, and if it is gone, the machine's folder for temporary files. On Unix a file there is
    /// nameless from the moment that it is opened, so that nothing is left after a crash.
    ///
    /// @param folder exists
    public static void keepTemporaryFilesIn(Path folder) {
        try (var connection = LowLevelSqlite.inMemory()) {
            var path = folder.toAbsolutePath().toString().replace("'", "''");
            connection.run("PRAGMA temp_store_directory = '" + path + "'");
        }
    }

    /// Loads the native library, which the first connection would otherwise do.
    public static void loadLibrary() {
        LowLevelSqlite.inMemory().close();
    }

    /// Opens a database.
    ///
    /// @param config where it is and how it is read; if the main file is missing it is made, otherwise it holds
    ///     all that is to be known, and no file with the suffix `-wal` or `-shm` lies beside it
    /// @param state settings of the connection as they were when the main file was written (S4)
    /// @return the engine, ready
    /// @throws BrokenDatabaseException if the file cannot be used
    public static SqliteEngine open(EngineConfig config, ConnectionState state) {
        return open(config, state, GROUP_REQUESTS_MAX);
    }

    /// Opens a database whose groups have at most so many requests.
    static SqliteEngine open(EngineConfig config, ConnectionState state, int groupRequestsMax) {
        try {
            return new SqliteEngine(config, state, groupRequestsMax);
        } catch (SqliteException e) {
            throw cannotBeOpened(config, e);
        }
    }

    /// What refuses requests before they are logged or read.
    ///
    /// @return the gate; any thread may use it
    public StatementGate gate() {
        return gate;
    }

    /// What tries requests out before they are logged.
    ///
    /// @return for the whole life of the engine
    public Drafts drafts() {
        return drafts;
    }

    /// Applies requests in order. Apply thread only; blocks until all are committed (I4).
    ///
    /// @param requests any number
    /// @return one result for each, in order
    /// @throws BrokenDatabaseException if this node's database cannot be written; nothing may be answered
    public List<RequestResult> apply(List<LoggedRequest> requests) {
        return writing(() -> {
            drafts.outdate();
            return connections.applier().apply(requests);
        });
    }

    /// What the writer is doing. Any thread; does not block.
    ///
    /// @return empty while no statement of the log runs
    public Optional<Applying> applying() {
        return connections.writer().applying();
    }

    /// Makes [#apply] throw [ApplyStoppedException], now and in every later call, because the node stops. Any thread.
    public void stopApplying() {
        connections.applier().stop();
    }

    /// Goes by the rules of a feature level from now on (S5). Apply thread only.
    ///
    /// @param featureLevel of the cluster
    public void raise(int featureLevel) {
        writing(() -> {
            drafts.outdate();
            level = featureLevel;
            connections.applier().raise(level);
            return true;
        });
    }

    /// Captures changes from now on, also in a file that takes this one's place (C1). Apply thread only.
    public void capture(CaptureRules rules, ChangeSink sink) {
        writing(() -> {
            drafts.outdate();
            connections.applier().capture(rules, sink);
            return true;
        });
    }

    /// The reads that begin between two entries of the log.
    public AlignedReads aligned() {
        return new AlignedReads(readers);
    }

    /// The settings of the writer's connection, as the last request applied left them (S4). Apply thread
    /// only.
    ///
    /// @return what belongs into the replicated record
    public ConnectionState connectionState() {
        return connections.writer().state();
    }

    /// Whether a request needs no log: all its statements only read.
    ///
    /// @param request of any kind, let pass by the gate
    /// @return true if [#query] may answer it
    public boolean readOnly(Request request) {
        for (var statement : request.statements()) {
            if (!scripts.script(statement.sql()).readOnly()) return false;
        }
        return true;
    }

    /// Whether a request of the log moves the fence (T1).
    public boolean mayWrite(LoggedRequest request) {
        return TransactionRunner.mayWrite(request, scripts);
    }

    /// The statements of a request.
    ///
    /// @param texts of a request of any kind, let pass by the gate
    /// @return in order
    public Stream<SqlStatement> statements(List<Statement> texts) {
        return texts.stream().flatMap(text -> scripts.script(text.sql()).statements().stream());
    }

    /// How much there is now of what a statement writes anew. Blocks: a table is gone through.
    ///
    /// @param rebuild what
    /// @param enough bytes after which no more are counted
    /// @return bytes, about
    /// @throws org.rqlite.api.OverloadedException if it could not be found out
    public long size(Rebuild rebuild, long enough) {
        var size = new AtomicLong();
        readers.work("looking for room", (reader, limit) -> size.set(reader.size(rebuild, enough, limit)));
        return size.get();
    }

    /// Answers a read from a reader's connection. Blocks until the last result was handed over; without
    /// limit if the request has no `dbTimeout`.
    ///
    /// @param request let pass by the gate
    /// @param results may be called from another thread, and may block
    /// @throws org.rqlite.api.OverloadedException if too many reads wait; nothing was run
    /// @throws org.rqlite.api.SinkClosedException if `results` threw it
    public void query(Request request, ResultSink results) {
        query(request, results, new Cancellation());
    }

    /// Answers a read that another thread may cancel; otherwise as [#query(Request, ResultSink)].
    ///
    /// @param request let pass by the gate
    /// @param results may be called from another thread, and may block
    /// @param cancellation fails the statement that runs, and those after it
    public void query(Request request, ResultSink results, Cancellation cancellation) {
        readers.query(request, results, cancellation);
    }

    /// Writes the database down as SQL text, from one state of it, on a reader's connection. Blocks until the last
    /// byte was handed over.
    ///
    /// @param tables the only ones whose definition and rows are written; empty for all
    /// @param sink called from another thread; may block
    /// @throws org.rqlite.api.OverloadedException if too many reads wait, or the text ends before its end
    /// @throws org.rqlite.api.SinkClosedException if `sink` threw it
    public void dump(Set<String> tables, BackupSink sink) {
        readers.work("backup", (reader, limit) -> reader.dump(tables, limit, sink));
    }

    /// Writes one state of the database into a new file without gaps, on a reader's connection. Blocks.
    ///
    /// @param file must not exist; the caller deletes it, also after an exception
    /// @param cancellation stops it
    /// @throws org.rqlite.api.OverloadedException if too many reads wait, or the file could not be written
    public void vacuumInto(Path file, Cancellation cancellation) {
        readers.work("backup", (reader, limit) -> reader.vacuumInto(file, limit.alsoBy(cancellation)));
    }

    /// Names of indexes that only this SQLite reads right, see [PlatformIndexes].
    ///
    /// @return sorted; almost always none
    public List<String> platformIndexes() {
        var names = new ArrayList<String>();
        readers.work("backup", (reader, _) -> names.addAll(reader.platformIndexes()));
        return names;
    }

    /// Whether the schema is empty, and has never been anything else.
    ///
    /// @return as of all that is applied
    /// @throws org.rqlite.api.OverloadedException if it could not be found out
    public boolean isBlank() {
        var blank = new AtomicBoolean();
        readers.work("reading the schema", (reader, _) -> blank.set(reader.isBlank()));
        return blank.get();
    }

    /// Does some work with the pin of a transaction, on a reader's thread. Blocks until its end.
    ///
    /// @param owner of the pin, until it releases it
    /// @param timeMax for the work; zero for no limit
    /// @throws org.rqlite.api.OverloadedException if too many reads wait; nothing was run
    public void pinned(Object owner, Duration timeMax, Cancellation cancellation, Pins.Work work) {
        readers.use(used -> {
            used.pins().awaitAdmission(owner);
            used.readers().run((_, limit) -> used.pins().use(owner, limit, work), ReadLimit.of(timeMax, cancellation));
        });
    }

    /// The pins on the file that is in use.
    public Pins pins() {
        return connections.pins();
    }

    /// Answers a read without blocking.
    ///
    /// @param request let pass by the gate
    /// @param results may be called from another thread, and may block
    /// @param cancellation fails the statement that runs, and those after it
    /// @return fails as [#query] does; completed on a reader's thread
    public CompletableFuture<Boolean> start(Request request, ResultSink results, Cancellation cancellation) {
        return readers.start(request, results, cancellation);
    }

    /// Stops reads that run for long. Any thread; does not wait for them.
    ///
    /// @param age of the youngest that goes on
    /// @param why told to those who asked
    public void stopReads(Duration age, String why) {
        connections.readers().stopOlderThan(age, why);
    }

    /// Exchanges the database file for another one. Apply thread only. Reads under way are stopped and answer
    /// so; reads that wait or come are answered from the new file.
    ///
    /// @param why told to reads under way, what takes the database's place
    /// @param swap called once, with everything closed
    /// @throws IOException if the swap threw it; then the engine is closed
    /// @throws BrokenDatabaseException if the new file cannot be used; likewise
    public void replace(String why, Swap swap) throws IOException {
        enter();
        drafts.interrupt();
        swapping.lock();
        try {
            exchanging = true;
            drafts.outdate();
            drafts.closeDrafter();
            endContentRead();
            connections.close("stopped: " + why + " took the database's place");
            var capture = connections.writer().capture();
            connections = Connections.open(config, scripts, swap.swap(), groupRequestsMax);
            connections.applier().raise(level);
            connections.writer().capture().follow(capture);
            exchanging = false;
            lastCheckpointBusy = false;
        } catch (SqliteException e) {
            throw cannotBeOpened(config, e);
        } finally {
            swapping.unlock();
            drafts.resume();
            entered.set(false);
        }
    }

    /// Brings the main file up to all that was applied and forces it. Apply thread only.
    ///
    /// When asked again after a busy answer it first stops the readers that run for longer than the
    /// configuration allows.
    ///
    /// @return whether it succeeded
    /// @throws BrokenDatabaseException if the disk failed
    public Checkpoint checkpoint() {
        return writing(() -> {
            var used = connections;
            if (lastCheckpointBusy)
                used.readers().stopOlderThan(config.readTimeMax(), "stopped: a snapshot was waiting for this query");
            if (lastCheckpointBusy
                    && content != null
                    && content.ageNanos() > config.readTimeMax().toNanos()) {
                endContentRead();
            }
            lastCheckpointBusy = !used.pins().without(used.writer()::checkpoint);
            return lastCheckpointBusy ? new Checkpoint.Busy() : new Checkpoint.Done();
        });
    }

    /// Begins to read the content of the database as it is now, beside all that is applied from now on; an earlier
    /// reading ends. Apply thread only.
    ///
    /// @return to be read by any one thread, then closed
    public ContentRead readContent() {
        return readContent(ContentRead.BYTES_MAX, CONTENT_REST);
    }

    /// The same for pieces of another size, and with another pace.
    ContentRead readContent(long bytesMax, int rest) {
        enter();
        try {
            endContentRead();
            var foreignKeys = connections.writer().state().foreignKeys();
            var begun = ContentRead.open(Reader.connect(config, foreignKeys), bytesMax, rest);
            content = begun;
            return begun;
        } finally {
            entered.set(false);
        }
    }

    private void endContentRead() {
        if (content != null) content.close();
        content = null;
    }

    /// Size of the WAL in bytes; 0 if there is none.
    public long walBytes() {
        var wal = databaseFile().resolveSibling(databaseFile().getFileName() + "-wal");
        try {
            return Files.size(wal);
        } catch (NoSuchFileException _) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the size of " + wal, e);
        }
    }

    /// The settings with which it was opened.
    public EngineConfig config() {
        return config;
    }

    /// The main file.
    public Path databaseFile() {
        return config.databaseFile();
    }

    /// Version of the SQLite library, such as `3.54.1`.
    public String sqliteVersion() {
        return connections.report().version();
    }

    /// Asks the database the simplest question, without waiting for any read.
    ///
    /// @return why there was no answer; empty if there was one
    public Optional<String> probe() {
        return settled().report().probe();
    }

    /// How the SQLite library was built.
    ///
    /// @return its options without the prefix `SQLITE_`
    public List<String> compileOptions() {
        return connections.report().compileOptions();
    }

    /// What `/status` shows under `store.sqlite3`.
    ///
    /// Blocks while the database file is exchanged.
    ///
    /// @return the facts as they are now
    public Diagnostic.Section report() {
        while (true) {
            var used = settled();
            try {
                return used.report().report(used.writer().state().foreignKeys(), used.readers(), walBytes());
            } catch (SqliteException e) {
                if (used.report() == settled().report()) throw e; // else they were closed meanwhile
            }
        }
    }

    /// Closes readers, then the writer. The main file stays as the last checkpoint left it, and the WAL
    /// stays beside it (I5). Not to be called while another method runs, nor twice.
    @Override
    public void close() {
        drafts.close();
        endContentRead();
        if (!exchanging) connections.close("stopped: the node is stopping");
    }

    /// The connections once no exchange is under way.
    private Connections settled() {
        swapping.lock();
        try {
            return connections;
        } finally {
            swapping.unlock();
        }
    }

    private static BrokenDatabaseException cannotBeOpened(EngineConfig config, SqliteException e) {
        ResultCodes.haltIfBroken(e);
        return new BrokenDatabaseException(
                Halt.Reason.DISK,
                "database cannot be opened, file=" + config.databaseFile() + " error=" + e.getMessage());
    }

    private <T> T writing(Supplier<T> work) {
        enter();
        drafts.interrupt();
        try {
            return work.get();
        } finally {
            drafts.resume();
            entered.set(false);
        }
    }

    private void enter() {
        if (!entered.compareAndSet(false, true)) throw new IllegalStateException("writer is in use by another thread");
    }
}
