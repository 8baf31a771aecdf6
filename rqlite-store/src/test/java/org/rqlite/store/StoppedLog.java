// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.LogTail;
import org.rqlite.store.inspect.LogListing;
import org.rqlite.store.raft.RaftConfig;
import org.rqlite.store.raft.RaftSettings;

/// Puts entries into the log of a stopped node, such as those that no leader would append.
final class StoppedLog {
    private StoppedLog() {}

    /// Writes the log anew as one open segment, with one more entry.
    ///
    /// @return the index of that entry, counted from 1
    static long append(Path data, Entry entry) throws IOException {
        var folder =
                RaftConfig.logFolder(data.resolve("raft"), LogListing.of(data).cluster());
        var entries = new ArrayList<LogEntryProto>();
        LogTail.read(
                new LogFolder(folder),
                -1,
                RaftSettings.RECORD_BYTES_MAX,
                bytes -> entries.add(LogEntryProto.parseFrom(bytes)));
        entries.add(LogEntryProto.newBuilder()
                .setTerm(entries.getLast().getTerm())
                .setIndex(entries.getLast().getIndex() + 1)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(ClientId.randomId().toByteString())
                        .setLogData(ByteString.copyFrom(EntryCodec.encode(entry))))
                .build());
        try (var segments = Files.newDirectoryStream(folder, "log_*")) {
            for (var segment : segments) Files.delete(segment);
        }
        try (var out = Files.newOutputStream(
                folder.resolve("log_inprogress_" + entries.getFirst().getIndex()))) {
            out.write("RaftLog1".getBytes(US_ASCII));
            for (var one : entries) {
                var record = new ByteArrayOutputStream();
                one.writeDelimitedTo(record);
                var sum = new CRC32C();
                sum.update(record.toByteArray());
                record.writeTo(out);
                out.write(ByteBuffer.allocate(4).putInt((int) sum.getValue()).array());
            }
        }
        return entries.getLast().getIndex() + 1;
    }
}
