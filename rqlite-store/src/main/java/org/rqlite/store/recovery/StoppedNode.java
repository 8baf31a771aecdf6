// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.sqlite.ApplyStoppedException;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.LogPosition;
import org.rqlite.store.StoreException;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.ApplyPosition;
import org.rqlite.store.apply.RequestGroup;
import org.rqlite.store.apply.SqliteDatabase;
import org.rqlite.store.apply.StatementText;
import org.rqlite.store.backup.WholeCopy;
import org.rqlite.store.damage.FolderChecks;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.FaultPoints;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.Recovered;
import org.rqlite.store.disk.StoppedDatabase;
import org.rqlite.store.extension.ExtensionFiles;
import org.rqlite.store.inspect.LogListing;
import org.rqlite.store.raft.LogReplay;
import org.rqlite.store.raft.RaftConfig;

/// All that the data directory of a stopped node holds: its last snapshot, with its log applied to a copy.
public final class StoppedNode implements Refounding.Origin {
    private static final long LOOK_MILLIS = 100;

    private final Path dataFolder;
    private final Options options;
    private final List<Path> extensionPaths;
    private @Nullable ReplayPlan plan; // set by `prepare`
    private volatile boolean stopped;

    /// How the log is applied.
    ///
    /// @param skips the requests to leave out; an entry with a single request may be named by its index alone
    /// @param verbose whether each request is reported before it runs, to find one that crashes the process
    /// @param progress takes printable text for the operator, from two threads
    /// @param commandThatSkips the command line that repeats this recovery without one more request
    public record Options(
            List<LogPosition> skips,
            boolean verbose,
            Consumer<String> progress,
            Function<LogPosition, String> commandThatSkips) {
        /// Copies `skips`.
        public Options {
            skips = List.copyOf(skips);
        }
    }

    /// Reads nothing yet.
    ///
    /// @param dataFolder only read; but with skips, a WAL that the next start would discard is deleted
    /// @param options how the log is applied
    /// @param extensionPaths of the SQLite extensions that the log needs
    public StoppedNode(Path dataFolder, Options options, List<Path> extensionPaths) {
        this.extensionPaths = List.copyOf(extensionPaths);
        this.dataFolder = dataFolder;
        this.options = options;
    }

    /// Makes [#file] throw [StoreException] as soon as SQLite can be interrupted. Any thread.
    public void stop() {
        stopped = true;
    }

    @Override
    public void prepare() throws IOException {
        var listing = LogListing.of(dataFolder);
        plan = ReplayPlan.of(listing, options.skips());
        var damage = new FolderChecks(dataFolder).damage();
        if (damage.isPresent()) options.progress().accept(damage.get() + "; only what is still readable is recovered");
        if (options.skips().isEmpty()) return;
        var log = new LogFolder(RaftConfig.logFolder(dataFolder.resolve("raft"), listing.cluster()));
        new StoppedDatabase(dataFolder.resolve("db")).discardWal(log);
    }

    @Override
    public Path file(Path scratch) throws IOException {
        var cluster = LogListing.of(dataFolder).cluster();
        var copy = scratch.resolve("node");
        options.progress().accept("copying the database");
        new StoppedDatabase(dataFolder.resolve("db")).copyTo(copy.resolve("db"));
        var folder = DatabaseFolder.open(copy, FaultPoints.NONE);
        var raft = dataFolder.resolve("raft");
        var log = new LogFolder(RaftConfig.logFolder(raft, cluster));
        var start = switch (folder.recover(log, SqliteDatabase::finishCheckpoint)) {
            case Recovered.Fresh _ -> Applied.NONE;
            case Recovered.At snapshot -> Applied.of(snapshot);
            case Recovered.Lost _ ->
                throw new StoreException("the database in " + dataFolder
                        + " is lost or damaged: use -from to name a database file to recover from");
        };
        options.progress().accept("applying the log after entry " + (start.at().index() + 1));
        try (var engine =
                WholeCopy.open(folder, start, ExtensionFiles.install(extensionPaths, ExtensionFiles.folder(copy)))) {
            var database = new SqliteDatabase(engine, folder);
            var replay = new LogReplay(database, start, DatabaseFolder.temporary(copy), group -> run(group, engine));
            watched(replay, engine, () -> replay.run(raft, cluster));
        } finally {
            folder.close();
        }
        options.progress().accept("creating the new cluster");
        return folder.databaseFile();
    }

    private interface Work {
        void run() throws IOException;
    }

    private void watched(LogReplay replay, SqliteEngine engine, Work work) throws IOException {
        var progress = new ReplayProgress(options, Objects.requireNonNull(plan).lastIndex(), System.nanoTime());
        Runnable look = () -> {
            if (stopped) engine.stopApplying();
            progress.look(replay.position(), System.nanoTime());
        };
        try (var watch = Executors.newSingleThreadScheduledExecutor()) {
            var _ = watch.scheduleWithFixedDelay(look, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
            work.run();
        } catch (ApplyStoppedException e) {
            throw new StoreException("interrupted", e);
        } catch (BrokenDatabaseException e) {
            var position = replay.failedAt().filter(ApplyPosition::isInRequest).orElseThrow(() -> e);
            var command = options.commandThatSkips().apply(position.at());
            throw new StoreException(
                    "cannot apply %s: %s\nIf the request itself is at fault, and not this machine, leave it out:\n  %s"
                            .formatted(position.text(), e.getMessage(), command),
                    e);
        }
    }

    /// Applies the requests that are not skipped. How they are grouped does not change the outcome (I2).
    private List<RequestResult> run(RequestGroup group, SqliteEngine engine) {
        var kept = new LinkedHashMap<LogPosition, LoggedRequest>();
        for (var i = 0; i < group.requests().size(); i++) {
            var position = group.positions().get(i);
            var request = group.requests().get(i);
            var skipped = Objects.requireNonNull(plan).skipped().get(position);
            if (skipped != null) {
                options.progress().accept("skipping request " + position + " (" + skipped.summary() + ")");
                if (engine.mayWrite(request)) kept.put(position, request.skipped());
                continue;
            }
            kept.put(position, request);
            if (options.verbose()) {
                var first = request.statements().stream().findFirst();
                var sql = StatementText.shown(first.map(Statement::sql).orElse(""), StatementText.LENGTH_MAX);
                options.progress().accept("applying request " + position + " (" + sql + ")");
                apply(kept, engine);
            }
        }
        apply(kept, engine);
        return Collections.nCopies(group.requests().size(), new RequestResult.Answered(List.of())); // nobody waits
    }

    /// Applies requests and forgets them. A skip can make a later transaction fail, on which others were drafted.
    private void apply(SequencedMap<LogPosition, LoggedRequest> requests, SqliteEngine engine) {
        var results = engine.apply(List.copyOf(requests.values())).iterator();
        requests.forEach((position, request) -> {
            var refused = results.next().equals(LoggedTransaction.REFUSED)
                    && !request.statements().isEmpty();
            if (refused && !Objects.requireNonNull(plan).skipped().isEmpty()) {
                options.progress()
                        .accept("leaving out the transaction " + position
                                + ", which was made for another state of the database");
            }
        });
        requests.clear();
    }
}
