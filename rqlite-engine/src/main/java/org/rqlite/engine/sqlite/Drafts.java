// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Halt;
import org.rqlite.api.Statement;
import org.rqlite.engine.sql.ScriptCache;

/// Tries requests out before they enter the log (S16).
///
/// A draft holds SQLite's write lock, so it takes turns with the writer. The writer goes first: it interrupts a draft.
public final class Drafts {
    private final EngineConfig config;
    private final ScriptCache scripts;
    private final Supplier<Writer> original;
    private final Path wal;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final AtomicLong changes = new AtomicLong(); // of the database, counted
    private volatile boolean writerWaits;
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
    /// @throws BrokenDatabaseException if this node's database or disk is damaged
    public Draft run(List<DraftRequest> requests) {
        turn.lock();
        try {
            if (closed) return new Draft.Stopped("stopped: the node is stopping");
            var walBytes = Files.size(wal);
            var draft = draft(requests);
            shrinkWal(walBytes);
            return draft;
        } catch (SqliteException e) {
            ResultCodes.haltIfBroken(e);
            throw new IllegalStateException("a draft failed, code=" + e.code() + " error=" + e.getMessage(), e);
        } catch (IOException e) {
            throw new BrokenDatabaseException(Halt.Reason.DISK, "a draft failed, error=" + e.getMessage());
        } finally {
            turn.unlock();
        }
    }

    private Draft draft(List<DraftRequest> requests) {
        if (ticker == null) ticker = Ticker.start("draft-watch");
        var used = fitDrafter();
        var watch = used.watch(() -> writerWaits, wal.toFile()::getUsableSpace);
        var before = changes.get();
        ticker.set(watch);
        try {
            return used.run(requests, watch, () -> changes.get() == before);
        } finally {
            ticker.clear();
            watch.endRequest();
            if (!used.isFit()) closeDrafter();
        }
    }

    private Drafter fitDrafter() {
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
    private void shrinkWal(long bytes) throws IOException {
        if (Files.size(wal) <= bytes) return;
        try (var channel = FileChannel.open(wal, StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
        }
    }

    /// Keeps drafts from beginning until [#resume], but does not interrupt one: a snapshot can wait, and a long draft
    /// would never end otherwise.
    ///
    /// @param patience the longest wait for a draft that runs
    /// @return false if it still runs; then `resume` must not be called
    public boolean pause(Duration patience) {
        try {
            return turn.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS);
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
            writerWaits = true;
            turn.lock();
            writerWaits = false;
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
