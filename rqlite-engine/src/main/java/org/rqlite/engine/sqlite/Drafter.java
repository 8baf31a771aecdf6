// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.ScriptCache;

/// A second writing connection that never commits. It serves one schema and one set of connection settings, and is
/// replaced when they change or when a draft may have left a trace on it. One thread.
final class Drafter implements AutoCloseable {
    private static final long QUOTA_SUSPECT_BYTES = 1 << 20;
    private static final int NOTE_COPIES = 4; // of a captured row: its note, their journal, the change file, the WAL

    private final Writer original;
    private final long schemaVersion;
    private final ConnectionState settings;
    private final Writer writer;
    private final DraftRunner runner;
    private final long pageBytes;
    private final EngineConfig.Memory memory;
    private long cacheBytes;
    private long roomBytes; // for which the limits of this draft are set; 0 for none yet
    private boolean spent;

    /// @param original the writer that applies the log; it must not run while any method of the drafter does
    Drafter(EngineConfig config, ScriptCache scripts, Writer original) {
        this.original = original;
        memory = config.memory();
        schemaVersion = original.schema().version();
        settings = original.state().settings();
        writer = Writer.open(config, settings);
        try {
            writer.run("BEGIN IMMEDIATE");
            writer.raise(original.level());
            writer.run("ROLLBACK");
            writer.capture().follow(original.capture());
            runner = new DraftRunner(writer, scripts);
            pageBytes = writer.number("PRAGMA page_size");
        } catch (RuntimeException | Error e) {
            writer.close();
            throw e;
        }
    }

    /// Whether it still behaves as the original does.
    boolean isFit() {
        return !spent
                && original.schema().version() == schemaVersion
                && original.level() == writer.level()
                && original.state().settings().equals(settings);
    }

    int level() {
        return writer.level();
    }

    SmallWrites smallWrites() {
        try {
            return SmallWrites.read(writer.connection());
        } catch (SqliteException e) {
            ResultCodes.haltIfBroken(e);
            return SmallWrites.NONE; // a client's table hides a function by which the schema is read
        }
    }

    DraftWatch watch(BooleanSupplier writerWaits, LongSupplier freeBytes, long freeBytesBefore) {
        return new DraftWatch(writer, writerWaits, freeBytes, freeBytesBefore, memory);
    }

    /// Begins a draft that stays open between requests, until [#end].
    void begin() {
        spent = true;
        roomBytes = 0;
        runner.begin(original.counters().lastInsertId());
        writer.beginStatistics();
        writer.run("SAVEPOINT rqlite_transaction");
    }

    /// Keeps what an open draft holds, and forgets its savepoints.
    void keep() {
        writer.run("RELEASE rqlite_transaction");
        writer.run("SAVEPOINT rqlite_transaction");
    }

    /// Runs a request of one text, or a commit, in an open draft.
    ///
    /// @return its result, unless the draft is of no further use
    TransactionDraft.Outcome step(DraftRequest request, DraftWatch watch) {
        var stop = run(request, watch, runner::step);
        if (stop.isPresent()) return new TransactionDraft.Outcome.Stopped(stop.get());
        var result = writer.refusal()
                .<StatementResult>map(why -> why)
                .orElse(runner.results().getFirst());
        if (result instanceof StatementResult.Failed failed
                && (runner.wasRestarted() || writer.refusal().isPresent()))
            return new TransactionDraft.Outcome.Undone(failed);
        return new TransactionDraft.Outcome.Ran(result, writer.counters().rowidOfRequest());
    }

    boolean leavesTraces(DraftRequest request) {
        return runner.leavesTraces(request.request());
    }

    /// Whether a commit can neither fail nor change what the statements have left.
    boolean commitsAsDrafted() {
        return !writer.schema().virtualTables()
                && !(settings.foreignKeys() && writer.schema().deferredConstraints());
    }

    /// Rolls an open draft back in order. Otherwise the drafter must be closed.
    void end() {
        runner.rollBack();
        spent = false;
    }

