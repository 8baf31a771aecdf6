// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.LogPosition;
import org.rqlite.store.change.CaptureState;

/// Turns committed entries into changes of the database and of the replicated record: the state machine proper.
///
/// Deterministic (I2): what it does depends on the entries and the state alone; this node's clock goes into
/// reports. One thread at a time (the one that owns the [ApplyQueue]), but for [#applied()].
public final class EntryApplier {
    private static final int FENCE_LEVEL = 4; // T1

    private final AppliedDatabase database;
    private final UploadFile uploads;
    private final BatchResults results;
    private final InstantSource clock;
    private final AppliedState state;
    private final ChangeRecorder changes;
    private final Function<RequestGroup, List<RequestResult>> runner;
    private volatile @Nullable RequestGroup current; // null between two calls of `apply`
    private Optional<ApplyPosition> failedAt = Optional.empty();
    private volatile TermIndex clean; // what the main file is known to hold (I3)
    private volatile TermIndex told; // the snapshot that Ratis knows of: earlier than `clean` behind a load

    /// @param state starts as what the database was recovered to
    public EntryApplier(
            AppliedDatabase database,
            UploadFile uploads,
            BatchResults results,
            InstantSource clock,
            AppliedState state) {
        this(database, uploads, results, clock, state, group -> database.apply(group.requests()));
    }

    /// For a recovery, which may leave requests out. A member of a cluster never does (A14).
    ///
    /// @param runner takes the place of [AppliedDatabase#apply]
    public EntryApplier(
            AppliedDatabase database,
            UploadFile uploads,
            BatchResults results,
            InstantSource clock,
            AppliedState state,
            Function<RequestGroup, List<RequestResult>> runner) {
        this.runner = runner;
        this.database = database;
        this.uploads = uploads;
        this.results = results;
        this.clock = clock;
        this.state = state;
        this.changes = new ChangeRecorder(database, state);
        this.clean = state.get().at();
        this.told = clean;
    }

    /// The state as of the last group; any thread. A read that begins after this sees all of it (I4).
    public Applied applied() {
        return state.get();
    }

    /// What is being applied; empty between two calls of [#apply]. Any thread.
    public Optional<ApplyPosition> position() {
        return Optional.ofNullable(current).map(group -> group.locate(database.applying()));
    }

    /// What was being applied when [#apply] threw.
    public Optional<ApplyPosition> failedAt() {
        return failedAt;
    }

    /// See [AppliedDatabase#stopApplying()]; any thread.
    void stop() {
        database.stopApplying();
    }

    /// The last entry in the main file; any thread.
    TermIndex clean() {
        return clean;
    }

    /// Applies entries in order, publishes the new state, then hands out the results. Their futures are the
    /// caller's. Entries that were applied before are passed over: Ratis brings them again when a group is
    /// opened anew.
    ///
    /// @throws IOException if the disk refuses
    /// @throws RuntimeException if an entry cannot be read or the database is broken: the node must end
    public void apply(List<CommittedEntry> all) throws IOException {
        var from = applied().at().index();
        var items = all.getFirst().at().index() > from
                ? all
                : all.stream().filter(item -> item.at().index() > from).toList();
        if (items.isEmpty()) return;
        state.boundary().acquireUninterruptibly();
        try {
            applyNew(items);
        } catch (IOException | RuntimeException | Error e) {
            failedAt = position();
            throw e;
        } finally {
            current = null;
            state.boundary().release();
        }
    }

    private void applyNew(List<CommittedEntry> items) throws IOException {
        var group = new Group(applied().record());
        var ends = new int[items.size()]; // where the results of each item end
        for (var i = 0; i < items.size(); i++) {
            var item = items.get(i);
            if (item.data().hasRemaining()) read(item, group);
            ends[i] = group.size();
        }
        group.run();
        if (group.clean.isPresent()) clean = group.clean.get();
        var next = new Applied(items.getLast().at(), group.record, clock.instant());
        changes.publish(next);
        state.publish(next);
        handOut(items, ends, group.outcomes);
    }

