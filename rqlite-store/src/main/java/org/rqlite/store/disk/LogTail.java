// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/// The check of Ratis's open log segment before Ratis opens it: a power cut leaves the last record half
/// written in a preallocated file, and Ratis 3.3 then refuses to start.
///
/// A segment is `RaftLog1`, then records (length as protobuf varint, that many bytes, CRC32C of both),
/// then zeros.
public final class LogTail {
    private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
    private static final int SECTOR = 512;

    /// Takes the entries that [#read] finds.
    @FunctionalInterface
    public interface Entries {
        /// Takes the next one.
        ///
        /// @param entry its bytes
        /// @throws IOException ends the reading
        void next(byte[] entry) throws IOException;
    }

    private final Path segment;
    private final FileChannel file;
    private final long length;
    private final int recordBytesMax;
    private byte[] record = new byte[1 << 16];

    private LogTail(Path segment, FileChannel file, int recordBytesMax) throws IOException {
        this.segment = segment;
        this.file = file;
        this.length = file.size();
        this.recordBytesMax = recordBytesMax;
    }

    /// Cuts a torn last record off each open segment. A record whose write was never finished was never
    /// forced, hence never acknowledged (I1). Forced when it returns.
    ///
    /// @param log may be empty
    /// @param recordBytesMax the log's own limit, `raft.server.log.appender.buffer.byte-limit`
    /// @return bytes cut off, 0 for a sound log
    /// @throws DataFolderException if the damage is of another kind: an acknowledged entry may be hit
    /// @throws IOException if the disk refuses
    public static long cutTorn(LogFolder log, int recordBytesMax) throws IOException {
        if (!Files.exists(log.folder())) return 0;
        long cut = 0;
        try (var segments = Files.newDirectoryStream(log.folder(), "log_inprogress_*")) {
            for (var segment : segments) cut += cutTorn(segment, recordBytesMax);
        }
        return cut;
    }

    /// Reads the whole log as a start would, and changes nothing.
    ///
    /// @param log may be empty
    /// @param snapshotIndex last entry in the database; -1 if it has none or cannot be used
    /// @param recordBytesMax as for [#cutTorn]
    /// @throws DataFolderException if an entry is damaged or missing, other than a torn last one
    /// @throws IOException if the disk refuses
    public static void check(LogFolder log, long snapshotIndex, int recordBytesMax) throws IOException {
        if (!Files.exists(log.folder())) return;
        var open = log.openSegments();
        var isCovered = lastIndex(log, recordBytesMax).orElse(-1) < snapshotIndex; // then a start deletes it
        var next = -1L;
        for (var segment : (isCovered ? open : log.segments()).entrySet()) {
            long first = segment.getKey();
            long count;
            try (var file = FileChannel.open(segment.getValue(), READ)) {
                count = new LogTail(segment.getValue(), file, recordBytesMax).checked(open.containsKey(first));
            }
            if (count == 0) continue;
            var isGap = next < 0 ? snapshotIndex >= 0 && first > snapshotIndex + 1 : first != next;
            if (isGap) throw new DataFolderException("the log lacks the entries before " + segment.getValue());
            next = first + count;
        }
    }

    /// The last index of the log, without opening it. The log is sound, see [#cutTorn].
    ///
    /// @param log may be empty
    /// @param recordBytesMax as for [#cutTorn]
    /// @return empty if there is no entry
    /// @throws IOException if the disk refuses
    static OptionalLong lastIndex(LogFolder log, int recordBytesMax) throws IOException {
        var last = log.lastClosedIndex();
        for (var open : log.openSegments().entrySet()) {
            try (var file = FileChannel.open(open.getValue(), READ)) {
                var records = new LogTail(open.getValue(), file, recordBytesMax)
                        .records(file.size())
                        .count();
                if (records > 0) last = OptionalLong.of(Math.max(last.orElse(-1), open.getKey() + records - 1));
            }
        }
        return last;
    }

    /// Reads entries without opening the log, which may be written to meanwhile: up to the first that is not whole.
    ///
    /// @param log may be empty
    /// @param after index behind which to read; earlier ones may come too
    /// @param recordBytesMax as for [#cutTorn]
    /// @param entries given the bytes of each, in order
    /// @throws IOException if the disk refuses, or `entries` threw it
    public static void read(LogFolder log, long after, int recordBytesMax, Entries entries) throws IOException {
        for (var segment : log.segmentsBehind(after)) {
            try (var file = FileChannel.open(segment, READ)) {
                new LogTail(segment, file, recordBytesMax).read(entries);
            }
        }
    }

