// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Bytes;
import org.rqlite.api.Parameter;
import org.rqlite.api.Statement;

/// The bytes of an [Entry]: a byte with the version that a reader needs, a byte with the kind, then what the
/// kind says.
///
/// What is written once is read for ever: the layout of a version never changes, `entries-v1.hex` among the
/// tests pins it. All methods are free of state.
public final class EntryCodec {
    /// The highest version read, and the highest feature level that this build knows (S5).
    ///
    /// An entry is marked with the level of its cluster, see [#mark]. What a level changes:
    ///
    /// | level | from it on |
    /// | --- | --- |
    /// | 2 | no `sqlite_stat4`; `now` is refused only where it would get into an index |
    /// | 2 | `last_insert_rowid()` tells of the requests before, and is kept in the record |
    /// | 2 | statements of more than 1 MB, functions of more than 100 arguments |
    /// | 2 | settings and temporary objects that last as long as a request; a table named `dbstat` |
    /// | 3 | entries that have all nodes hash their databases, to be compared |
    /// | 4 | full-text indexes write their pending terms before the schema is read anew |
    /// | 4 | virtual tables forget what was rolled back, and see changes to their shadow tables |
    /// | 4 | no write reads a table that differs from node to node, however it is hidden |
    /// | 4 | an entry that switches foreign keys; a column named `dbstat` |
    /// | 4 | the entry that notes a failed automatic restore in the record |
    /// | 4 | requests in the exact form; requests and loads with keys; transactions and their fence |
    /// | 4 | sections of the record, and the features that keep their state in one |
    /// | 5 | a statement that fails halfway is undone; so is one whose returned rows are too large |
    /// | 5 | savepoints of our own do not show in `changes()` or `last_insert_rowid()` |
    /// | 5 | each statement of a transaction has its own limit of rows |
    /// | 5 | `LIKE` in indexes and generated columns |
    public static final int VERSION = 5;

    private static final int FIRST = 1; // of all kinds of entries that there are

    private static final int BATCH = 1;
    private static final int CHUNK = 2;
    private static final int ABORT = 3;
    private static final int FOUNDED = 4;
    private static final int MEMBER_ANNOUNCED = 5;
    private static final int MEMBER_REMOVED = 6;
    private static final int LEVEL_RAISED = 7;
    private static final int LOAD = 8;
    private static final int CHECK = 9;
    private static final int FOREIGN_KEYS_SET = 10;
    private static final int RESTORE_ENDED = 11;
    private static final int KEYED_LOAD = 12;
    private static final int SECTION_SET = 13;

    private EntryCodec() {}

    /// The bytes of an entry.
    ///
    /// @param entry its texts must be well-formed UTF-16
    /// @return a fresh array
    public static byte[] encode(Entry entry) {
        return switch (entry) {
            case Entry.Batch batch ->
                batch(batch.requests().stream().map(EntryCodec::encode).toList());
            case Entry.Chunk chunk -> chunk(chunk);
            case Entry.Abort abort -> {
                var out = start(ABORT, 32);
                out.putUuid(abort.upload());
                yield out.toArray();
            }
            case Entry.Load load -> {
                var out = start(load.key().isPresent() ? KEYED_LOAD : LOAD, 96);
                out.putUuid(load.upload());
                out.putVar(load.bytes());
                out.putLong(load.sum());
                load.key().ifPresent(key -> key.put(out));
                yield out.toArray();
            }
            case Entry.Check(var from) -> {
                var out = start(CHECK, 64);
                put(out, from);
                yield out.toArray();
            }
            case Entry.RecordChange change -> recordChange(change);
        };
    }

    private static byte[] recordChange(Entry.RecordChange change) {
        return switch (change) {
            case Entry.Founded founded -> {
                var out = start(FOUNDED, 256);
                RecordCodec.put(out, founded.record());
                yield out.toArray();
            }
            case Entry.MemberAnnounced announced -> {
                var out = start(MEMBER_ANNOUNCED, 128);
                RecordCodec.putMember(out, announced.member());
                yield out.toArray();
            }
            case Entry.MemberRemoved removed -> {
                var out = start(MEMBER_REMOVED, 64);
                out.putText(removed.id());
                out.putUuid(removed.incarnation());
                yield out.toArray();
            }
            case Entry.ForeignKeysSet(var on) -> foreignKeys(on);
            case Entry.SectionSet(var name, var content) -> {
                var out = start(SECTION_SET, 64 + content.size());
                out.putText(name);
                out.putRun(content.toArray());
                yield out.toArray();
            }
            case Entry.LevelRaised raised -> {
                var out = start(LEVEL_RAISED, 8);
                out.putVar(raised.level());
                yield out.toArray();
            }
            case Entry.RestoreEnded(var failed) -> {
                var out = start(RESTORE_ENDED, 8);
                out.putFlag(failed);
                yield out.toArray();
            }
        };
    }

    /// Marks an entry with the level by whose rules it is to be applied: a build that does not know them ends, instead
    /// of going on by others.
    ///
    /// @param entry its bytes, changed in place
    /// @param level of the cluster
    /// @return the same array
    public static byte[] mark(byte[] entry, int level) {
        entry[0] = (byte) level;
        return entry;
    }

    /// The bytes of one request, for [#batch(List)].
    ///
    /// @param request its texts must be well-formed UTF-16
    /// @return stamped with the request's own time, which can be set again
    public static EncodedRequest encode(LoggedRequest request) {
        return RequestCodec.encode(request);
    }

