// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.UnknownEntryException;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.AppliedState;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.LogTail;

/// The replicated record as the log on this disk leaves it, applied or not: who is a member, and where.
///
/// Nothing is applied without a leader, and nodes that do not know where the others are elect none. So a member counts
/// from when it is logged, like the configuration that names it (Ongaro, *Consensus: Bridging Theory and Practice*,
/// §4.1), and a member's entry comes before that configuration. Any thread may ask; one looks.
public final class LoggedRecord {
    private static final System.Logger LOG = System.getLogger(LoggedRecord.class.getName());

    private final Path raft;
    private final Supplier<Optional<UUID>> cluster;
    private final AppliedState state;
    private volatile Ahead ahead;

    private record Ahead(long index, Optional<ReplicatedRecord> record) {}

    /// Reads the log of a node that is about to start.
    ///
    /// @param raft the folder `DATA/raft`
    /// @param cluster that the node belongs to, now
    /// @param state what its database holds
    public LoggedRecord(Path raft, Supplier<Optional<UUID>> cluster, AppliedState state) {
        this.raft = raft;
        this.cluster = cluster;
        this.state = state;
        this.ahead = read(state.get());
    }

    /// The record that says where others are.
    ///
    /// @return the record behind the last entry of the log that was looked at, or behind the last one applied
    public Optional<ReplicatedRecord> current() {
        var applied = state.get();
        var seen = ahead;
        return seen.index > applied.at().index() ? seen.record : applied.record();
    }

    /// Looks at the log again if there is no leader to have it applied; often, on one thread.
    ///
    /// @param node whose log it is
    /// @return whether there was something new
    public boolean look(RaftNode node) {
        var applied = node.applied();
        if (node.leaderId().isPresent()) {
            // what is not applied by now was replaced by that leader
            if (ahead.index > applied.at().index()
                    && node.view().last().index() <= applied.at().index()) ahead = new Ahead(-1, Optional.empty());
            return false;
        }
        var last = node.view().last().index();
        if (last <= applied.at().index() || last == ahead.index) return false;
        ahead = read(applied);
        return true;
    }

    private Ahead read(Applied applied) {
        var from = applied.at().index();
        var read = new Object() {
            long index = from;
            Optional<ReplicatedRecord> record = applied.record();
        };
        try {
            if (cluster.get().isEmpty()) return new Ahead(from, applied.record());
            var log = new LogFolder(RaftConfig.logFolder(raft, cluster.get().get()));
            LogTail.read(log, from, RaftSettings.RECORD_BYTES_MAX, bytes -> {
                var entry = LogReplay.parse(bytes);
                if (entry.getIndex() <= read.index) return;
                read.index = entry.getIndex();
                if (entry.hasStateMachineLogEntry()) read.record = after(read.record, entry);
            });
        } catch (IOException e) {
            // whoever opens the log says what is wrong with it
            LOG.log(Level.WARNING, "the log cannot be searched for members", e);
        }
        return new Ahead(read.index, read.record);
    }

    private static Optional<ReplicatedRecord> after(Optional<ReplicatedRecord> record, LogEntryProto entry) {
        try {
            var change = EntryCodec.decodeRecordChange(
                    entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            if (change.isEmpty()) return record;
            return change.get() instanceof Entry.Founded(var founding) && record.isEmpty()
                    ? Optional.of(founding)
                    : record.map(known -> known.after(change.get()));
        } catch (EntryFormatException | UnknownEntryException _) {
            return record; // ends the node once it is to be applied, with the reason
        }
    }
}