    private List<RequestResult> run(RequestGroup group) {
        var reading = current;
        current = group;
        var done = changes.run(group, runner);
        current = reading;
        if (done.size() != group.requests().size()) {
            throw new IllegalStateException(
                    done.size() + " results for " + group.requests().size() + " requests");
        }
        return done;
    }

    /// What one call of [#apply] has come to.
    private final class Group {
        private Optional<ReplicatedRecord> record;
        private List<LoggedRequest> requests = new ArrayList<>(); // read, not yet run
        private List<LogPosition> positions = new ArrayList<>(); // one for each of them
        private final List<RequestResult> outcomes = new ArrayList<>();
        private Optional<TermIndex> clean = Optional.empty(); // the last load

        Group(Optional<ReplicatedRecord> record) {
            this.record = record;
        }

        int size() {
            return outcomes.size() + requests.size();
        }

        ReplicatedRecord founded() {
            return EntryApplier.founded(record);
        }

        void add(TermIndex at, List<LoggedRequest> batch) {
            requests.addAll(batch);
            for (var number = 1; number <= batch.size(); number++)
                positions.add(new LogPosition(at.index() + 1, number));
        }

        void run() {
            if (requests.isEmpty()) return;
            record.ifPresent(changes::follow);
            var all = new RequestGroup(positions.getFirst().index(), requests, positions);
            var done = state.keys().run(all, EntryApplier.this::run);
            outcomes.addAll(done);
            var ran = requests;
            record = record.map(r -> after(r, ran));
            requests = new ArrayList<>();
            positions = new ArrayList<>();
        }
    }

    /// The last entry in the main file as far as [#snapshot()] has told; any thread.
    TermIndex told() {
        return told;
    }

    /// Whether a load has made the main file hold more than that, so that the log could be purged; any thread.
    boolean isCleanUntold() {
        return clean.index() > told.index();
    }

    /// Folds everything applied into the main file.
    ///
    /// @return the index up to which the log may go (I3); empty if a snapshot cannot be taken now
    /// @throws IOException if the disk refuses
    OptionalLong snapshot() throws IOException {
        var now = applied();
        if (now.at().equals(clean)) {
            told = clean;
            return clean.index() < 0 ? OptionalLong.empty() : OptionalLong.of(clean.index());
        }
        // within an upload the earlier pieces are in the log alone (S8)
        if (now.record().isEmpty() || now.record().get().upload().isPresent()) return OptionalLong.empty();
        changes.force(now.at(), now.record().get());
        if (!database.snapshot(withKeys(now.at(), now.record().get()))) return OptionalLong.empty();
        clean = now.at();
        told = clean;
        return OptionalLong.of(clean.index());
    }

    private Applied withKeys(TermIndex at, ReplicatedRecord record) {
        return new Applied(
                at, Optional.of(record), clock.instant(), state.keys().encode());
    }

    /// See [AppliedDatabase#forceWal()]; any thread.
    void forceWal() throws IOException {
        database.forceWal();
    }

    /// Puts the snapshot that was received from another node in the database's place.
    ///
    /// @throws IOException if the disk refuses
    void replace() throws IOException {
        var open = applied().record().flatMap(record -> record.upload());
        if (open.isPresent()) uploads.delete(open.get().id()); // no snapshot is taken within an upload
        state.boundary().acquireUninterruptibly();
        try {
            var installed = database.replace();
            state.keys().restore(installed.keys());
            clean = installed.at();
            told = clean;
            changes.skipTo(installed);
            state.publish(new Applied(installed.at(), installed.record(), clock.instant()));
        } finally {
            state.boundary().release();
        }
    }

