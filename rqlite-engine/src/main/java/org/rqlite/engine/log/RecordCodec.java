// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Optional;
import org.rqlite.api.Bytes;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.ReplicatedRecord.Upload;

/// The bytes of a [ReplicatedRecord], as the markers and the founding entry hold them: a version byte, then its
/// parts. In the markers, the slots of idempotency keys may go with it: version 4, the slots, then the record.
public final class RecordCodec {
    private static final int VERSION = 6;
    private static final int WITH_LAST_INSERT_ID = 2; // version of the record, and feature level
    private static final int RESTORE_FAILED = 3; // this version says so by itself, and has no other new part
    private static final int WITH_KEYS = 4;
    private static final int WITH_FENCE = 5; // and with a flag for a failed restore
    private static final int WITH_SECTIONS = 6; // and with all that version 5 has
    private static final int MEMBER_SIZE_MIN = 22;

    private RecordCodec() {}

    /// The bytes of a record.
    ///
    /// @param record its texts must be well-formed UTF-16
    /// @return a fresh array
    public static byte[] encode(ReplicatedRecord record) {
        return encode(record, Bytes.EMPTY);
    }

    /// The bytes of a record and of the slots of keys.
    ///
    /// @param keys empty if no key was ever used
    public static byte[] encode(ReplicatedRecord record, Bytes keys) {
        var out = new ByteWriter(256 + keys.size());
        if (keys.size() > 0) {
            out.put(WITH_KEYS);
            out.putRun(keys.toArray());
        }
        put(out, record);
        return out.toArray();
    }

    /// The slots of keys in bytes that [#decode] accepts; empty if there are none.
    public static Bytes keys(byte[] bytes) {
        return keys(bytes, new ByteReader(ByteBuffer.wrap(bytes)));
    }

    private static Bytes keys(byte[] bytes, ByteReader in) {
        if (bytes.length == 0 || bytes[0] != WITH_KEYS) return Bytes.EMPTY;
        var _ = in.get();
        return Bytes.copyOf(in.getRun());
    }

    /// Reads a record.
    ///
    /// @param bytes any bytes; not changed
    /// @return the record
    /// @throws UnknownEntryException if a later release wrote it (S5)
    /// @throws EntryFormatException if it is damaged
    public static ReplicatedRecord decode(byte[] bytes) {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        var _ = keys(bytes, in);
        var record = get(in);
        in.end();
        return record;
    }

    static void put(ByteWriter out, ReplicatedRecord record) {
        var hasSections = !record.sections().equals(Sections.NONE);
        var fenced = record.connection().fence() != 0 || hasSections;
        var keepsId = record.featureLevel() >= WITH_LAST_INSERT_ID || record.restoreFailed() || fenced;
        if (fenced) {
            out.put(hasSections ? WITH_SECTIONS : WITH_FENCE);
            if (hasSections) record.sections().put(out);
            out.putLong(record.connection().fence());
            out.putFlag(record.restoreFailed());
        } else if (record.restoreFailed()) {
            out.put(RESTORE_FAILED);
        } else {
            out.put(keepsId ? WITH_LAST_INSERT_ID : 1);
        }
        out.putUuid(record.clusterId());
        out.putFlag(record.foreignKeysFlag());
        out.putVar(record.featureLevel());
        out.putFlag(record.connection().foreignKeys());
        out.putFlag(record.connection().recursiveTriggers());
        out.putFlag(record.connection().caseSensitiveLike());
        if (keepsId) out.putLong(record.connection().lastInsertId());
        out.putLong(record.lastTimeMillis());
        out.putVar(record.members().size());
        for (var member : record.members()) putMember(out, member);
        out.putFlag(record.upload().isPresent());
        record.upload().ifPresent(upload -> {
            out.putUuid(upload.id());
            out.putVar(upload.received());
            out.putVar(upload.of());
        });
    }

    static ReplicatedRecord get(ByteReader in) {
        var version = in.get();
        if (version > VERSION) throw new UnknownEntryException("record", version, VERSION);
        if (version == 0 || version == WITH_KEYS) throw new EntryFormatException("record without version");
        var sections = version == WITH_SECTIONS ? Sections.get(in) : Sections.NONE;
        var fence = version >= WITH_FENCE ? in.getLong() : 0;
        var restoreFailed = version >= WITH_FENCE ? in.getFlag() : version == RESTORE_FAILED;
        var clusterId = in.getUuid();
        var foreignKeysFlag = in.getFlag();
        var featureLevel = in.getSmall();
        var connection = new ConnectionState(in.getFlag(), in.getFlag(), in.getFlag()).withFence(fence);
        if (version >= WITH_LAST_INSERT_ID) connection = connection.withLastInsertId(in.getLong());
        var lastTimeMillis = in.getLong();
        var count = in.getCount(MEMBER_SIZE_MIN);
        var members = new ArrayList<Member>(count);
        for (var i = 0; i < count; i++) members.add(getMember(in));
        var upload = in.getFlag()
                ? Optional.of(new Upload(in.getUuid(), in.getSmall(), in.getSmall()))
                : Optional.<Upload>empty();
        return new ReplicatedRecord(
                clusterId,
                foreignKeysFlag,
                featureLevel,
                connection,
                lastTimeMillis,
                members,
                upload,
                restoreFailed,
                sections);
    }

    /// Writes one member.
    ///
    /// @param out where to
    /// @param member its texts must be well-formed UTF-16
    public static void putMember(ByteWriter out, Member member) {
        out.putText(member.id());
        out.putUuid(member.incarnation());
        out.putText(member.raftAddress());
        out.putText(member.apiUrl());
        out.putFlag(member.voter());
        out.putText(member.sqliteVersion());
        out.putText(member.platform());
    }

    /// Reads one member.
    ///
    /// @param in where from
    /// @return the member
    /// @throws EntryFormatException if it is damaged
    public static Member getMember(ByteReader in) {
        return new Member(
                in.getText(), in.getUuid(), in.getText(), in.getText(), in.getFlag(), in.getText(), in.getText());
    }
}