    /// Drafts as many of the requests as fit into a short time, and the first one however long it takes. Only the
    /// first is ever refused: a later one that is stopped may have met the limits of the others, so it gets its own
    /// draft. If the drafter is not fit afterwards, it must be closed to end its transaction.
    ///
    /// @param current passed on to [Draft.Ended]
    Draft run(List<DraftRequest> requests, DraftWatch watch, BooleanSupplier current) {
        var begun = System.nanoTime();
        spent = true; // unless the draft ends in order
        roomBytes = 0;
        runner.begin(original.counters().lastInsertId());
        var ended = 0;
        var traces = false;
        for (var request : requests) {
            if (runner.leavesTraces(request.request())) {
                if (ended > 0) break;
                traces = true;
            }
            var stop = run(request, watch, runner::run);
            if (stop.isPresent()) return ended > 0 ? new Draft.Ended(ended, current) : withResults(stop.get());
            var sawEarlier =
                    !runner.wasRestarted() || request.request().statements().size() == 1;
            if (ended == 0 || sawEarlier) ended++;
            if (traces || runner.isSpoiled() || System.nanoTime() - begun > DraftWatch.SHORT_NANOS) break;
        }
        runner.rollBack();
        // a long draft has filled a cache that short ones do not need
        spent = traces || System.nanoTime() - begun > 20 * DraftWatch.SHORT_NANOS;
        return new Draft.Ended(ended, current);
    }

    private Draft withResults(Draft stop) {
        return stop instanceof Draft.OutOfBudget used ? new Draft.OutOfBudget(used.text(), runner.results()) : stop;
    }

    private Optional<Draft> run(DraftRequest request, DraftWatch watch, BiConsumer<LoggedRequest, DraftWatch> work) {
        try {
            limit(request.roomBytes());
            writer.capture().beginDrafted(request.roomBytes() / NOTE_COPIES);
            watch.beginRequest(request);
            work.accept(request.request(), watch);
        } catch (ApplyStoppedException _) {
            // the watch knows why
        } catch (SqliteException e) {
            watch.stop(failure(e, watch));
        } catch (RuntimeException | Error e) {
            watch.stop(e.getCause() instanceof SqliteException cause ? failure(cause, watch) : Drafts.failure(e));
        }
        return watch.endRequest();
    }

    /// Nothing depends on a draft, so no error ends the node (S20). If its files are damaged, the check finds
    /// that, and the leader has time to tell the others and to hand over.
    private Draft failure(SqliteException error, DraftWatch watch) {
        var code = error.primaryCode();
        if (code == ResultCodes.NO_MEMORY) return new Draft.OutOfMemory("stopped: " + error.getMessage());
        if (code == ResultCodes.FULL
                && isFarFromFull(watch)
                && original.schema().hasSequences()) {
            return new Draft.Stopped("stopped: " + error.getMessage()
                    + ": the disk has room, so check whether a row gives the highest rowid to an AUTOINCREMENT column");
        }
        if (ResultCodes.lacksRoom(error) || (code == ResultCodes.IO_ERROR && watch.peakBytes() > QUOTA_SUSPECT_BYTES))
            return new Draft.OutOfRoom();
        writer.damage().notice(error);
        // a statement of our own can meet what a client has done, such as a damaged virtual table
        var expected = ResultCodes.isDeterministic(error.code())
                || ResultCodes.suggestsDamage(error)
                || code == ResultCodes.INTERRUPT;
        return expected ? new Draft.Stopped("stopped: " + error.getMessage()) : Drafts.failure(error);
    }

    /// Whether the draft can have reached neither its limit of pages nor the end of the disk.
    private boolean isFarFromFull(DraftWatch watch) {
        var file = writer.config().databaseFile();
        var wal = file.resolveSibling(file.getFileName() + "-wal").toFile();
        return wal.length() + watch.peakBytes() < roomBytes / 4 && new Sequences(writer).diskHasRoom();
    }

    // A new page takes its room twice: in the WAL, and in the main file at the next checkpoint.
    private void limit(long room) {
        if (room == roomBytes) return;
        roomBytes = room;
        var connection = writer.connection();
        var pages = writer.number("PRAGMA page_count") + room / 2 / pageBytes;
        connection.run("PRAGMA max_page_count = " + pages);
        if (DraftWatch.cacheBytes(room) == cacheBytes) return;
        cacheBytes = DraftWatch.cacheBytes(room);
        connection.run("PRAGMA cache_size = -" + (cacheBytes >> 10));
    }

    @Override
    public void close() {
        writer.close();
    }
}
