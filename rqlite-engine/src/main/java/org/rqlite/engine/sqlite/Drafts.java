// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Statement;
import org.rqlite.engine.sql.ScriptCache;

/// Tries requests out before they enter the log (S16).
///
/// A draft holds SQLite's write lock, so it takes turns with the writer. The writer goes first: it interrupts a draft.
public final class Drafts {
    private static final System.Logger LOG = System.getLogger(Drafts.class.getName());

    private final EngineConfig config;
    private final ScriptCache scripts;
    private final Supplier<Writer> original;
    private final Path wal;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final AtomicLong changes = new AtomicLong(); // of the database, counted
    private final TransactionDraft open = new TransactionDraft(this); // guarded by turn
    private volatile boolean writerWaits;
    private volatile long writerWaitsSinceNanos;
    private volatile @Nullable Known known;
    private @Nullable Drafter drafter; // guarded by turn; a follower never opens one
    private @Nullable Ticker ticker; // guarded by turn
    private boolean closed; // guarded by turn

    /// The small writes of one schema.
    private record Known(Writer original, long schemaVersion, SmallWrites small) {}

    Drafts(EngineConfig config, ScriptCache scripts, Supplier<Writer> original) {
        this.config = config;
        this.scripts = scripts;
        this.original = original;
        wal = config.databaseFile().resolveSibling(config.databaseFile().getFileName() + "-wal");
    }

    /// Tells whether statements need a draft. Any thread; does not block.
    ///
    /// @param statements of one request
    /// @return cheap to ask; it turns true when the schema changes
    public BooleanSupplier needed(List<Statement> statements) {
        var seen = known;
        if (seen == null) return () -> true;
        for (var text : statements) {
            if (!seen.small().covers(scripts.script(text.sql()))) return () -> true;
        }
        return () -> !isCurrent(seen);
    }

    private boolean isCurrent(Known seen) {
        var writer = original.get();
        return seen.original().equals(writer)
                && seen.schemaVersion() == writer.schema().version();
    }

    /// Drafts requests in order, on the state after all that is applied. Blocks the caller, which must be a platform
    /// thread (A13), within the limits of the first request.
    ///
    /// @param requests at least one
    /// @return which of them may enter the log, or why the first must not
    public Draft run(List<DraftRequest> requests) {
        try {
            return draft(requests);
        } catch (DraftFailedException e) {
            return e.outcome();
        }
    }

    private Draft draft(List<DraftRequest> requests) {
        return inTurn(new Draft.Stopped("stopped: the node is stopping"), _ -> {
            open.end();
            var walBytes = walBytes();
            var used = fitDrafter();
            var before = changes.get();
            var draft = watched(used, freeBytes(), watch -> used.run(requests, watch, () -> changes.get() == before));
            if (!used.isFit()) closeDrafter();
            shrinkWal(walBytes);
            return draft;
        });
    }

    /// What is done with the draft of transactions.
    @FunctionalInterface
    public interface Work<T> {
        /// Does it.
        T run(TransactionDraft draft) throws IOException;
    }

    /// Does some work while the writer does not. Blocks the caller, which must be a platform thread (A13).
    ///
    /// @param ifClosed returned in its place if the node is stopping
    /// @throws DraftFailedException if the work has thrown anything but a [DatabaseException]
    public <T> T inTurn(T ifClosed, Work<T> work) {
        turn.lock();
        try {
            return closed ? ifClosed : checked(work);
        } finally {
            turn.unlock();
        }
    }

    private <T> T checked(Work<T> work) {
        try {
            return work.run(open);
        } catch (DatabaseException e) {
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            open.forget();
            closeDrafter();
            if (Objects.requireNonNullElse(e.getCause(), e) instanceof SqliteException error)
                config.damage().notice(error);
            throw new DraftFailedException(failure(e));
        }
    }

    /// Logs an unexpected failure of a draft, which ends its request and not the node (S20).
    static Draft.Stopped failure(Throwable cause) {
        LOG.log(Level.ERROR, "a draft has failed, and its request was refused", cause);
        return new Draft.Stopped("stopped: the leader could not run the request, see its log: " + cause.getMessage());
    }

    /// The fence after all that is applied and committed. Any thread.
    public long fence() {
        return original.get().state().fence();
    }

    /// Whether the draft of transactions is open. Any thread.
    public boolean isOpen() {
        return open.isOpen();
    }

    <T> T watched(Drafter used, long freeBytesBefore, Function<DraftWatch, T> work) {
        if (ticker == null) ticker = Ticker.start("draft-watch");
        var watch = used.watch(this::holdsWriterUp, this::freeBytes, freeBytesBefore);
        ticker.set(watch);
        try {
            return work.apply(watch);
        } finally {
            ticker.clear();
            watch.endRequest();
        }
    }

    /// A draft that is about to end is let: to stop it costs a new connection.
    boolean holdsWriterUp() {
        return writerWaits && System.nanoTime() - writerWaitsSinceNanos > Ticker.TICK_NANOS / 2;
    }

    long walBytes() throws IOException {
        return Files.size(wal);
    }

    long freeBytes() {
        return wal.toFile().getUsableSpace();
    }

    Drafter fitDrafter() {
        if (drafter != null && drafter.isFit()) return drafter;
        closeDrafter();
        var writer = original.get();
        var opened = new Drafter(config, scripts, writer);
        drafter = opened;
        var seen = known;
        if (seen == null || !isCurrent(seen))
            known = new Known(writer, writer.schema().version(), opened.smallWrites());
        return opened;
    }

    /// Gives back the room of the pages that a draft has spilled. They lie behind the last commit, where no reader
    /// looks, and SQLite holds no locks on this file.
    void shrinkWal(long bytes) throws IOException {
        if (Files.size(wal) <= bytes) return;
        try (var channel = FileChannel.open(wal, StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
        }
    }

    /// Keeps drafts from beginning until [#resume], but does not interrupt one: a snapshot can wait, and a long draft
    /// would never end otherwise. The draft of transactions is rolled back.
    ///
    /// @param patience the longest wait for a draft that runs
    /// @return false if it still runs; then `resume` must not be called
    public boolean pause(Duration patience) {
        try {
            if (!turn.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS)) return false;
            endOpenDraft();
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Lets drafts run again; called by the thread that paused or interrupted them.
    public void resume() {
        turn.unlock();
    }

    /// Ends the draft that runs, and keeps others from beginning until [#resume].
    void interrupt() {
        if (!turn.tryLock()) {
            writerWaitsSinceNanos = System.nanoTime();
            writerWaits = true;
            turn.lock();
            writerWaits = false;
        }
        endOpenDraft();
    }

    /// Called by whoever has just taken the turn from the drafts (T2).
    private void endOpenDraft() {
        if (!open.isOpen()) return;
        try {
            var _ = checked(draft -> {
                draft.end();
                return true;
            });
        } catch (DraftFailedException _) {
            // closing the drafter has rolled it back
        } catch (RuntimeException e) {
            turn.unlock();
            throw e;
        }
    }

    /// Tells that the database changes, so that earlier drafts are out of date. Called within a turn.
    void outdate() {
        changes.incrementAndGet();
    }

    /// Closes the drafter's connection, which must not be the last one on the file (I5). Called within a turn.
    void closeDrafter() {
        if (drafter != null) drafter.close();
        drafter = null;
    }

    void close() {
        interrupt();
        try {
            closed = true;
            closeDrafter();
            if (ticker != null) ticker.close();
        } finally {
            resume();
        }
    }
}
