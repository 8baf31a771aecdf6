// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.AppliedDatabase;
import org.rqlite.store.apply.AppliedState;
import org.rqlite.store.apply.CommittedEntry;
import org.rqlite.store.apply.EntryApplier;
import org.rqlite.store.apply.UploadFile;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.LogTail;

/// Applies a node's log to a copy of its database: all of it, for without a leader nobody can tell what of it was
/// committed. The log itself is only read, and may be in use.
public final class LogReplay {
    private static final int GROUP_BYTES = 8 << 20;

    private final EntryApplier applier;
    private final List<CommittedEntry> group = new ArrayList<>();
    private int groupBytes;
    private long next;

    private LogReplay(AppliedDatabase database, Applied start, Path uploads) {
        this.applier = new EntryApplier(
                database, new UploadFile(uploads), (_, _, _) -> {}, InstantSource.system(), new AppliedState(start));
        this.next = start.at().index() + 1;
    }

    /// Applies what is behind the copy, then folds it into the main file.
    ///
    /// @param raft the folder `DATA/raft`
    /// @param cluster whose log it is
    /// @param database the copy
    /// @param start what it holds
    /// @param uploads a folder for pieces of large requests
    /// @return what it holds now
    /// @throws IOException if the disk refuses, or the log does not begin where the copy ends
    public static Applied run(Path raft, UUID cluster, AppliedDatabase database, Applied start, Path uploads)
            throws IOException {
        var replay = new LogReplay(database, start, uploads);
        var log = new LogFolder(RaftConfig.logFolder(raft, cluster));
        LogTail.read(log, start.at().index(), RaftSettings.RECORD_BYTES_MAX, replay::add);
        replay.apply();
        var whole = replay.applier.applied();
        if (whole.record().isEmpty()) throw new IOException("nothing was ever written here");
        if (!database.snapshot(whole.at(), whole.record().get())) throw new IOException("the copy is in use");
        return whole;
    }

    private void add(byte[] record) throws IOException {
        var entry = parse(record);
        if (entry.getIndex() < next) return;
        if (entry.getIndex() > next) {
            throw new IOException("the log has no entry " + next + ", the next is " + entry.getIndex());
        }
        next++;
        var data = entry.hasStateMachineLogEntry()
                ? entry.getStateMachineLogEntry().getLogData()
                : ByteString.EMPTY;
        group.add(CommittedEntry.of(new TermIndex(entry.getTerm(), entry.getIndex()), data.asReadOnlyByteBuffer(), 0));
        groupBytes += data.size();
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
