// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Halt;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.Position;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.sqlite.Applying;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.engine.sqlite.CaptureRules;
import org.rqlite.engine.sqlite.ChangeSink;
import org.rqlite.engine.sqlite.Checkpoint;
import org.rqlite.engine.sqlite.DamageCheck;
import org.rqlite.engine.sqlite.EngineConfig;
import org.rqlite.engine.sqlite.ExtensionChange;
import org.rqlite.engine.sqlite.Extensions;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.SnapshotOutcome;

/// The SQLite database and its markers, as the log drives them.
public final class SqliteDatabase implements AppliedDatabase {
    private static final Duration DRAFT_WAIT = Duration.ofSeconds(1);

    private final SqliteEngine engine;
    private final DatabaseFolder folder;
    private final ContentCheck checks;

    public SqliteDatabase(SqliteEngine engine, DatabaseFolder folder) {
        this(engine, folder, ContentCheck.NONE);
    }

    public SqliteDatabase(SqliteEngine engine, DatabaseFolder folder, ContentCheck checks) {
        this.engine = engine;
        this.folder = folder;
        this.checks = checks;
    }

    /// Opens the engine of a node on its recovered main file.
    ///
    /// @throws BrokenDatabaseException if the file cannot be used; the next start verifies it first
    public static SqliteEngine open(EngineConfig config, ConnectionState state, DatabaseFolder folder) {
        var damage = folder.damage();
        var checked = config.with(new DamageCheck(damage::suspect, damage::isPresent));
        return doubting(folder, () -> SqliteEngine.open(checked, state));
    }

    /// Otherwise each start could meet the same damaged page before its check in the background has ended.
    private static <T> T doubting(DatabaseFolder folder, Supplier<T> work) {
        try {
            return work.get();
        } catch (BrokenDatabaseException e) {
            if (e.reason() == Halt.Reason.CORRUPT) folder.damage().checkAtNextStart();
            throw e;
        }
    }

    /// Moves the WAL beside a database file, such as that of an interrupted snapshot, into the file.
    public static void finishCheckpoint(Path databaseFile) throws IOException {
        try (var engine = SqliteEngine.open(
                EngineConfig.of(databaseFile).with(Extensions.UNKNOWN), ConnectionState.founding(false))) {
            if (engine.checkpoint() instanceof Checkpoint.Busy) {
                throw new IOException("another process has " + databaseFile + " open: stop that process");
            }
        }
    }

    @Override
    public List<RequestResult> apply(List<LoggedRequest> requests) {
        return doubting(folder, () -> engine.apply(requests));
    }

    @Override
    public Optional<Applying> applying() {
        return engine.applying();
    }

    @Override
    public void stopApplying() {
        engine.stopApplying();
    }

    @Override
    public void raise(int level) {
        engine.raise(level);
    }

    @Override
    public void capture(CaptureRules rules, ChangeSink sink) {
        engine.capture(rules, sink);
    }

    @Override
    public ConnectionState connectionState() {
        return engine.connectionState();
    }

    @Override
    public boolean snapshot(Applied state) throws IOException {
        var bytes = state.encode();
        if (!engine.drafts().pause(DRAFT_WAIT)) return false;
        try {
            return switch (folder.snapshot(state.at(), bytes, () -> engine.checkpoint() instanceof Checkpoint.Done)) {
                case SnapshotOutcome.Taken _ -> true;
                case SnapshotOutcome.Busy _, SnapshotOutcome.Held _ -> false;
            };
        } finally {
            engine.drafts().resume();
        }
    }

    @Override
    public Applied replace() throws IOException {
        var swapped = new Swapped();
        engine.replace("a later snapshot", swapped);
        swapped.state().record().ifPresent(record -> engine.raise(record.featureLevel()));
        return swapped.state();
    }

    @Override
    public Optional<String> load(Path file, Entry.Load load, Applied state) throws IOException {
        var fault = folder.adopt(file, load, state.at(), state.encode());
        if (fault.isPresent()) return fault;
        engine.replace("a loaded database", () -> {
            folder.replaceByLoaded();
            return state.record().orElseThrow().connection();
        });
        return Optional.empty();
    }

    @Override
    public boolean extend(ExtensionSet set) throws IOException {
        return ExtensionChange.apply(engine, set).isEmpty();
    }

    @Override
    public void check(TermIndex at, Position from) {
        checks.begin(at, from, engine::readContent);
    }

    @Override
    public boolean servesTransactions() {
        return engine.drafts().isOpen() || engine.pins().count() > 0;
    }

    @Override
    public boolean drainPins() {
        return engine.pins().drain();
    }

    @Override
    public long walBytes() {
        return engine.walBytes();
    }

    @Override
    public void forceWal() throws IOException {
        folder.forceWal();
    }

    /// Takes the received file in between the closing and the opening of the engine.
    private final class Swapped implements SqliteEngine.Swap {
        private Applied state = Applied.NONE;

        @Override
        public ConnectionState swap() throws IOException {
            state = Applied.of(folder.replace());
            engine.config().extensions().use(ExtensionSet.of(state.record()));
            return state.record().orElseThrow().connection();
        }

        Applied state() {
            return state;
        }
    }
}