    /// The bytes of a batch.
    ///
    /// @param requests at least one
    /// @return what `encode(new Entry.Batch(...))` gives for the same requests
    public static byte[] batch(List<EncodedRequest> requests) {
        var size = 16L;
        for (var request : requests) size += request.size();
        var out = start(BATCH, Math.toIntExact(size));
        out.putVar(requests.size());
        for (var request : requests) out.putAll(request.bytes());
        return out.toArray();
    }

    /// Reads an entry.
    ///
    /// Takes memory in proportion to the bytes given, whatever they say (I10).
    ///
    /// @param bytes from its position to its limit, which do not change; may be any bytes
    /// @return the entry
    /// @throws UnknownEntryException if a later release wrote it
    /// @throws EntryFormatException if it is damaged
    public static Entry decode(ByteBuffer bytes) {
        var in = new ByteReader(bytes);
        var version = in.get();
        if (version > VERSION) throw new UnknownEntryException("entry", version, VERSION);
        if (version == 0) throw new EntryFormatException("entry without version");
        var kind = in.get();
        var entry = switch (kind) {
            case BATCH -> new Entry.Batch(RequestCodec.decodeAll(in));
            case CHUNK -> decodeChunk(in);
            case ABORT -> new Entry.Abort(in.getUuid());
            case FOUNDED -> new Entry.Founded(RecordCodec.get(in));
            case MEMBER_ANNOUNCED -> new Entry.MemberAnnounced(RecordCodec.getMember(in));
            case MEMBER_REMOVED -> new Entry.MemberRemoved(in.getText(), in.getUuid());
            case LEVEL_RAISED -> decodeLevel(in);
            case FOREIGN_KEYS_SET -> new Entry.ForeignKeysSet(in.getFlag());
            case RESTORE_ENDED -> new Entry.RestoreEnded(in.getFlag());
            case SECTION_SET -> new Entry.SectionSet(in.getText(), Bytes.copyOf(in.getRun()));
            case CHECK -> new Entry.Check(getPosition(in));
            case LOAD -> new Entry.Load(in.getUuid(), in.getVar(), in.getLong());
            case KEYED_LOAD -> new Entry.Load(in.getUuid(), in.getVar(), in.getLong(), Optional.of(LoggedKey.get(in)));
            default -> throw new EntryFormatException("no kind of entry in version " + version + ": " + kind);
        };
        in.end();
        return entry;
    }

    /// Reads an entry if it changes the replicated record; others are told by their kind and not read.
    ///
    /// @param bytes as for [#decode]
    /// @return empty for an entry of another kind
    /// @throws UnknownEntryException if a later release wrote it
    /// @throws EntryFormatException if it is damaged
    public static Optional<Entry.RecordChange> decodeRecordChange(ByteBuffer bytes) {
        if (bytes.remaining() < 2) return Optional.empty();
        return switch (bytes.get(bytes.position() + 1)) {
            case FOUNDED,
                    MEMBER_ANNOUNCED,
                    MEMBER_REMOVED,
                    LEVEL_RAISED,
                    FOREIGN_KEYS_SET,
                    RESTORE_ENDED,
                    SECTION_SET -> Optional.of((Entry.RecordChange) decode(bytes));
            default -> Optional.empty();
        };
    }

    /// Writes a position: its table and key in the form of a statement with parameters.
    ///
    /// @param out where to
    /// @param position of a comparison
    public static void put(ByteWriter out, Position position) {
        var key = position.key().stream().map(Parameter::positional).toList();
        StatementCodec.putAll(out, List.of(new Statement(position.table(), key)));
    }

    /// Reads a position.
    ///
    /// @param in where from
    /// @return as it was written
    /// @throws EntryFormatException if it is damaged
    public static Position getPosition(ByteReader in) {
        var written = StatementCodec.getAll(in);
        if (written.size() != 1) throw new EntryFormatException("no position");
        var key = written.getFirst().parameters().stream().map(Parameter::value).toList();
        return new Position(written.getFirst().sql(), key);
    }

    private static byte[] foreignKeys(boolean on) {
        var out = start(FOREIGN_KEYS_SET, 8);
        out.putFlag(on);
        return out.toArray();
    }

    private static byte[] chunk(Entry.Chunk chunk) {
        var out = start(CHUNK, chunk.content().size() + 64);
        out.putUuid(chunk.upload());
        out.putVar(chunk.number());
        out.putVar(chunk.of());
        out.putInt(chunk.checksum());
        out.putRun(chunk.content().toArray());
        return out.toArray();
    }

    private static Entry decodeChunk(ByteReader in) {
        var upload = in.getUuid();
        var number = in.getSmall();
        var of = in.getSmall();
        if (number >= of) throw new EntryFormatException("chunk number out of range: " + number + " of " + of);
        return new Entry.Chunk(upload, number, of, in.getInt(), Bytes.copyOf(in.getRun()));
    }

    private static Entry decodeLevel(ByteReader in) {
        var level = in.getSmall();
        if (level < 1) throw new EntryFormatException("no feature level: " + level);
        return new Entry.LevelRaised(level);
    }

    private static ByteWriter start(int kind, int sizeGuess) {
        var out = new ByteWriter(sizeGuess);
        out.put(FIRST);
        out.put(kind);
        return out;
    }
}