    private static long cutTorn(Path segment, int recordBytesMax) throws IOException {
        long sound;
        long length;
        try (var file = FileChannel.open(segment, READ)) {
            var tail = new LogTail(segment, file, recordBytesMax);
            length = tail.length;
            sound = tail.soundBytes();
        }
        if (sound == length) ForcedFile.force(segment); // Ratis confirms whatever it finds there
        else ForcedFile.cut(segment, sound);
        return length - sound;
    }

    // where to cut; `length` for nowhere
    private long soundBytes() throws IOException {
        if (length <= HEADER.length) return length;
        read(0, HEADER.length);
        if (!Arrays.equals(record, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            if (zerosFrom(0)) return length; // preallocated, never written: Ratis deletes it
            throw damaged(0);
        }
        long at = HEADER.length;
        while (at < length) {
            var next = recordEnd(at);
            if (next == at) return zerosFrom(at) ? length : tornAt(at, at);
            if (next > length) return length; // cut within the last record: Ratis drops it by itself
            if (!sound(at, next)) return tornAt(at, next);
            at = next;
        }
        return length;
    }

    /// @return the number of sound records
    private long checked(boolean isOpen) throws IOException {
        var whole = records(soundBytes());
        if (!isOpen && !zerosFrom(whole.end())) throw damaged(whole.end()); // only an open segment can be torn
        return whole.count();
    }

    private record Records(long count, long end) {}

    private Records records(long limit) throws IOException {
        var count = 0L;
        long at = HEADER.length;
        while (at < limit) {
            var next = recordEnd(at);
            if (next == at || next > limit) break; // zeros, or cut within the last record
            count++;
            at = next;
        }
        return new Records(count, at);
    }

    private void read(Entries entries) throws IOException {
        long at = HEADER.length;
        while (at < length) {
            var next = recordEnd(at);
            if (next == at || next > length || !sound(at, next)) return;
            var start = 0;
            while (record[start] < 0) start++; // the length
            entries.next(Arrays.copyOfRange(record, start + 1, (int) (next - at) - Integer.BYTES));
            at = next;
        }
    }

    private long tornAt(long from, long end) throws IOException {
        if (end > from && zerosFrom(end) && unwritten(from, end)) return from;
        throw damaged(from);
    }

    /// The end of the record at `at`, by its own length field; `at` itself if there is none.
    private long recordEnd(long at) throws IOException {
        var bytes = read(at, (int) Math.min(5, length - at));
        var size = 0;
        for (var i = 0; i < bytes; i++) {
            size |= (record[i] & 0x7f) << (7 * i);
            if (record[i] >= 0) return size > 0 && size <= recordBytesMax ? at + i + 1 + size + Integer.BYTES : at;
        }
        return bytes < 5 ? length + 1 : at;
    }

    private boolean sound(long at, long end) throws IOException {
        var bytes = read(at, (int) (end - at));
        var crc = new CRC32C();
        crc.update(record, 0, bytes - Integer.BYTES);
        return ByteBuffer.wrap(record).getInt(bytes - Integer.BYTES) == (int) crc.getValue();
    }

    /// Whether part of a record never reached the disk: its end, or a whole sector. A record without such a
    /// hole was written in full and has rotted since; it may have been acknowledged.
    private boolean unwritten(long from, long end) throws IOException {
        var bytes = read(from, (int) (end - from));
        if (zeros(bytes - Integer.BYTES, bytes)) return true;
        for (var sector = (int) (-from & (SECTOR - 1)); sector + SECTOR <= bytes; sector += SECTOR) {
            if (zeros(sector, sector + SECTOR)) return true;
        }
        return false;
    }

    private boolean zeros(int from, int to) {
        for (var i = from; i < to; i++) {
            if (record[i] != 0) return false;
        }
        return true;
    }

    private boolean zerosFrom(long at) throws IOException {
        while (at < length) {
            var bytes = read(at, (int) Math.min(1 << 16, length - at));
            if (!zeros(0, bytes)) return false;
            at += bytes;
        }
        return true;
    }

    private int read(long at, int bytes) throws IOException {
        if (record.length < bytes) record = new byte[bytes];
        var into = ByteBuffer.wrap(record, 0, bytes);
        while (into.hasRemaining() && file.read(into, at + into.position()) > 0) {}
        return into.position();
    }

    private DataFolderException damaged(long at) {
        return new DataFolderException("log file %s is damaged at byte %d".formatted(segment, at));
    }
}