    /// Reads one entry into the group.
    private void read(CommittedEntry item, Group group) throws IOException {
        current = new RequestGroup(item.at().index() + 1, List.of(), List.of());
        var bytes = new byte[item.data().remaining()]; // texts are read faster from an array
        item.data().duplicate().get(bytes);
        switch (EntryCodec.decode(ByteBuffer.wrap(bytes))) {
            case Entry.Batch(var added) -> group.add(item.at(), added);
            case Entry.Chunk chunk -> group.record = Optional.of(piece(item.at(), chunk, group));
            case Entry.Abort(var upload) -> group.record = Optional.of(aborted(group.founded(), upload));
            case Entry.Load load -> load(item.at(), load, group);
            case Entry.SectionSet set when set.name().equals(ExtensionSet.SECTION) -> extend(item.at(), set, group);
            case Entry.Check(var from) -> {
                group.run(); // all that comes before is compared, too
                database.check(item.at(), from);
            }
            // of two foundings by the same node the first counts
            case Entry.Founded(var founding) -> {
                if (group.record.isPresent()) return;
                group.record = Optional.of(founding);
                setForeignKeys(founding.connection().foreignKeys());
                database.raise(founding.featureLevel());
            }
            case Entry.LevelRaised raised -> raise(raised, group);
            case Entry.ForeignKeysSet set -> {
                group.run(); // by the setting before it
                group.record = Optional.of(group.founded().after(set));
                setForeignKeys(set.on());
                group.record = Optional.of(
                        withFence(group.founded(), database.connectionState().fence()));
            }
            case Entry.SectionSet set when set.name().equals(CaptureState.WISHES) -> capture(item.at(), set, group);
            case Entry.RecordChange change ->
                group.record = Optional.of(group.founded().after(change));
        }
    }

    private void raise(Entry.LevelRaised raised, Group group) {
        group.run(); // by the rules before it
        var after = group.founded().after(raised);
        database.raise(after.featureLevel());
        if (after.featureLevel() >= LoggedTransaction.ROW_LIMITS) {
            write(List.of()); // moves the fence, because a transaction may have been drafted by the earlier rules (T1)
            after = withFence(after, database.connectionState().fence());
        }
        group.record = Optional.of(after);
    }

    private void capture(TermIndex at, Entry.SectionSet set, Group group) {
        group.run(); // by the wishes before it
        write(List.of()); // moves the fence, because a transaction may have been drafted with other triggers (T1)
        var before = withFence(group.founded(), database.connectionState().fence());
        group.record = Optional.of(before.withSections(
                CaptureState.begun(before.sections(), before.after(set).sections(), at.index() + 1)));
    }

    private void load(TermIndex at, Entry.Load load, Group group) throws IOException {
        group.run(); // what comes before is in the database that goes away
        var record = group.founded();
        if (!isWhole(record, load)) {
            group.outcomes.add(new RequestResult.Failed("the load was given up, nothing was changed"));
            return;
        }
        var claim = load.key().map(key -> state.keys().claim(key, at.index() + 1));
        group.record = Optional.of(with(record, Optional.empty()));
        if (claim.isPresent() && !claim.get().runs()) {
            uploads.delete(load.upload());
            group.outcomes.add(claim.get().instead());
            return;
        }
        var done = new RequestResult.Answered(List.of());
        claim.ifPresent(own -> own.ended(done)); // the snapshot that the load makes has its slot
        var loaded = withFence(
                        with(fresh(record), Optional.empty()), load.upload().getMostSignificantBits())
                .withSections(CaptureState.loaded(record.sections(), at.index() + 1));
        changes.force(at, record);
        var fault = database.load(uploads.file(load.upload()), load, withKeys(at, loaded));
        uploads.delete(load.upload());
        if (fault.isPresent()) {
            var failed = new RequestResult.Failed(fault.get());
            claim.ifPresent(own -> own.ended(failed));
            group.outcomes.add(failed);
            return;
        }
        group.record = Optional.of(loaded);
        group.clean = Optional.of(at);
        group.outcomes.add(done);
    }

    private void extend(TermIndex at, Entry.SectionSet entry, Group group) throws IOException {
        group.run(); // with the extensions before it
        var record = group.founded();
        var set = ExtensionSet.decode(entry.content());
        var was = ExtensionSet.of(group.record);
        // a file that is on its way was checked with the present set (E3)
        if (record.upload().isPresent() || set.present().equals(was.present())) return;
        var now = database.extend(set) ? set.prevailing(was, at.index()) : was.prevailing(set, at.index());
        record = record.after(new Entry.SectionSet(entry.name(), now.encode()));
        group.record = Optional.of(withFence(record, database.connectionState().fence()));
    }

    private static boolean isWhole(ReplicatedRecord record, Entry.Load load) {
        return record.upload()
                .filter(open -> open.id().equals(load.upload()) && open.received() + 1 == open.of())
                .isPresent();
    }

