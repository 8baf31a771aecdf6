// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.AppliedDatabase;
import org.rqlite.store.apply.AppliedState;
import org.rqlite.store.apply.ApplyPosition;
import org.rqlite.store.apply.CommittedEntry;
import org.rqlite.store.apply.EntryApplier;
import org.rqlite.store.apply.RequestGroup;
import org.rqlite.store.apply.UploadFile;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.LogTail;

/// Applies a node's log to a copy of its database: all of it, for without a leader nobody can tell what of it was
/// committed. The log itself is only read, and may be in use.
public final class LogReplay {
    private static final int GROUP_BYTES = 8 << 20;

    private final AppliedDatabase database;
    private final EntryApplier applier;
    private final List<CommittedEntry> group = new ArrayList<>();
    private int groupBytes;
    private long next;

    /// Takes the entries that [#read] finds.
    @FunctionalInterface
    public interface Entries {
        void next(CommittedEntry entry) throws IOException;
    }

    /// @param database the copy
    /// @param start what it holds
    /// @param uploads a folder for pieces of large requests
    /// @param runner applies requests to the copy
    public LogReplay(
            AppliedDatabase database, Applied start, Path uploads, Function<RequestGroup, List<RequestResult>> runner) {
        this.database = database;
        this.applier = new EntryApplier(
                database,
                new UploadFile(uploads),
                (_, _, _) -> {},
                InstantSource.system(),
                new AppliedState(start),
                runner);
        this.next = start.at().index() + 1;
    }

    /// Reads a log in order, whether its entries were committed or not.
    ///
    /// @param raft the folder `DATA/raft`
    /// @param after index behind which to read, counted from 0; earlier entries may come too
    public static void read(Path raft, UUID cluster, long after, Entries entries) throws IOException {
        var log = new LogFolder(RaftConfig.logFolder(raft, cluster));
        LogTail.read(log, after, RaftSettings.RECORD_BYTES_MAX, record -> {
            var entry = parse(record);
            var data = entry.hasStateMachineLogEntry()
                    ? entry.getStateMachineLogEntry().getLogData()
                    : ByteString.EMPTY;
            var at = new TermIndex(entry.getTerm(), entry.getIndex());
            entries.next(CommittedEntry.of(at, data.asReadOnlyByteBuffer(), 0));
        });
    }

    /// Applies what is behind the copy, then folds it into the main file.
    ///
    /// @param raft the folder `DATA/raft`
    /// @param cluster whose log it is
    /// @throws IOException if the disk refuses, or the log does not begin where the copy ends
    public void run(Path raft, UUID cluster) throws IOException {
        read(raft, cluster, next - 1, this::add);
        apply();
        var whole = applier.applied();
        if (whole.record().isEmpty()) throw new IOException("nothing was ever written here");
        if (!database.snapshot(whole)) throw new IOException("the copy is in use");
    }

    /// See [EntryApplier#position()].
    public Optional<ApplyPosition> position() {
        return applier.position();
    }

    /// See [EntryApplier#failedAt()].
    public Optional<ApplyPosition> failedAt() {
        return applier.failedAt();
    }

    private void add(CommittedEntry entry) throws IOException {
        var index = entry.at().index();
        if (index < next) return;
        if (index > next) throw new IOException("the log has no entry " + (next + 1) + ", the next is " + (index + 1));
        next++;
        group.add(entry);
        groupBytes += entry.data().remaining();
        if (groupBytes > GROUP_BYTES) apply();
    }

    private void apply() throws IOException {
        if (group.isEmpty()) return;
        applier.apply(List.copyOf(group));
        group.clear();
        groupBytes = 0;
    }

    static LogEntryProto parse(byte[] record) {
        try {
            return LogEntryProto.parseFrom(record);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a record of the log with a right checksum is no entry", e);
        }
    }
}