    /// The record of a connection that was just opened.
    private static ReplicatedRecord fresh(ReplicatedRecord r) {
        return with(r, ConnectionState.founding(r.foreignKeysFlag()), r.lastTimeMillis(), r.upload());
    }

    private static ReplicatedRecord withFence(ReplicatedRecord r, long fence) {
        return r.featureLevel() < FENCE_LEVEL
                ? r
                : with(r, r.connection().withFence(fence), r.lastTimeMillis(), r.upload());
    }

    private ReplicatedRecord piece(TermIndex at, Entry.Chunk chunk, Group group) throws IOException {
        var record = group.founded();
        var open = record.upload().filter(upload -> upload.id().equals(chunk.upload()));
        if (chunk.number() > 0
                && open.filter(u -> u.received() == chunk.number() && u.of() == chunk.of())
                        .isEmpty()) {
            return record; // a piece of an upload that was aborted meanwhile
        }
        if (chunk.number() == 0 && record.upload().isPresent()) {
            uploads.delete(record.upload().get().id()); // a later upload takes the place of one left unfinished
        }
        uploads.add(chunk);
        if (chunk.number() + 1 < chunk.of()) {
            var progress = new ReplicatedRecord.Upload(chunk.upload(), chunk.number() + 1, chunk.of());
            return with(record, Optional.of(progress));
        }
        var whole = uploads.content(chunk.upload());
        uploads.delete(chunk.upload());
        switch (EntryCodec.decode(ByteBuffer.wrap(whole))) {
            case Entry.Batch(var added) -> group.add(at, added);
            case Entry.Chunk _, Entry.Abort _, Entry.Load _, Entry.Check _, Entry.RecordChange _ ->
                throw new EntryFormatException("upload " + chunk.upload() + " holds no requests");
        }
        return with(record, Optional.empty());
    }

    private ReplicatedRecord aborted(ReplicatedRecord record, java.util.UUID upload) throws IOException {
        if (record.upload().filter(open -> open.id().equals(upload)).isEmpty()) return record;
        uploads.delete(upload);
        return with(record, Optional.empty());
    }

    private void handOut(List<CommittedEntry> items, int[] ends, List<RequestResult> outcomes) {
        for (var i = 0; i < ends.length; i++) {
            var item = items.get(i);
            if (item.batch() == 0) continue; // nobody here waits for it: no results are built
            results.applied(item.batch(), item.at().index(), outcomes.subList(i == 0 ? 0 : ends[i - 1], ends[i]));
        }
    }

    private ReplicatedRecord after(ReplicatedRecord r, List<LoggedRequest> requests) {
        if (requests.isEmpty()) return r;
        return with(r, database.connectionState(), requests.getLast().timeMillis(), r.upload());
    }

    /// The log alone decides the setting, never this node's flag (S4).
    private void setForeignKeys(boolean on) {
        if (database.connectionState().foreignKeys() == on) return;
        write(List.of(Statement.of("PRAGMA foreign_keys = " + (on ? "ON" : "OFF"))));
        if (database.connectionState().foreignKeys() != on)
            throw new IllegalStateException("foreign keys cannot be switched to " + on);
    }

    private void write(List<Statement> own) {
        var _ = database.apply(
                List.of(new LoggedRequest(Request.Kind.EXECUTE, own, false, 0, 0, Long.MAX_VALUE, Optional.empty())));
    }

    private static ReplicatedRecord founded(Optional<ReplicatedRecord> record) {
        return record.orElseThrow(() -> new EntryFormatException("the log does not begin with a founding"));
    }

    private static ReplicatedRecord with(ReplicatedRecord r, Optional<ReplicatedRecord.Upload> upload) {
        return with(r, r.connection(), r.lastTimeMillis(), upload);
    }

    private static ReplicatedRecord with(
            ReplicatedRecord r, ConnectionState connection, long timeMillis, Optional<ReplicatedRecord.Upload> upload) {
        return new ReplicatedRecord(
                r.clusterId(),
                r.foreignKeysFlag(),
                r.featureLevel(),
                connection,
                timeMillis,
                r.members(),
                upload,
                r.restoreFailed(),
                r.sections());
    }
}
